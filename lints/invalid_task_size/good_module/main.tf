terraform {
  required_version = ">= 1.9"

  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = "~> 6.0"
    }
  }
}

variable "memory" {
  description = "The memory in MiB."
  type        = number
}

resource "aws_ecs_task_definition" "on_instances" {
  family                   = "api"
  container_definitions    = "[]"
  requires_compatibilities = ["EC2"]
  cpu                      = 1000
  memory                   = 1000
}

resource "aws_ecs_task_definition" "with_input" {
  family                   = "api"
  container_definitions    = "[]"
  requires_compatibilities = ["FARGATE"]
  cpu                      = 1024
  memory                   = var.memory
}

resource "aws_ecs_task_definition" "overridden" {
  family                   = "api"
  container_definitions    = "[]"
  requires_compatibilities = ["FARGATE"]
  cpu                      = 8192
  memory                   = 1024
}
