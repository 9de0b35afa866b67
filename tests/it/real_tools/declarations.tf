# What the generated expressions of `types.rs` refer to.

variable "text" {
  type    = string
  default = "1"
}

variable "size" {
  type    = number
  default = 1
}

variable "on" {
  type    = bool
  default = true
}

variable "list" {
  type    = list(string)
  default = ["a", "b"]
}

variable "set" {
  type    = set(string)
  default = ["a"]
}

variable "map" {
  type    = map(string)
  default = { a = "1", other = "2" }
}

variable "db" {
  type    = object({ port = number, name = optional(string, "a") })
  default = { port = 1 }
}

variable "users" {
  type    = list(object({ name = string }))
  default = [{ name = "a" }]
}

variable "anything" {
  default = { a = [{ b = 1 }] }
}

locals {
  none = []
}
