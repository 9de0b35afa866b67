resource "aws_cloudwatch_log_group" "web" {
  name = "/apps/web"
}

resource "aws_cloudwatch_log_group" "worker" {
  name = "/apps/worker"
}

# AWS chooses a different name for each group.
resource "aws_cloudwatch_log_group" "jobs" {
  count = 2
  name  = null
}

# The name of a REST API does not have to be unique.
resource "aws_api_gateway_rest_api" "shop" {
  count = 2
  name  = "shop"
}
