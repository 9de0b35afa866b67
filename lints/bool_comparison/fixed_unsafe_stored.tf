variable "is_public" {
  type     = bool
  nullable = false
}

output "port" {
  value = var.is_public ? 443 : 8443
}

output "is_open" {
  value = var.is_public
}
