resource "aws_s3_bucket" "images" {
  bucket        = "example-images"
  request_payer = "Requester" # Downloads are large.
}
