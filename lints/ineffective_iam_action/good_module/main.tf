data "aws_iam_policy_document" "read" {
  statement {
    actions   = ["s3:GetObject", "s3:ListBucket"]
    resources = ["arn:aws:s3:::exports", "arn:aws:s3:::exports/*"]
  }

  # The ARN of an access point contains `/`, but does not name an object.
  statement {
    actions   = ["s3:ListBucket"]
    resources = ["arn:aws:s3:eu-west-1:123456789012:accesspoint/exports"]
  }

  # The wildcard is not a typo.
  statement {
    actions   = ["s3:GetObject*"]
    resources = ["arn:aws:s3:::exports/*"]
  }

  # A role belongs to IAM, but STS assumes it.
  statement {
    actions   = ["sts:AssumeRole"]
    resources = ["arn:aws:iam::123456789012:role/reader"]
  }
}

resource "aws_iam_policy" "read" {
  policy = data.aws_iam_policy_document.read.json
}
