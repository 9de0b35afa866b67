resource "aws_launch_template" "web" {
  lifecycle {
    ignore_changes = [default_version, tags["Owner"], tags_all]
  }
}
