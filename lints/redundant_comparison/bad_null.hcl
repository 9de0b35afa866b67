is_pair = var.zones > 0 && var.zones == 2
