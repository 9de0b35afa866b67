variable "zone" {
  type = string
}

locals {
  zones = [var.zone, var.zone]
}

resource "terraform_data" "network" {
  count = 2
  input = local.zones[count.index]
}

resource "terraform_data" "host" {
  input = {
    network = terraform_data.network[0].id
    zones   = var.zone == "" ? var.zone : local.zones[0]
  }
}
