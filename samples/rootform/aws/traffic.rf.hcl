# DNS names, certificates, content delivery and load balancers.

rule "application-load-balancer" {
  match {
    type  = "aws_lb"
    where = source.load_balancer_type == "application"
  }

  as = concept.load-balancer

  identity {
    attributes = ["arn", "dns_name"]
    scope      = "global"
  }

  endpoint {
    attributes = ["arn", "dns_name"]
  }

  context {
    as       = rf.context.network
    to       = rf.concept.subnet
    via      = source.subnets
    on_null  = "indeterminate"
    on_empty = "indeterminate"

    match {
      by       = target.id
      strategy = "exact"
    }
  }

  context {
    as       = context.admission
    to       = concept.firewall
    via      = source.security_groups
    on_null  = "indeterminate"
    on_empty = "absent"

    match {
      by       = target.id
      strategy = "exact"
    }
  }

  relation {
    as       = relation.logs-to
    to       = rf.concept.object-storage-container
    via      = source.access_logs[0].bucket
    on_null  = "absent"
    on_empty = "absent"
    # Access logs are stored in the archive account.
    external = "allow"

    match {
      by       = target.bucket
      strategy = "exact"
    }
  }
}

# Most of our network load balancers have no security groups, so this rule has no `admission`
# context.
rule "network-load-balancer" {
  match {
    type  = "aws_lb"
    where = source.load_balancer_type == "network"
  }

  as = concept.load-balancer

  identity {
    attributes = ["arn", "dns_name"]
    scope      = "global"
  }

  endpoint {
    attributes = ["arn", "dns_name"]
  }

  context {
    as       = rf.context.network
    to       = rf.concept.subnet
    via      = source.subnets
    on_null  = "indeterminate"
    on_empty = "indeterminate"

    match {
      by       = target.id
      strategy = "exact"
    }
  }
}

rule "target-group" {
  match {
    type = "aws_lb_target_group"
  }

  as = concept.target-pool

  identity {
    attributes = ["arn"]
    scope      = "global"
  }

  endpoint {
    attributes = ["arn"]
  }

  # Target groups for Lambda functions have no network.
  context {
    as       = rf.context.network
    to       = rf.concept.virtual-network
    via      = source.vpc_id
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.id
      strategy = "exact"
    }
  }
}

rule "tls-listener" {
  match {
    type  = "aws_lb_listener"
    where = source.protocol == "HTTPS" || source.protocol == "TLS"
  }

  relation {
    as       = relation.routes-to
    to       = concept.target-pool
    via      = source.default_action[0].target_group_arn
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }

  relation {
    as       = relation.serves-with
    to       = concept.certificate
    via      = source.certificate_arn
    on_null  = "indeterminate"
    on_empty = "indeterminate"
    # Wildcard certificates are defined in the configuration of the edge team.
    external = "allow"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }

  contribution {
    to       = concept.load-balancer
    via      = source.load_balancer_arn
    on_null  = "indeterminate"
    on_empty = "indeterminate"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }
}

rule "plaintext-listener" {
  match {
    type  = "aws_lb_listener"
    where = source.protocol == "HTTP" || source.protocol == "TCP" || source.protocol == "UDP"
  }

  relation {
    as       = relation.routes-to
    to       = concept.target-pool
    via      = source.default_action[0].target_group_arn
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }

  contribution {
    to       = concept.load-balancer
    via      = source.load_balancer_arn
    on_null  = "indeterminate"
    on_empty = "indeterminate"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }
}

rule "hosted-zone" {
  match {
    type = "aws_route53_zone"
  }

  as = concept.dns-zone

  identity {
    attributes = ["zone_id", "name"]
    scope      = "global"
  }

  endpoint {
    attributes = ["name", "zone_id"]
  }

  # Only private zones belong to a network.
  context {
    as       = rf.context.network
    to       = rf.concept.virtual-network
    via      = source.vpc[0].vpc_id
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.id
      strategy = "exact"
    }
  }
}

rule "alias-record" {
  match {
    type  = "aws_route53_record"
    where = source.type == "A" || source.type == "AAAA"
  }

  relation {
    as       = relation.routes-to
    to       = concept.load-balancer
    via      = source.alias[0].name
    on_null  = "absent"
    on_empty = "absent"

    # Names that were entered in the Route 53 console start with this label.
    prefix = "dualstack."

    match {
      by       = target.dns_name
      strategy = "exact"
    }
  }

  contribution {
    to       = concept.dns-zone
    via      = source.zone_id
    on_null  = "indeterminate"
    on_empty = "indeterminate"
    # The parent zones are in the account of the domain registrar.
    external = "allow"

    match {
      by       = target.zone_id
      strategy = "exact"
    }
  }
}

rule "certificate" {
  match {
    type = "aws_acm_certificate"
  }

  as = concept.certificate

  identity {
    attributes = ["arn"]
    scope      = "global"
  }

  endpoint {
    attributes = ["arn"]
  }

  # The zone example.com contains shop.example.com unless that name has its own zone.
  relation "validated-in" {
    to       = concept.dns-zone
    via      = source.domain_name
    on_null  = "indeterminate"
    on_empty = "indeterminate"
    # Certificates can be validated manually in zones that we do not manage.
    external = "allow"
    # Domain names of certificates are public.
    disclose = "record"

    match {
      by       = target.name
      strategy = "dot-ancestor"
    }
  }
}

rule "cloudfront-distribution" {
  match {
    type  = "aws_cloudfront_distribution"
    where = source.enabled == true
  }

  as = concept.content-distribution

  identity {
    attributes = ["arn", "domain_name"]
    scope      = "global"
  }

  endpoint {
    attributes = ["arn", "domain_name"]
  }

  relation {
    as       = relation.routes-to
    to       = concept.load-balancer
    via      = source.origin[0].domain_name
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.dns_name
      strategy = "exact"
    }
  }

  relation {
    as       = relation.serves-with
    to       = concept.certificate
    via      = source.viewer_certificate[0].acm_certificate_arn
    on_null  = "absent"
    on_empty = "absent"

    match {
      by       = target.arn
      strategy = "exact"
    }
  }
}
