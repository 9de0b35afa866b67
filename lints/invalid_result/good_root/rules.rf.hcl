rule "balancer" {
  match {
    type = "shop_balancer"
  }

  as = rf.concept.virtual-network

  identity {
    attributes = ["id"]
  }

  endpoint {
    attributes = ["id"]
  }

  composition {
    member "listener" {
      via = source.listener_id

      match {
        type = "shop_listener"
      }
    }
  }
}

rule "store" {
  match {
    type = "shop_store"
  }

  relation "served-by" {
    to       = rule.balancer
    via      = source.balancer_id
    on_null  = "absent"
    on_empty = "absent"

    # Another team may own the balancer.
    external = "allow"
  }
}
