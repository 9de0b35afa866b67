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

  as = rf.concept.subnet

  identity {
    attributes = ["id", "source_zone"]
  }

  endpoint {
    attributes = ["id", "source.id"]
  }
}
