body {
  attribute "name" {
    type     = string
    required = true
  }

  block_header "listener" {
    label_names = ["protocol"]

    body {
      attribute "port" {
        type = number
        max  = 65535
      }
    }
  }

  block_header "cache" {
    deprecated = "the gateway caches responses"
  }
}
