is_redundant = var.zones > 0 && var.zones >= 2
is_gold      = var.tier != "" && var.tier == "gold"
