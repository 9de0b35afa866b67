dialect "cloud" {
  version = "1.0.0"

  provider "hashicorp/aws" {
    version = "= 6.46.0"
  }
}

rule "function" {
  match {
    type  = "aws_lambda_function"
    where = source.memory_sise == 128
  }

  as = rf.concept.service-identity

  identity {
    attributes = ["arn[0]"]
  }

  contribution {
    to       = rf.concept.subnet
    via      = source.vpc_config.subnet_ids
    on_null  = "absent"
    on_empty = "absent"
  }
}
