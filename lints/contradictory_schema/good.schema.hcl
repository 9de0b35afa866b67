body {
  attribute "size" {
    type    = number
    default = "2"
    enum    = [1, 2]
  }

  attribute "zone" {
    default = null
    enum    = ["north", "eu-west"]
    pattern = "^eu-"
  }

  attribute "token" {
    conflicts_with = ["zone"]
  }

  block_header "node" {
    id       = "node"
    required = true

    body {
      block_header "child" {
        ref = block_header.node
      }
    }
  }
}
