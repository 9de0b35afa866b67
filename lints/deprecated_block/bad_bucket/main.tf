variable "archives" {
  type    = bool
  default = true
}

resource "aws_s3_bucket" "logs" {
  bucket = "example-logs"

  server_side_encryption_configuration {
    rule {
      apply_server_side_encryption_by_default {
        sse_algorithm = "AES256" # No key to manage.
      }
    }
  }

  # Old logs are rarely read.
  lifecycle_rule {
    id      = "archive"
    enabled = var.archives
    prefix  = "access/"

    transition {
      days          = 60
      storage_class = "GLACIER"
    }

    expiration {
      date = "2040-01-01"
    }
  }

  lifecycle_rule {
    id                                     = "versions"
    enabled                                = true
    abort_incomplete_multipart_upload_days = 2

    noncurrent_version_transition {
      days          = 30
      storage_class = "STANDARD_IA"
    }

    noncurrent_version_expiration { days = 90 }
  }

  lifecycle_rule {
    id      = "drafts"
    prefix  = "drafts/"
    enabled = false

    expiration {
      days                         = 7
      expired_object_delete_marker = false
      # Long enough for a review.
    }
  }
}

resource "aws_s3_bucket_policy" "delivery" {
  bucket = aws_s3_bucket.logs.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Principal = { Service = "logging.s3.amazonaws.com" }
      Action    = "s3:PutObject"
      Resource  = "${aws_s3_bucket.logs.arn}/*"
    }]
  })
}

resource "aws_s3_bucket" "site" {
  for_each = toset(["docs", "shop"])

  bucket = "example-${each.key}"
  region = "eu-west-1"

  versioning {
    enabled = true
  }

  logging {
    target_bucket = aws_s3_bucket_policy.delivery.bucket
    target_prefix = "${each.key}/"
  }

  website {
    index_document = "index.html"
    error_document = "404.html"
  }

  cors_rule {
    allowed_methods = ["GET"]
    allowed_origins = ["*"]
  }

  cors_rule {
    allowed_methods = ["PUT"]
    allowed_origins = ["https://example.com"]
    max_age_seconds = 60
  }

  force_destroy = true
}

resource "aws_s3_bucket" "alias" {
  count = 1

  bucket = "example-alias"

  website {
    redirect_all_requests_to = "https://example.com"
  }

  logging {
    target_bucket = aws_s3_bucket_policy.delivery.bucket
    target_prefix = "alias/"
  }
}
