variable "switch" {
  description = "The switch."
  type        = boolean
}

output "result" {
  description = "The result."
  value       = var.switch
}
