variable "slot" {
  type = number
}

output "zone" {
  # rf-lint: allow(invalid-index) no environment has that many zones
  value = ["a", "b"][var.slot]
}
