output "zone" {
  description = "Name of the zone."
  value       = "example.com"
}
