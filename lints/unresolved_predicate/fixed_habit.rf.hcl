rule "subnet" {
  match {
    type  = "acme_subnet"
    where = source.size >= 2
  }

  as = rf.concept.subnet
}
