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

# Terraform only learns the type of `each.value` in a plan.
resource "terraform_data" "server" {
  for_each = { web = var.port }
  input    = each.value == "80"
}
