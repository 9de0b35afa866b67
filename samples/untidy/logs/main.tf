resource aws_s3_bucket "logs" {
  bucket="${var.name}"

  versioning {
    enabled = true ? var.keep : false
  }
}
