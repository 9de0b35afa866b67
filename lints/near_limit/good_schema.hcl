__schema = "firewall.schema.hcl"

ports = [22, 80, 443]
