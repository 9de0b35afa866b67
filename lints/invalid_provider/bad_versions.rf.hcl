dialect "shop" {
  version = "1.0.0"

  provider "acme/shop" {
    version = ">= 3.0.0, < 2.0.0"
  }
}
