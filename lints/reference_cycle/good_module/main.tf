locals {
  name   = "${local.prefix}-web"
  prefix = "shop"
}

output "result" {
  description = "The result."
  value       = local.name
}
