rule "host" {
  match {
    type = "shop_host"
  }

  context {
    as       = rf.context.network
    to       = rf.concept.subnet
    via      = source.net
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = [target.id, target.name]
      strategy = "exact"
    }
  }
}
