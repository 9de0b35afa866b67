dialect "cloud" {
  version = "1.0.0"

  provider "hashicorp/aws" {
    version = "= 6.46.0"
  }
}

rule "function" {
  match {
    type  = "aws_lambda_function"
    where = source.memory_size == 128
  }

  as = rf.concept.service-identity

  identity {
    attributes = ["arn"]
  }

  contribution {
    to       = rf.concept.subnet
    via      = source.vpc_config[0].subnet_ids
    on_null  = "absent"
    on_empty = "absent"
  }
}
