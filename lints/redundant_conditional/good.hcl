is_prod = var.stage == "prod" ? true : null
count   = var.is_enabled ? 1 : 0
text    = var.is_enabled ? "true" : "false"
size    = var.is_large ? 1 : "1"
