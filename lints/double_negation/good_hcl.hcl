as_bool = !!var.text
