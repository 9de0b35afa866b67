variable "name" {}

variable "delay" {
  type = number
}

variable "tags" {
  type = map(string)
}

variable "release" {
  type = string
}
