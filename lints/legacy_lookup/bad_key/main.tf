variable "sizes" {
  type = map(string)
}

output "size" {
  value = lookup(var.sizes, terraform.workspace)
}
