is_same   = var.size == var.size
is_single = var.size == 1
