is_prod  = var.stage == "prod" ? true : false
is_test  = var.stage == "prod" ? false : true
is_small = var.size > 3 ? false : true
is_known = contains(var.zones, "a") ? false : true
size     = var.is_large ? local.large : local.large
