variable "has_pager" {
  description = "Whether someone is on call."
  type        = bool
}

resource "terraform_data" "pager" {
  count = var.has_pager ? 1 : 0
}

output "pager" {
  description = "The pager."
  value       = one(terraform_data.pager[*].id)
}

locals {
  is_quiet = !var.has_pager
}

resource "terraform_data" "schedule" {
  count = local.is_quiet ? 0 : 1
  input = terraform_data.pager[0].id
}

output "escalation" {
  description = "The pager to escalate to."
  value       = try(terraform_data.pager[0].id, null)
}
