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
  value = ["app", "app-${var.name}", join("-", [var.name])]
}

output "paths" {
  value = concat([for path in try(var.paths, []) : [path, "${path}/*"]])
}
