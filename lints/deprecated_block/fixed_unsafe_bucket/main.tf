variable "archives" {
  type    = bool
  default = true
}

resource "aws_s3_bucket" "logs" {
  bucket = "example-logs"
}

resource "aws_s3_bucket_server_side_encryption_configuration" "logs" {
  bucket = aws_s3_bucket.logs.id

  rule {
    apply_server_side_encryption_by_default {
      sse_algorithm = "AES256" # No key to manage.
    }
  }
}

resource "aws_s3_bucket_lifecycle_configuration" "logs" {
  bucket = aws_s3_bucket.logs.id

  # Old logs are rarely read.
  rule {
    id     = "archive"
    status = var.archives ? "Enabled" : "Disabled"

    filter {
      prefix = "access/"
    }

    transition {
      days          = 60
      storage_class = "GLACIER"
    }

    expiration {
      date = "2040-01-01T00:00:00Z"
    }
  }

  rule {
    id     = "versions"
    status = "Enabled"

    filter {}

    abort_incomplete_multipart_upload {
      days_after_initiation = 2
    }

    noncurrent_version_transition {
      noncurrent_days = 30
      storage_class   = "STANDARD_IA"
    }

    noncurrent_version_expiration {
      noncurrent_days = 90
    }
  }

  rule {
    id = "drafts"

    filter {
      prefix = "drafts/"
    }

    status = "Disabled"

    expiration {
      days = 7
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

  force_destroy = true
}

resource "aws_s3_bucket_versioning" "site" {
  for_each = toset(["docs", "shop"])

  bucket = aws_s3_bucket.site[each.key].id
  region = "eu-west-1"

  versioning_configuration {
    status = "Enabled"
  }
}

resource "aws_s3_bucket_logging" "site" {
  for_each = toset(["docs", "shop"])

  bucket        = aws_s3_bucket.site[each.key].id
  region        = "eu-west-1"
  target_bucket = aws_s3_bucket_policy.delivery.bucket
  target_prefix = "${each.key}/"
}

resource "aws_s3_bucket_website_configuration" "site" {
  for_each = toset(["docs", "shop"])

  bucket = aws_s3_bucket.site[each.key].id
  region = "eu-west-1"

  index_document {
    suffix = "index.html"
  }

  error_document {
    key = "404.html"
  }
}

resource "aws_s3_bucket_cors_configuration" "site" {
  for_each = toset(["docs", "shop"])

  bucket = aws_s3_bucket.site[each.key].id
  region = "eu-west-1"

  cors_rule {
    allowed_methods = ["GET"]
    allowed_origins = ["*"]
  }

  cors_rule {
    allowed_methods = ["PUT"]
    allowed_origins = ["https://example.com"]
    max_age_seconds = 60
  }
}

resource "aws_s3_bucket" "alias" {
  count = 1

  bucket = "example-alias"
}

resource "aws_s3_bucket_website_configuration" "alias" {
  count = 1

  bucket = aws_s3_bucket.alias[count.index].id

  redirect_all_requests_to {
    host_name = "example.com"
    protocol  = "https"
  }
}

resource "aws_s3_bucket_logging" "alias" {
  count = 1

  bucket        = aws_s3_bucket.alias[count.index].id
  target_bucket = aws_s3_bucket_policy.delivery.bucket
  target_prefix = "alias/"
}
