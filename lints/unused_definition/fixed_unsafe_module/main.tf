variable "region" {
  type = string
}

data "example_image" "linux" {
  region = var.region
}

provider "example" {
  alias = "backup"
}

terraform {
  required_version = ">= 1.5"

  required_providers {
    example = {
      source  = "example/example"
      version = "~> 2.0"
    }
  }
}
