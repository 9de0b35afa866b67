is_open = var.public
