resource "azurerm_lb" "web" {
  name                = "web"
  resource_group_name = "shop"
  location            = "westeurope"
  sku                 = "Standard"
}
