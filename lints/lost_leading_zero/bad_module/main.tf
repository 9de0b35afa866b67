variable "area_code" {
  description = "Start of the phone number."
  type        = string
  default     = 030
}

output "phone" {
  description = "Number of the office."
  value       = "${var.area_code} 123456"
}
