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
    var.aliases == null ? 0 : length(var.aliases),
    "shop${coalesce(var.suffix, "-test")}",
  ]
}
