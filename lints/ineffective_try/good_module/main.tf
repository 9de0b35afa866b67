variable "backup" {
  description = "Settings of the backup."
  type        = object({ vaults = map(string), extra = any })
}

module "dns" {
  source = "./dns"
}

module "optional_dns" {
  source = "./dns"
  count  = length(var.backup.vaults)
}

output "settings" {
  description = "Arguments that can succeed, or that are meant to fail."
  value = [
    try(var.backup.vaults.main, var.backup.extra.vault, "none"),
    try(module.dns[0].zone, module.dns.zone),
    try(module.optional_dns[0].zone, "none"),
    can(var.backup.days),
  ]
}

locals {
  site     = jsondecode(file("${path.module}/site.json"))
  fallback = { vaults = {}, extra = null }
  tags     = [{ key = "team", value = "shop" }]
}

output "optional_attributes" {
  description = "Attributes that an object may gain later."
  value = [
    # A data file can leave out a setting.
    try(local.site.ports, []),
    # The literal only looks like the type of `var.backup`.
    try(local.fallback.days, var.backup.extra),
    # `tag` is not the iterator of a `dynamic` block.
    [for tag in local.tags : try(tag.propagate, true)],
    # Similar names only count as typos in local values.
    [for rule in [{ port = 80 }] : try(rule.ports, [])],
  ]
}
