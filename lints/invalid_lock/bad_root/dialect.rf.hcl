dialect "acme" {
  version = "1.2.0"

  provider "acme/cloud" {
    version = ">= 1.0.0"
  }
}

concept "queue" {
  description = "A queue of messages."
}

rule "queue" {
  match {
    type  = "acme_queue"
    where = source.enabled == true
  }

  as = concept.queue
}
