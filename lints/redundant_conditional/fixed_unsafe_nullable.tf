variable "is_public" {
  type = bool
}

output "is_open" {
  value = var.is_public
}
