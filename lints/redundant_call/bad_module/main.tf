variable "name" {
  type = string
}

variable "paths" {
  type    = list(string)
  default = []
}

output "tags" {
  value = merge({ team = "web" })
}

output "names" {
  value = [format("app"), format("%s", "app-${var.name}"), join("-", [var.name])]
}

output "paths" {
  value = concat([for path in try(var.paths, []) : [path, "${path}/*"]])
}
