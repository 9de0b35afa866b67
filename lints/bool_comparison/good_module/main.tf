variable "is_public" {
  type    = bool
  default = false
}

output "port" {
  value = var.is_public == true ? 443 : 8443
}
