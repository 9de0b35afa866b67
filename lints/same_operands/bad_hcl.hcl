is_same   = var.size == var.size
is_single = var.size == 1 && var.size == 1
