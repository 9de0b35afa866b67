resource "terraform_data" "db" {
  lifecycle {
    create_before_destroy = terraform.workspace == "prod"
  }
}
