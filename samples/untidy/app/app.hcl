# rf-lint: schema(app.schema.hcl)
zones = ["a", "b", "c", "d", "e", "f", "g", "h", "i"]

server {
  port = true ? 443 : 80
}
