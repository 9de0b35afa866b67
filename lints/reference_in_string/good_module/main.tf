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

# A default cannot contain a reference.
variable "example" {
  description = "An expression for the documentation."
  type        = string
  default     = "var.zone"
}

resource "terraform_data" "label" {
  input = [
    # A resource cannot refer to itself.
    "terraform_data.label.id",
    # The braces contain more than a reference.
    "{var.zone: ${var.example}}",
  ]
}
