is_gold = (var.tier == "gold")
is_both = var.a && var.b
