body {
  attribute "tier" {
    default = "basic"
    enum    = ["free", "paid"]
  }

  attribute "port" {
    type    = number
    default = "0"
    min     = 1
  }

  attribute "replicas" {
    default = 2

    validation {
      condition     = self % 2 == 1
      error_message = "a quorum needs an odd number"
    }
  }

  attribute "zone" {
    enum    = ["north", "south"]
    pattern = "^eu-"
  }

  attribute "token" {
    required       = true
    conflicts_with = ["password"]
  }

  attribute "password" {
    required       = true
    exactly_one_of = ["token"]
  }

  attribute "key" {
    conflicts_with = ["zone"]
    required_with  = ["zone"]
  }

  block_header "node" {
    id = "node"

    body {
      block_header "child" {
        ref      = block_header.node
        required = true
      }
    }
  }

  block_header "side" {
    min_items     = 3
    unique_labels = true

    label "name" {
      enum = ["left", "right"]
    }
  }
}
