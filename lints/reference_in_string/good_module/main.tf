variable "zone" {
  description = "var.zone"
  type        = string
}

resource "terraform_data" "network" {
  input = { "var.zone" = var.zone, description = "var.zone" }
}

output "texts" {
  description = "var.zone"
  value = [
    "terraform_data.network",
    "var.region",
    "{var.region} $${var.zone} {{var.zone}} {each.key}",
    replace("{var.zone}-a", "{var.zone}", var.zone),
    "var.zone is required",
    terraform_data.network.output["var.zone"],
  ]
}
