dialect "cloud" {
  version = "1.0.0"

  provider "hashicorp/aws" {
    version = "= 6.46.0"
  }
}

rule "key" {
  match {
    type = "aws_iam_access_key"
  }

  as = rf.concept.service-identity

  identity {
    attributes = ["id"]
  }

  contribution {
    to       = rf.concept.subnet
    via      = source.secret
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.id
      strategy = "exact"
    }
  }
}
