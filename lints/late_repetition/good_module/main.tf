resource "terraform_data" "network" {}

resource "terraform_data" "link" {
  for_each = { main = terraform_data.network.id }
  input    = each.value
}

resource "terraform_data" "route" {
  count = length([terraform_data.network.id])
}
