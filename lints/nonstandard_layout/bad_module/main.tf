output "port" {
  description = "The port of the server."
  value       = 80
}
