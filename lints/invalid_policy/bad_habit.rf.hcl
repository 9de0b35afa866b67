policy "placed" {
  target {
    concept = rf.concept.subnet
  }

  assert  = "exists(contexts(rf.context.network))"
  message = "It must be placed."
}
