output "result" {
  description = "The result."
  value       = templatefile("${path.module}/url.tftpl", {})
}
