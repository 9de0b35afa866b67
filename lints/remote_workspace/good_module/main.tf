terraform {
  required_version = ">= 1.1"

  backend "remote" {}
}

resource "terraform_data" "stage" {
  input = terraform.workspace
}
