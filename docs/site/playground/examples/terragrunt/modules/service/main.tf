variable "name" {
  type = string
}

variable "replicas" {
  type    = number
  default = 1
}

output "hosts" {
  value = [for index in range(var.replicas) : "${var.name}-${index}"]
}
