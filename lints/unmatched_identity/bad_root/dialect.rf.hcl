dialect "shop" {
  version = "1.0.0"

  provider "acme/shop" {
    version = ">= 1.0.0"
  }
}

rule "net" {
  match {
    type = "shop_net"
  }

  as = rf.concept.virtual-network

  identity {
    attributes = ["id"]
  }

  endpoint {
    attributes = ["id"]
  }
}

rule "sub" {
  match {
    type = "shop_sub"
  }

  as = rf.concept.subnet

  context {
    as       = rf.context.network
    to       = rf.concept.virtual-network
    via      = source.net
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.idd
      strategy = "exact"
    }
  }
}
