output "result" {
  description = "The result."
  value       = length(["a"])
}
