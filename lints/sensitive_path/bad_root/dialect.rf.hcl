dialect "cloud" {
  version = "1.0.0"

  provider "hashicorp/aws" {
    version = "= 6.46.0"
  }
}

rule "key" {
  match {
    type  = "aws_iam_access_key"
    where = source.secret != ""
  }

  as = rf.concept.service-identity

  identity {
    attributes = ["secret"]
  }
}
