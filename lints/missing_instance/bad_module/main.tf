variable "has_pager" {
  type = bool
}

resource "terraform_data" "pager" {
  count = var.has_pager ? 1 : 0
}

output "pager" {
  value = terraform_data.pager[0].id
}

resource "terraform_data" "escalation" {
  count = var.has_pager && terraform.workspace == "live" ? 1 : 0
}

resource "terraform_data" "schedule" {
  count = var.has_pager ? 1 : 0
  input = terraform_data.escalation[0].id
}

resource "terraform_data" "zone" {
  count = 2
}

output "last_zone" {
  value = terraform_data.zone[2].id
}
