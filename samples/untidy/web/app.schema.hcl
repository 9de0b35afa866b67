body {
  block_header "listener" { open = true }
  block_header "server" {
    deprecated  = true
    replaced_by = "listener"
  }
}
