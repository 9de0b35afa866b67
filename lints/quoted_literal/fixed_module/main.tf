terraform {
  required_version = ">= 1.5"

  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.0"
    }
  }
}

variable "delays" {
  type    = map(number)
  default = { jobs = 90 }
}

resource "aws_sqs_queue" "jobs" {
  name          = "90"
  delay_seconds = var.delays.jobs
  fifo_queue    = false
}
