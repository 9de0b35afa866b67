policy "queues-have-a-way-out" {
  target {
    concept = aws.concept.queue
  }

  # A dead letter queue needs no other dead letter queue.
  assert = (
    exists(contributions(aws.rule.queue-subscription)) ||
    exists(contributions(aws.rule.queue-redrive))
  )

  message = "This queue has no source. Remove it, or define the subscription in the same configuration."
}

policy "event-routes-keep-failures" {
  target {
    rules = [aws.rule.event-target]
  }

  assert  = exists(relations(aws.relation.dead-letters-to, aws.concept.queue))
  message = "Add a dead letter queue to each target. Otherwise, events that cannot be delivered are deleted after a day."
}

policy "alarms-reach-somebody" {
  target {
    concept = aws.concept.alarm
  }

  assert  = exists(relations(aws.relation.notifies, aws.concept.topic))
  message = "Set alarm_actions to the topic of your team. Otherwise, the alarm does not notify anyone."
}

policy "networks-keep-flow-logs" {
  target {
    rules = [aws.rule.vpc]
  }

  assert  = exists(contributions(aws.rule.flow-log))
  message = "Add a flow log to the archive bucket. Past traffic cannot be logged later."
}

policy "tenants-run-somewhere" {
  target {
    rules    = [kubernetes.rule.tenant, kubernetes.rule.namespace]
    dialects = ["kubernetes"]
  }

  assert  = length(contexts(rf.context.runtime, rf.concept.kubernetes-cluster)) == 1
  message = "Set the cluster of the tenant. A tenant without a cluster is billed as well."
}

policy "certificates-renew-themselves" {
  target {
    rules = [kubernetes.rule.managed-certificate]
  }

  assert = exists(contexts(kubernetes.context.issuance, kubernetes.concept.certificate-issuer))

  message = <<-EOT
    Set issuerRef to an issuer in this configuration.

    cert-manager renews the certificate a month before it expires and sends a warning if
    that fails.
  EOT
}

policy "autoscaled-workloads-survive-drains" {
  target {
    rules = [kubernetes.rule.deployment, kubernetes.rule.stateful-set]
  }

  assert  = !exists(contributions(kubernetes.rule.autoscaler)) || exists(contributions(kubernetes.rule.disruption-budget))
  message = "Add a disruption budget. Without one, a node upgrade can stop all pods at the same time."
}
