resource "aws_s3_bucket_policy" "exports" {
  bucket = "exports"
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { Service = "cloudfront.amazonaws.com" }
      Action    = "s3:GetObject"
      Resource  = "arn:aws:s3:::exports/a.csv"
    }]
  })
}

variable "arn_prefix" {
  description = "The first fields of an ARN."
  type        = string
}

resource "aws_iam_policy" "reader" {
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow"
      Action = "*"
      # The variable can contain the missing fields.
      Resource = "${var.arn_prefix}:table/orders"
      # An operator can have a prefix and a suffix.
      Condition = {
        StringEquals                     = { "aws:RequestedRegion" = "eu-west-1" }
        "ForAnyValue:StringLikeIfExists" = { "aws:TagKeys" = "team-*" }
      }
    }]
  })
}
