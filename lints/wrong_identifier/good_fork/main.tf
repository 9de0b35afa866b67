terraform {
  required_providers {
    aws = { source = "acme/aws", version = "~> 1.0" }
  }
}

# Another provider can have other kinds of IDs.
resource "aws_subnet" "private" {
  vpc_id = "main"
}
