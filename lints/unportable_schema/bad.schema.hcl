body {
  attribute "limits" {
    type          = object({ "cpu" = number })
    deprecated    = false
    required_with = ["route"]
  }

  attribute "name" {
    type    = (string)
    pattern = "^(a{100}){11}$"

    validation {
      condition     = length(self) > 2
      error_message = "too short"
    }
  }

  block_header "route" {
    id          = "route"
    label_names = ["method", "path"]

    label "path" {
      pattern = "^\\p{Alphabetic}+$"
    }
    label "method" {}
  }

  one_of {
    variant "only" {
      description = "The only one."
    }
  }
}
