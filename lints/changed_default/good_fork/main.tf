terraform {
  required_providers {
    azurerm = { source = "hashicorp/azurerm", version = "~> 3.0" }
    fork    = { source = "acme/azurerm", version = "~> 3.0" }
  }
}

resource "azurerm_resource_group" "shop" {
  name     = "shop"
  location = "westeurope"
}

# The upgrade does not apply to another provider with the same resource types.
resource "azurerm_lb" "web" {
  provider = fork
}
