is_private = !var.is_public
