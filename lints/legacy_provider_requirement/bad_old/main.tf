terraform {
  required_version = ">= 0.12"

  required_providers {
    tls = { version = "~> 4.0" }
  }
}
