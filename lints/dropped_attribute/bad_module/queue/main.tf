variable "settings" {
  description = "Settings of the queue."
  type = object({
    size      = number
    consumers = optional(map(object({ threads = number })))
  })
}

output "settings" {
  description = "Settings of the queue."
  value       = var.settings
}
