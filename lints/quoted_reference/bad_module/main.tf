resource "terraform_data" "db" {}

resource "terraform_data" "app" {
  depends_on = ["terraform_data.db"]
}
