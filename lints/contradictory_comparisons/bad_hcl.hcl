is_paid = var.tier == "gold" && var.tier == "silver"
is_odd  = var.size > 2 && var.size < 1.5
