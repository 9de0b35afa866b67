variable "backup" {
  type = object({
    retention = optional(number)
    vaults    = map(object({ region = string }))
  })
}

module "dns" {
  source = "./dns"
}

output "settings" {
  value = [
    try(var.backup.retentoin, 7),
    try(var.backup.vaults["main"].key, var.backup.vaults.main.region),
    try(module.dns[0].zone, "none"),
  ]
}
