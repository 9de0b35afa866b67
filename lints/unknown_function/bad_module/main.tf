output "result" {
  description = "The result."
  value       = lenght(["a"])
}
