variable "network_id" {
  type = string
}

resource "terraform_data" "route" {
  count = var.network_id != "" ? 1 : 0
}
