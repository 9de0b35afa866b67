__schema = "edge.schema.hcl"

frontend "https" {
  port = 443
}
