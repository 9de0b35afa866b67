resource "aws_s3_bucket_policy" "exports" {
  bucket = "exports"
  policy = jsonencode({
    Version = "2025-01-01"
    Statement = [{
      Effect   = "Allow"
      Action   = "s3:GetObject"
      Resource = "arn:aws:s3::exports/a.csv"
    }]
  })
}
