policy "functions-have-a-role" {
  target {
    concept = aws.concept.function
  }

  assert  = length(relations(aws.relation.assumes, aws.concept.role)) == 1
  message = "Define the role in the same configuration as the function, so that changes to the role are tested with it."
}

policy "roles-are-bounded" {
  target {
    concept = aws.concept.role
    rules   = [aws.rule.iam-role]
  }

  assert = exists(relations(aws.relation.bounded-by))

  message = <<-EOT
    Set permissions_boundary to the account's workload boundary.

    Pipelines can create roles and use their permissions. The boundary limits these
    permissions.
  EOT
}

policy "roles-stay-small" {
  target {
    rules = [aws.rule.iam-role]
  }

  assert  = length(contributions(aws.rule.role-policy-attachment)) < 10
  message = "A role can have at most ten attached policies. Merge small policies, or split the role."
}

# Service accounts from data sources are checked in the configuration that defines them.
policy "no-cluster-wide-accounts" {
  target {
    concept  = rf.concept.service-identity
    rules    = [kubernetes.rule.service-account]
    dialects = ["kubernetes"]
  }

  assert = !exists(contributions(kubernetes.rule.cluster-role-binding))

  message = <<-EOT
    Add a role_binding in each namespace that needs the role.

    A cluster role binding applies to all namespaces, including future ones and those of
    other teams.
  EOT
}

policy "workloads-name-an-account" {
  target {
    concept = kubernetes.concept.workload
  }

  assert  = exists(relations(kubernetes.relation.acts-as))
  message = "Set service_account_name. All workloads share the default account of a namespace and its permissions."
}

policy "secrets-rotate" {
  target {
    rules = [aws.rule.stored-secret]
  }

  assert  = exists(contributions(aws.rule.secret-rotation))
  message = "Add a rotation for this secret. AWS provides rotation functions for databases. Ask the security team about other secrets."
}
