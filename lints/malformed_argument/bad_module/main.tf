resource "aws_cloudwatch_event_rule" "backup" {
  schedule_expression = "cron(0 2 * * SUN *)"
}

resource "aws_instance" "web" {
  ami           = "ami-0a1b2c3d"
  instance_type = "m7i.lrage"
}
