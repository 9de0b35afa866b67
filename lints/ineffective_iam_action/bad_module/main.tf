data "aws_iam_policy_document" "read" {
  statement {
    actions   = ["s3:GetObjet", "s3:ListBucket"]
    resources = ["arn:aws:s3:::exports/*"]
  }
}

resource "aws_iam_policy" "read" {
  policy = data.aws_iam_policy_document.read.json
}
