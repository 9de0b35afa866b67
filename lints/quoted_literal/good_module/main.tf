terraform {
  required_version = ">= 1.5"

  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.0"
    }
  }
}

resource "aws_sqs_queue" "jobs" {
  name          = "90"
  delay_seconds = "010"
  fifo_queue    = false
  tags          = { Tier = "1" }
}
