__schema = "firewall.schema.hcl"

ports = [22, 80, 443, 3000, 5432, 6379, 8080, 8443, 9090]
