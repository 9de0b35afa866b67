variable "token" {
  description = "The token."
  type        = string
  sensitive   = true
}

output "result" {
  description = "The result."
  value       = var.token
  sensitive   = true
}
