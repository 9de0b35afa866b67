resource "azurerm_kubernetes_cluster" "shop" {
  name                  = "shop"
  resource_group_name   = "shop"
  location              = "westeurope"
  dns_prefix            = "shop"
  image_cleaner_enabled = true

  default_node_pool {
    name    = "system"
    vm_size = "Standard_D2s_v5"
  }

  identity {
    type = "SystemAssigned"
  }
}
