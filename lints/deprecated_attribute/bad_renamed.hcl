__schema = "timeouts.schema.hcl"

idle = "75s"
