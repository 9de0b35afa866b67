resource "terraform_data" "database" {}

moved {
  from = terraform_data.db
  to   = terraform_data.database
}

module "mail" {
  source = "./mail"
}

# The name once had a typo, and the next block moves the object on.
moved {
  from = terraform_data.server
  to   = module.mail.terraform_data.sevrer
}

moved {
  from = module.mail.terraform_data.sevrer
  to   = module.mail.terraform_data.server
}
