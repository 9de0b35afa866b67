provider "registry.terraform.io/hashicorp/random" {
  version = "3.7.2"
}
