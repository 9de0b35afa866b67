rule "subnet" {
  as = "${rf.concept.subnet}" # built in
  match {
    type=("aws_default_subnet")
  }
}
