locals {
  name   = "${local.prefix}-web"
  prefix = lower(local.name)
}

output "result" {
  description = "The result."
  value       = local.name
}
