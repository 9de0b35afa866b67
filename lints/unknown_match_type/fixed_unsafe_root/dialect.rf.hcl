dialect "cloud" {
  version = "1.0.0"

  provider "hashicorp/aws" {
    version = "= 6.46.0"
  }
}

rule "role" {
  match {
    type = "aws_iam_role"
  }

  as = rf.concept.service-identity
}

rule "caller" {
  match {
    kind = "data"
    type = "aws_caller_identity"
  }

  as = rf.concept.service-identity
}

rule "all" {
  match {
    type = "aws_iam_*"
  }

  as = rf.concept.service-identity
}

rule "user" {
  match {
    kind = "data"
    type = "aws_iam_user"
  }

  as = rf.concept.service-identity
}
