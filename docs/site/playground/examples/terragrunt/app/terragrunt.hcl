terraform {
  source = "../modules/service"
}

locals {
  environment = "staging"
}

inputs = {
  name = "shop-${local.enviroment}"
  replica = 2
}
