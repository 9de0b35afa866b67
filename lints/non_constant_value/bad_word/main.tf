variable "enabled" {
  type    = bool
  default = True
}
