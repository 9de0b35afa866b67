terraform {
  required_version = ">= 1.5"
}

variable "is_public" {
  description = "Whether the port is open to everyone."
  type        = bool
  default     = false
}

output "port" {
  description = "The port, which is private if a caller passes `null`."
  value       = var.is_public == true ? 443 : 8443
}
