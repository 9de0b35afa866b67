resource "aws_cloudwatch_log_group" "web" {
  name = "/apps/web"
}

resource "aws_cloudwatch_log_group" "worker" {
  name = "/apps/worker"
}
