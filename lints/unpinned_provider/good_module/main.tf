terraform {
  required_version = ">= 1.5"

  required_providers {
    example = {
      source  = "example/example"
      version = "~> 2.0"
    }

    other = { source = "example/other", version = "~> 1.0" }
  }
}

resource "example_server" "web" {}

resource "other_store" "web" {}

resource "terraform_data" "web" {}
