is_open = var.public || var.public
