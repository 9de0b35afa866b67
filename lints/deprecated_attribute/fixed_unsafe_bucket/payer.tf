resource "aws_s3_bucket" "images" {
  bucket = "example-images"
}

resource "aws_s3_bucket_request_payment_configuration" "images" {
  bucket = aws_s3_bucket.images.id
  payer  = "Requester" # Downloads are large.
}
