variable "name" {
  type = string
}

variable "paths" {
  type    = list(string)
  default = []
}

output "tags" {
  value = { team = "web" }
}

output "names" {
  value = ["app", "app-${var.name}", var.name]
}

output "paths" {
  value = [for path in var.paths : [path, "${path}/*"]]
}
