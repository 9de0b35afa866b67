resource "aws_iam_policy" "reader" {
  policy = jsonencode({ Statement = [] })
}

resource "aws_iam_role_policy_attachment" "reader" {
  role       = "worker"
  policy_arn = aws_iam_policy.reader.name
}
