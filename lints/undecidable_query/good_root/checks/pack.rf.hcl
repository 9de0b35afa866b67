policy_pack "checks" {
  version = "1.0.0"
}

policy "placed" {
  target {
    rules = [shop.rule.sub]
  }

  assert  = exists(contexts(rf.context.network, rf.concept.virtual-network))
  message = "Connect the subnet."
}
