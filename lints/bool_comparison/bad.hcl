is_private = contains(var.zones, "public") == false
is_large   = true == (var.size > 8)
is_small   = var.size > 2 != true
