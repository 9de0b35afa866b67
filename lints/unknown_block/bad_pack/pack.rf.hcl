policy_pack "messaging" {
  version = "0.1.0"
}

concept "queue" {
  description = "A queue of messages."
}

policy "queues-are-read" {
  target {
    concept = shop.concept.queue
  }

  assert  = exists(relations(shop.relation.reads-from))
  message = "Nothing reads this queue."
}
