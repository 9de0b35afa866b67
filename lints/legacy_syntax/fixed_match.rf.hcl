rule "subnet" {
  match { # one for each zone
    type = "acme_subnet"
  }
  as    = rf.concept.subnet
}

rule "network" {
  as = rf.concept.virtual-network

  composition {
    member "lan" {
      match = /* an older one */ "acme_lan"
      via   = source.lan_id
    }
  }

  match {
    type = "acme_network"
  }
}

rule "queue" {
  match = ("acme_queue")

  as = rf.concept.subnet
}
