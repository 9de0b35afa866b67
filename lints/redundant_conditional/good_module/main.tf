variable "is_enabled" {
  description = "Either `true` or `false`, as text."
  type        = string
}

# The conditional converts the string to a boolean.
resource "terraform_data" "flag" {
  input = var.is_enabled ? true : false
}
