resource "aws_iam_policy" "reader" {
  policy = jsonencode({ Statement = [] })
}

resource "aws_iam_role_policy_attachment" "reader" {
  role       = "worker"
  policy_arn = aws_iam_policy.reader.arn
}

resource "aws_default_vpc" "main" {}

# The default VPC is a VPC too.
resource "aws_route_table" "private" {
  vpc_id = aws_default_vpc.main.id
}
