resource "aws_s3_bucket" "data" {
  bucket              = "example-data"
  acl                 = "private"
  acceleration_status = "Enabled"

  # Only over TLS.
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Deny"
      Principal = "*"
      Action    = "s3:*"
      Resource  = "arn:aws:s3:::example-data/*"
      Condition = { Bool = { "aws:SecureTransport" = "false" } }
    }]
  })
}
