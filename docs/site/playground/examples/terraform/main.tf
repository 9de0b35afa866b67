resource "aws_sqs_queue" "orders" {
  name="${var.name}"
  delay_seconds = 1200
}

resource "aws_lb" "web" {
  name               = "${var.nmae}-web"
  load_balancer_type = "aplication"
  subnets            = var.subnets
}

output "queue" {
  value = aws_sqs_queue.orders.uri
}
