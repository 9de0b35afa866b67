variable "enabled" {
  type    = bool
  default = True
}

output "enabled" {
  value = var.enabled
}
