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
