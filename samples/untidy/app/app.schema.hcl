body {
  attribute "zones" {
    type = list(string)
    max  = 10
  }

  block_header "listener" { open = true }
  block_header "server" {
    deprecated  = true
    replaced_by = "listener"
  }
}
