dialect "shop" {
  version = "1.0.0"

  provider "acme/shop" {
    version = ">= 1.0.0"
  }
}
