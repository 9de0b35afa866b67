resource "azurerm_kubernetes_cluster" "shop" {
  name                         = "shop"
  resource_group_name          = "shop"
  location                     = "westeurope"
  dns_prefix                   = "shop"
  image_cleaner_enabled        = true
  image_cleaner_interval_hours = 48

  default_node_pool {
    name    = "system"
    vm_size = "Standard_D2s_v5"
  }

  identity {
    type = "SystemAssigned"
  }
}
