# Roles, permissions, encryption keys and secrets.

rule "iam-role" {
  match {
    type = "aws_iam_role"
  }

  as = concept.role

  identity {
    attributes = ["arn", "name"]
  }

  endpoint {
    attributes = ["arn", "name"]
  }

  # Most roles have no boundary. If there is one, it limits all other permissions.
  relation "bounded-by" {
    to       = concept.permission-set
    via      = source.permissions_boundary
    on_null  = "absent"
    on_empty = "absent"
    # The boundary is created with the account, outside this configuration.
    external = "allow"
    # Reviewers need the name of the boundary.
    disclose = "report"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }
}

rule "iam-role-lookup" {
  match {
    kind = "data"
    type = "aws_iam_role"
  }

  as = concept.role

  identity {
    attributes = ["arn", "name"]
  }

  endpoint {
    attributes = ["arn", "name"]
  }
}

rule "iam-policy" {
  match {
    type = "aws_iam_policy"
  }

  as = concept.permission-set

  identity {
    attributes = ["arn", "name"]
  }

  endpoint {
    attributes = ["arn"]
  }
}

rule "role-policy-attachment" {
  match {
    type = "aws_iam_role_policy_attachment"
  }

  relation {
    as       = relation.grants
    to       = concept.permission-set
    via      = source.policy_arn
    on_null  = "indeterminate"
    on_empty = "indeterminate"
    # Policies that AWS manages, such as AmazonEKSWorkerNodePolicy, are not in our plans.
    external = "allow"
    # The names of these policies are public.
    disclose = "report"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }

  contribution {
    to       = concept.role
    via      = source.role
    on_null  = "indeterminate"
    on_empty = "indeterminate"

    match {
      by       = target.name
      strategy = "exact"
    }
  }
}

rule "kms-key" {
  match {
    type = "aws_kms_key"
  }

  as = concept.encryption-key

  identity {
    attributes = ["arn", "key_id"]
    scope      = "global"
  }

  endpoint {
    attributes = ["arn", "key_id"]
  }
}

rule "kms-alias" {
  match {
    type = "aws_kms_alias"
  }

  contribution {
    to       = concept.encryption-key
    via      = source.target_key_id
    on_null  = "indeterminate"
    on_empty = "indeterminate"

    match {
      by       = [target.arn, target.key_id]
      strategy = "exact"
    }
  }
}

rule "stored-secret" {
  match {
    type = "aws_secretsmanager_secret"
  }

  as = concept.secret

  identity {
    attributes = ["arn", "name"]
  }

  endpoint {
    attributes = ["arn"]
  }

  context {
    as       = context.protection
    to       = concept.encryption-key
    via      = source.kms_key_id
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = [target.arn, target.key_id]
      strategy = "exact"
    }
  }
}

# Most parameters are ordinary settings. Only encrypted parameters are secrets.
rule "secure-parameter" {
  match {
    type  = "aws_ssm_parameter"
    where = source.type == "SecureString"
  }

  as = concept.secret

  identity {
    attributes = ["arn", "name"]
  }

  endpoint {
    attributes = ["arn"]
  }
}

rule "secret-rotation" {
  match {
    type = "aws_secretsmanager_secret_rotation"
  }

  relation "rotated-by" {
    to       = concept.function
    via      = source.rotation_lambda_arn
    on_null  = "absent"
    on_empty = "absent"
    # The security team deploys the rotation functions once per account.
    external = "allow"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }

  contribution {
    to       = rule.stored-secret
    via      = source.secret_id
    on_null  = "indeterminate"
    on_empty = "indeterminate"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }
}
