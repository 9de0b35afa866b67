output "result" {
  description = "The result."
  value       = file("${path.module}/motd.text")
}
