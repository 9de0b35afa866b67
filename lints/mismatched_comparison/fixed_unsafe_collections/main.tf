variable "zones" {
  type = list(string)
}

variable "ports" {
  type = set(number)
}

output "tests" {
  value = [
    var.zones == tolist(["a", "b"]),
    toset([80]) != var.ports,
    var.ports == ["80"],
    var.zones == [for zone in var.zones : lower(zone)],
  ]
}
