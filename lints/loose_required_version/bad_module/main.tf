terraform {
  required_version = ">= 1.3"
}

variable "tier" {
  description = "The tier of the storage."
  type        = string
  default     = null

  validation {
    condition     = var.tier == null || contains(["hot", "cold"], var.tier)
    error_message = "Not a tier."
  }
}

removed {
  from = terraform_data.old
}

output "is_test" {
  description = "Whether this is a test."
  value       = var.tier != null && strcontains(terraform.workspace, "test")
}
