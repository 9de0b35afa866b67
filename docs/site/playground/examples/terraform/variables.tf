variable "name" {
  type = string
}

variable "subnets" {
  type = list(string)
}
