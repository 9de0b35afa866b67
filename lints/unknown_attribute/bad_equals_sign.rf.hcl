rule "subnet" {
  match = {
    type = "aws_subnet"
  }

  as = rf.concept.subnet
}
