dialect "acme" {
  version = "1.2.0"

  provider "acme/cloud" {
    version = ">= 1.0.0"
  }
}

rule "network" {
  match {
    type = "acme_network"
  }

  as = rf.concept.virtual-network

  identity {
    attributes = ["id"]
  }

  endpoint {
    attributes = ["id"]
  }
}

rule "server" {
  match {
    type = "acme_server"
  }

  context "network" {
    to       = rf.concept.virtual-network
    via      = source.network_id
    on_null  = "absent"
    on_empty = "absent"
  }
}
