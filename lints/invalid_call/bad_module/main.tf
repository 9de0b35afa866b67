output "result" {
  description = "The result."
  value       = cidrsubnet("10.0.0.0", 8, 1)
}
