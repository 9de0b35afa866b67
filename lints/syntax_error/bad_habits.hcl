service "web" {
  name    = 'web'
  enabled = var.on and var.ready
}
