resource "aws_sqs_queue" "jobs" {
  tags = { Created = timestamp(), Note = "timestamp()" }

  lifecycle {
    ignore_changes = [tags["Created"]]
  }
}

resource "aws_sqs_queue" "mail" {
  name = "mail-${uuid()}"

  lifecycle {
    ignore_changes = all
  }
}

resource "aws_api_gateway_deployment" "api" {
  rest_api_id = "api"
    triggers    = { always = timestamp() }
    variables   = { ForceRefresh = timestamp() }
  description = coalesce(aws_sqs_queue.mail.name, uuid())



  provisioner "local-exec" {
    command = "echo ${timestamp()}"
  }
}

resource "terraform_data" "always" {
  input = uuid()
}

resource "aws_ssm_parameter" "token" {
  name             = "token"
  type             = "SecureString"
  value_wo         = uuid()
  value_wo_version = 1
}

# The name of the argument shows that the change is intended.
resource "aws_ecs_service" "web" {
  name                 = "web"
  force_new_deployment = timestamp() != ""
}
