resource "aws_s3_bucket" "uploads" {
  bucket = "example-uploads"

  lifecycle_rule {
    id      = "drafts"
    enabled = true
    prefix  = "drafts/"
    tags    = { state = "draft" }

    expiration {
      days = 7
    }
  }
}
