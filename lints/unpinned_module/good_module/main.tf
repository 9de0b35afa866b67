module "network" {
  source  = "example/network/aws"
  version = "~> 5.0"
}

module "server" {
  source = "git::https://example.com/server.git?ref=v1.2.0&depth=1"
}

module "archive" {
  source = "https://example.com/archive.zip"
}

# The override file sets the version.
module "database" {
  source = "example/database/aws"
}
