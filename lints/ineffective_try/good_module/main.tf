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
