data "aws_region" "current" {}

resource "aws_eip" "gateway" {
  vpc = true
}

resource "aws_instance" "worker" {
  ami            = "ami-0a1b2c3d4e5f67890"
  instance_type  = "m6i.xlarge"
  cpu_core_count = 2
}

output "region" {
  value = data.aws_region.current.name
}
