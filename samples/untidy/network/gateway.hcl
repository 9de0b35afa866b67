# rf-lint: schema(../../schemas/gateway.schema.hcl)
legacy_listener "https" {
  port = true ? 443 : 8443 # public
}
