dialect "network" {
  version = "0.1.0"

  provider "hashicorp/aws" {
    version = "= 6.46.0"
  }
}
