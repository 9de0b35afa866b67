policy_pack "team" {
  version = "0.1.0"
}

policy "subnets" {
  target {
    rules = [aws.rule.subnet]
  }

  assert  = exists(contexts(rf.context.network))
  message = "Check the network."
}

policy "instances" {
  target {
    rules = [aws.rule.instance]
  }

  assert  = exists(contexts(rf.context.network))
  message = "Check the network."
}
