terraform {
  required_providers {
    # The constraint also applies to the child module.
    random = { source = "hashicorp/random", version = "~> 3.6" }
  }
}

module "name" {
  source  = "example/name/random"
  version = "~> 1.0"
}
