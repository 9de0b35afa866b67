variable "name" {
  type = string
}

variable "keep" {
  type = bool
}
