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

variable "teams" {
  description = "Teams on call. Empty if there is no pager."
  type        = set(string)
}

# The caller only passes teams if there is a pager.
resource "terraform_data" "team" {
  for_each = toset([for team in var.teams : lower(team)])
  input    = terraform_data.pager[0].id
}

resource "terraform_data" "shift" {
  count = var.has_pager ? length(var.teams) - 1 : 0
}

# A computed `count` cannot be compared with the conditions of a use.
resource "terraform_data" "handover" {
  input = terraform_data.shift[0].id
}
