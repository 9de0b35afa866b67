resource "aws_cloudwatch_event_rule" "backup" {
  schedule_expression = "cron(0 2 ? * SUN *)"
}

resource "aws_instance" "web" {
  ami           = "ami-0a1b2c3d"
  instance_type = "z99q.384xlarge"
}

# The placeholder never reaches AWS, since the rule is disabled.
resource "aws_cloudwatch_event_rule" "cleanup" {
  count               = 0
  schedule_expression = "never"
}
