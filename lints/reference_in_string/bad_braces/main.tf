variable "zone" {
  type = string
}

resource "terraform_data" "host" {
  count = 2
  input = ["{var.zone}-{count.index}", "${var.zone}/{var.zone}"]
}
