variable "sizes" {
  type = map(string)
}

output "size" {
  value = var.sizes[terraform.workspace]
}
