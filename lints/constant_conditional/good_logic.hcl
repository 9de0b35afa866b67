a = true && var.x ? 1 : 0
b = false && var.x || var.y ? 1 : 0
c = var.x || var.y && false ? 1 : 0
d = var.x == false && var.y ? 1 : 0
e = !false && var.x ? 1 : 0
f = "%{if var.x}on%{endif}"
