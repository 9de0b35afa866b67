terraform {
  required_version = ">= 1.4"

  backend "remote" {}
}

resource "terraform_data" "stage" {
  input = terraform.workspace
}
