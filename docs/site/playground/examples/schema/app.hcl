name="shop"

listener "https" {
  port = 84430
}

listener "http" {
  prot = 80
}

cache {}
