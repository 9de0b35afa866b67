rule "subnet" {
  match {
    type  = "acme_subnet"
    where = source.tier == "private"
  }

  as = rf.concept.subnet
}
