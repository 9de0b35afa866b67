variable "sizes" {
  type = any
}

output "size" {
  value = lookup(var.sizes, terraform.workspace)
}
