# rf-lint: schema(app.schema.hcl)
server {
  port = true ? 443 : 80
}
