concept "net" {
  description = "A big net."
}
