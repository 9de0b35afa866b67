variable "switch" {
  description = "The switch."
  type        = bool
}

output "result" {
  description = "The result."
  value       = var.switch
}
