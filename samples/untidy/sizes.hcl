size = var.is_production ? var.large_size : var.small_size
tags = merge(var.tags, { Name = var.name, Tier = "db" })
zones = ["eu-west-1a",
"eu-west-1b"]
