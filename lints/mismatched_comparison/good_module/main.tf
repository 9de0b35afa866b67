variable "port" {
  description = "Port of the server."
  type        = number
}

variable "setting" {
  description = "A bool or a string."
  type        = any
}

output "tests" {
  description = "Comparisons that can be true."
  value = [
    var.port != null,
    var.port > "1",
    tostring(var.port) == "80",
    var.setting == "true" || var.setting == true,
    [for value in [1, "a"] : value == "a"],
  ]
}
