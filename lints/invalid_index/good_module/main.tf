variable "zones" {
  description = "The zones."
  type        = set(string)
}

output "result" {
  description = "The result."
  value       = tolist(var.zones)[0]
}
