terraform {
  required_providers {
    random = "~> 3.6"
  }
}

resource "random_pet" "name" {}
