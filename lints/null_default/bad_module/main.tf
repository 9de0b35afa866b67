variable "aliases" {
  description = "Other names of the site."
  type        = list(string)
  default     = null
}

variable "suffix" {
  description = "The end of the name."
  type        = string
  default     = null
}

output "hosts" {
  description = "The hosts of the site."
  value = [
    [for alias in var.aliases : "${alias}.example.com"],
    "shop${coalesce(var.suffix, "")}",
  ]
}
