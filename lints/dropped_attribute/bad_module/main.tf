variable "limits" {
  type    = list(object({ size = number }))
  default = [{ size = 1 }, { size = 2, unit = "MB" }]
}

locals {
  mail = { size = 2, consumers = { smtp = { threads = 4, retries = 3 } } }
}

module "jobs" {
  source   = "./queue"
  settings = { size = var.limits[0].size, encrypted = true }
}

module "mail" {
  source   = "./queue"
  settings = local.mail
}
