resource "terraform_data" "database" {}

moved {
  from = terraform_data.db
  to   = terraform_data.databse
}
