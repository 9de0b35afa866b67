variable "is_public" {
  type     = bool
  nullable = false
}

output "port" {
  value = var.is_public == true ? 443 : 8443
}

output "is_open" {
  value = var.is_public != false
}
