terraform {
  required_providers {
    aws = { source = "hashicorp/aws", version = "~> 6.0" }
  }
}

locals {
  tags = { project = "shop" }
}

resource "aws_sqs_queue" "orders" {
  tags = merge(local.tags, { owner = "sales" })
}

resource "aws_sqs_queue" "mails" {
  tags = local.tags
}
