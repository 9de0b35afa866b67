output "zones" {
  value = toset("a", "b")
}
