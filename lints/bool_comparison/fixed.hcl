is_private = !contains(var.zones, "public")
is_large   = (var.size > 8)
is_small   = var.size <= 2
