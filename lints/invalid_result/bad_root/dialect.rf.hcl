dialect "shop" {
  version = "1.0.0"

  provider "example/shop" {
    version = ">= 1.0.0"
  }
}
