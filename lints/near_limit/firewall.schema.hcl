__schema = "https://hcl-schema.example/draft/2026-09/schema"

body {
  attribute "ports" {
    type = list(number)
    max  = 10
  }
}
