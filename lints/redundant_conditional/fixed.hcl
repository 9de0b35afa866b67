is_prod  = var.stage == "prod"
is_test  = var.stage != "prod"
is_small = var.size <= 3
is_known = !contains(var.zones, "a")
size     = var.is_large ? local.large : local.large
