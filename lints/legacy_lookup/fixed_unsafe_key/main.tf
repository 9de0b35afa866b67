variable "sizes" {
  type = any
}

output "size" {
  value = var.sizes[terraform.workspace]
}
