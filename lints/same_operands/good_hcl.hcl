is_same   = uuid() == uuid()
is_single = var.size == 1 && var.size == "1"
twice     = var.size + var.size
