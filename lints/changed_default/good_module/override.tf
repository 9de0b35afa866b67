resource "azurerm_lb" "api" {
  sku = "Standard"
}
