rule "subnet" {
  as = "${rf.concept.subnet}"
  match {
      type="aws_subnet"
  }
}
