variable "tags" {
  type    = map(string)
  default = null
}

variable "ports" {
  type = list(number)
}

output "tags" {
  value = [merge(var.tags), merge([{ a = 1 }, { b = 2 }]...), try(var.tags["team"], "none")]
}

output "ports" {
  value = [format("%s", var.ports[0]), format("100%%"), try(concat(var.ports), [])]
}
