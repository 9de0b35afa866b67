variable "key" {
  type = string
}

variable "tags" {
  type = map(string)
}

output "settings" {
  value = {
    key  = var.key
    tags = var.tags
  }
}
