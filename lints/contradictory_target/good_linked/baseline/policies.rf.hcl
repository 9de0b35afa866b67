policy "concept" {
  target {
    concept = aws.concept.function
    rules   = [aws.rule.function]
  }

  assert  = exists(contexts(aws.context.seen))
  message = "Put it in a network."
}

policy "one-of-several" {
  target {
    concept = rf.concept.service-identity
    rules   = [aws.rule.function, aws.rule.role]
  }

  assert  = exists(contributions(aws.rule.attachment))
  message = "Put it in a network."
}

policy "dialects" {
  target {
    rules    = [aws.rule.function]
    dialects = ["aws"]
  }

  assert  = exists(contexts(aws.context.seen))
  message = "Put it in a network."
}

# Nothing is known of this rule, so it may pass.
policy "elsewhere" {
  target {
    concept  = aws.concept.function
    rules    = [other.rule.function]
    dialects = ["other"]
  }

  assert  = exists(contexts(rf.context.network))
  message = "Put it in a network."
}
