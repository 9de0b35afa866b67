resource "aws_sqs_queue" "orders" {
  name="${var.name}"
  delay_seconds = var.dealy
}

module "reader" {
  source = "git::https://git.example.com/policy.git?ref=v1.0.0"
  name   = lookup(var.tags, "team")

  statements = [{
    actions    = ["sqs:ReceiveMessage"]
    resources  = [aws_sqs_queue.orders.arn]
    conditions = [{ test = "Bool", variable = "aws:SecureTransport", values = ["true"] }]
  }]
}
