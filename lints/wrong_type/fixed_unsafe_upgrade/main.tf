resource "azurerm_cosmosdb_account" "shop" {
  name                = "shop"
  resource_group_name = "shop"
  location            = "westeurope"
  offer_type          = "Standard"
  ip_range_filter     = ["192.0.2.1", "192.0.2.2"]

  consistency_policy {
    consistency_level = "Session"
  }

  geo_location {
    location          = "westeurope"
    failover_priority = 0
  }
}
