resource "aws_s3_bucket" "uploads" {
  bucket = "example-uploads"
}

resource "aws_s3_bucket_lifecycle_configuration" "uploads" {
  bucket = aws_s3_bucket.uploads.id

  rule {
    id     = "drafts"
    status = "Enabled"

    filter {
      and {
        prefix = "drafts/"
        tags   = { state = "draft" }
      }
    }

    expiration {
      days = 7
    }
  }
}
