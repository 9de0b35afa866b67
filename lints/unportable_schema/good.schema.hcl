__schema = "https://example.com/draft/2026-09/.schema.hcl"
__id     = "local://service"

body {
  attribute "limits" {
    type = object({ cpu = optional(number), zones = list(string) })
  }

  attribute "name" {
    pattern = "^(?P<name>\\p{Greek}{1,10}){1,100}$"

    validation {
      condition     = (self != "root") && self != ""
      error_message = "reserved"
    }
  }

  block_header "route" {
    id = route

    body {}
  }

  block_header "fallback" {
    ref = "block_header.route"
  }
}
