concept "internal-port" {
  description = "An open port of a service that should not be public."
}

rule "internal-port" {
  match {
    type = "aws_vpc_security_group_ingress_rule"
    where = (
      source.to_port == 20 || source.to_port == 21 || source.to_port == 22 ||
      source.to_port == 23 || source.to_port == 25 || source.to_port == 53 ||
      source.to_port == 69 || source.to_port == 88 || source.to_port == 110 ||
      source.to_port == 111 || source.to_port == 135 || source.to_port == 137 ||
      source.to_port == 138 || source.to_port == 139 || source.to_port == 143 ||
      source.to_port == 161 || source.to_port == 389 || source.to_port == 445 ||
      source.to_port == 512 || source.to_port == 513 || source.to_port == 514 ||
      source.to_port == 636 || source.to_port == 873 ||
      source.to_port == 1433 || source.to_port == 1521 ||
      source.to_port == 2049 || source.to_port == 2181 ||
      source.to_port == 2375 || source.to_port == 2376 ||
      source.to_port == 2379 || source.to_port == 2380 ||
      source.to_port == 3306 || source.to_port == 3389 ||
      source.to_port == 4369 || source.to_port == 5432 ||
      source.to_port == 5601 || source.to_port == 5672 ||
      source.to_port == 5900 || source.to_port == 5984 ||
      source.to_port == 5985 || source.to_port == 5986 ||
      source.to_port == 6379 || source.to_port == 6443 ||
      source.to_port == 7001 || source.to_port == 8020 ||
      source.to_port == 8086 || source.to_port == 9042 ||
      source.to_port == 9092 || source.to_port == 9200 ||
      source.to_port == 9300 || source.to_port == 11211 ||
      source.to_port == 27017
    )
  }

  as = concept.internal-port
}
