policy "queues-are-read" {
  target {
    rules = [shop.rule.queue]
  }

  assert  = length(relations(shop.relation.reads-from)) >= 2
  message = "One reader is too few."
}
