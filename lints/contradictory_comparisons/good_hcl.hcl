is_fraction = var.size > 1 && var.size < 2
is_text     = var.size >= 5 && var.size <= 5 && var.size != 5
