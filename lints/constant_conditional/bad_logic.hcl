a = false && var.x ? 1 : 0
b = !(var.x || true) ? 1 : 0
c = (var.x && var.y) || 1 == 1 ? 1 : 0
