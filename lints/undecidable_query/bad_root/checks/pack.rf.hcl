policy_pack "checks" {
  version = "1.0.0"
}

policy "placed" {
  target {
    rules = [shop.rule.sub]
  }

  assert  = exists(contexts(rf.context.network, shop.rule.net))
  message = "Connect the subnet."
}

policy "runs" {
  target {
    rules = [shop.rule.sub]
  }

  assert  = exists(contexts(rf.context.runtime))
  message = "Connect the subnet."
}

policy "guarded" {
  target {
    rules = [shop.rule.sub]
  }

  assert  = exists(contributions(shop.rule.acl))
  message = "Connect the subnet."
}
