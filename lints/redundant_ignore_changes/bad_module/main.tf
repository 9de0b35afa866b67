resource "aws_launch_template" "web" {
  lifecycle {
    ignore_changes = [image_id, latest_version]
  }
}
