is_gold  = var.tier != null && var.tier == "gold"
is_small = var.size > 0 && var.size < 10
