terraform {
  required_version = ">= 1.5"
}

variable "tags" {
  description = "The tags, if there are any."
  type        = map(string)
  default     = null
}

variable "ports" {
  description = "The ports to open."
  type        = list(number)
}

output "tags" {
  description = "Each call handles a value that its argument doesn't."
  value       = [merge(var.tags), merge([{ a = 1 }, { b = 2 }]...), try(var.tags["team"], "none")]
}

output "ports" {
  description = "Each call converts or guards its argument."
  value       = [format("%s", length(var.ports)), format("100%%"), try(concat(var.ports), [])]
}
