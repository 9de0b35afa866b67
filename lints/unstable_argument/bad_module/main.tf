resource "aws_sqs_queue" "jobs" {
  name = "jobs-${uuid()}"
  tags = { Created = formatdate("YYYY", timestamp()) }

  lifecycle {
    ignore_changes = [name_prefix]
  }
}

resource "aws_instance" "web" {
  ami           = "ami-12345678"
  instance_type = "t3.micro"


  root_block_device {
    tags = { Created = timestamp() }
  }
}
