terraform {
  required_providers {
    # The override file adds the source.
    random = { version = "~> 3.6" }
    # This provider is a part of Terraform.
    terraform = {}
  }
}

resource "random_pet" "name" {}

resource "terraform_data" "release" {}
