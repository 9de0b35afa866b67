resource "terraform_data" "network" {}

resource "terraform_data" "link" {
  for_each = toset([terraform_data.network.id])
  input    = each.value
}

module "peer" {
  source     = "./peer"
  network_id = terraform_data.network.id
}
