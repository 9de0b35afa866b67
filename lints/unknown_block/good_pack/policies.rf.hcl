policy "queues-are-read" {
  target {
    concept = shop.concept.queue
  }

  assert  = exists(relations(shop.relation.reads-from))
  message = "Nothing reads this queue."
}
