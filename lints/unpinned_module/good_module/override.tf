module "database" {
  version = "~> 2.0"
}
