module "network" {
  source = "git::https://example.com/network.git?ref=v1.2.0&depth=1"
}

# A shallow clone cannot check out a commit.
module "server" {
  source = "git::https://example.com/server.git?ref=51d462976d84fdea54b47d80dcabbf680badcdb8"
}
