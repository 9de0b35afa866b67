is_pair = var.zones == 2
