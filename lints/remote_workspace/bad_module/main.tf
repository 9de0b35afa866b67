terraform {
  required_version = ">= 1.0"

  backend "remote" {}
}

resource "terraform_data" "stage" {
  input = terraform.workspace
}
