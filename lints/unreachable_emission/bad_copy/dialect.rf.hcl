dialect "acme" {
  version = "1.2.0"

  provider "acme/cloud" {
    version = ">= 1.0.0"
  }
}

concept "queue" {
  description = "A queue."
}

rule "queue" {
  match {
    type = "acme_queue"
  }

  as = concept.queue

  identity {
    attributes = ["id"]
  }

  endpoint {
    attributes = ["id"]
  }
}

rule "worker" {
  match {
    type = "acme_worker"
  }

  relation "reads" {
    to       = concept.queue
    via      = source.queue_id
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.id
      strategy = "exact"
    }
  }
}

rule "timer" {
  match {
    type = "acme_timer"
  }

  relation "writes" {
    to       = concept.queue
    via      = source.queue_id
    on_null  = "absent"
    on_empty = "absent"
  }
}
