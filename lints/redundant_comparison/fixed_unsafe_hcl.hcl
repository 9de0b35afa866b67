is_redundant = var.zones >= 2
is_gold      = var.tier == "gold"
