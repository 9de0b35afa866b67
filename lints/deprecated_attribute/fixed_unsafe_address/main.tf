resource "aws_eip" "gateway" {
  domain = "vpc"
}
