variable "slot" {
  type = number
}

output "zone" {
  value = ["a", "b"][var.slot]
}
