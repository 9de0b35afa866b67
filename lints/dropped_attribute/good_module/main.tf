locals {
  shared = { size = 2, owner = "mail" }
}

module "mail" {
  source   = "./queue"
  settings = local.shared
}

module "jobs" {
  source   = "./queue"
  settings = { size = 1, consumers = { (local.shared.owner) = { threads = 1 } } }
}
