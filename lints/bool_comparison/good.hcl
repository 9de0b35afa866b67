# Nothing says that these are Booleans.
is_on  = var.mode == true
is_off = tobool(var.mode) == false
