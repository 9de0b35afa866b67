variable "backup" {
  type = bool
}

variable "port" {
  type = number
}

variable "tier" {
  type = string
}

output "tests" {
  value = [
    var.backup == "true",
    var.port != "",
    var.port > 0 && 1 == var.tier,
    "${var.backup == 1 ? "a" : "b"}-copy",
  ]
}
