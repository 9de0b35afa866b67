output "result" {
  description = "The result."
  value       = templatefile("${path.module}/url.tftpl", { port = 80 })
}
