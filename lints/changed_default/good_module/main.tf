resource "azurerm_lb" "web" {
  name                = "web"
  resource_group_name = "shop"
  location            = "westeurope"
  sku                 = "Standard"
}

# An existing load balancer keeps an ignored `sku`.
resource "azurerm_lb" "mail" {
  name                = "mail"
  resource_group_name = "shop"
  location            = "westeurope"

  lifecycle {
    ignore_changes = [sku]
  }
}

# The override file sets `sku`.
resource "azurerm_lb" "api" {
  name                = "api"
  resource_group_name = "shop"
  location            = "westeurope"
}
