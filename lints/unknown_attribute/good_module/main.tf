terraform {
  required_version = "~> 1.9"
}

output "region" {
  description = "The region of the queues."
  value       = "eu-west-1"
}

resource "terraform_data" "queue" {
  input = "an argument of the provider"
}

moved {
  from = terraform_data.old
  to   = terraform_data.queue
}

check "health" {
  data "terraform_remote_state" "queue" {
    backend = "local"
  }

  assert {
    condition     = data.terraform_remote_state.queue.outputs.ready
    error_message = "The queue is not ready."
  }
}
