service "web" {
  name    = "web"
  enabled = var.on && var.ready
}
