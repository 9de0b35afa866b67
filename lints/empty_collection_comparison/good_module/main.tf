variable "zones" {
  description = "Zones of the servers."
  type        = any
}

variable "names" {
  description = "Names of the servers."
  type        = list(string)
}

output "has_zones" {
  description = "Whether there are servers in several zones."
  value       = var.zones != [] && length(var.names) != 0 && var.names != tolist(["a"])
}
