variable "subnet_ids" {
  type = list(string)
}

resource "aws_lb" "web" {
  load_balancer_type = "aplication"
  subnets            = var.subnet_id
}
