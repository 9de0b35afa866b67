release "4.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/aws/latest/docs/guides/version-4-upgrade"

  # New buckets refuse all ACLs.
  migration "bucket-acl" {
    blocks = ["resource.aws_s3_bucket"]
    from   = "acl"
    only   = ["private"]
    to     = null

    resource {
      type = "aws_s3_bucket_acl"
      link = "bucket"
    }
  }

  # Replication can only be set up after versioning, also on the side of its destination.
  migration "bucket-versioning" {
    blocks = ["resource.aws_s3_bucket"]
    from   = "versioning"
    to     = "versioning_configuration"

    # `false` means disabled or suspended, depending on the history of the bucket.
    item "enabled" {
      only     = [true]
      to       = "status"
      value    = "Enabled"
      required = true
    }

    item "mfa_delete" {
      only  = [false]
      value = "Disabled"
    }

    resource {
      type       = "aws_s3_bucket_versioning"
      link       = "bucket"
      not_beside = ["replication_configuration"]
      not_with   = ["aws_s3_bucket_replication_configuration"]
      needed_by = [
        "aws_codepipeline",
        "aws_mwaa_environment",
        "aws_s3_bucket_object",
        "aws_s3_bucket_object_lock_configuration", "aws_s3_bucket_replication_configuration",
        "aws_s3_object", "aws_s3_object_copy", "replication_configuration",
      ]
    }
  }

  migration "bucket-website" {
    blocks  = ["resource.aws_s3_bucket"]
    from    = "website"
    to      = ""
    derived = ["website_endpoint", "website_domain"]

    variant {
      item "index_document" {
        to       = "index_document.suffix"
        needs    = "not-empty"
        required = true
      }
      item "error_document" {
        to    = "error_document.key"
        needs = "not-empty"
      }
      item "routing_rules" {
        needs = "document"
      }
    }

    variant {
      item "redirect_all_requests_to" {
        to           = "redirect_all_requests_to.host_name"
        strip_prefix = "https://"
        adds         = ["redirect_all_requests_to.protocol = \"https\""]
        required     = true
      }
    }

    variant {
      item "redirect_all_requests_to" {
        to           = "redirect_all_requests_to.host_name"
        strip_prefix = "http://"
        adds         = ["redirect_all_requests_to.protocol = \"http\""]
        required     = true
      }
    }

    variant {
      where = !strcontains(self.redirect_all_requests_to, ":")
      item "redirect_all_requests_to" {
        to       = "redirect_all_requests_to.host_name"
        needs    = "not-empty"
        required = true
      }
    }

    resource {
      type = "aws_s3_bucket_website_configuration"
      link = "bucket"
    }
  }

  migration "bucket-encryption" {
    blocks = ["resource.aws_s3_bucket"]
    from   = "server_side_encryption_configuration"
    to     = ""

    item "rule" {
      keep     = ["bucket_key_enabled"]
      required = true
      item "apply_server_side_encryption_by_default" {
        keep     = ["sse_algorithm", "kms_master_key_id"]
        required = true
      }
    }

    resource {
      type      = "aws_s3_bucket_server_side_encryption_configuration"
      link      = "bucket"
      needed_by = ["aws_s3_bucket_object", "aws_s3_object", "aws_s3_object_copy"]
    }
  }

  migration "bucket-logging" {
    blocks   = ["resource.aws_s3_bucket"]
    from     = "logging"
    to       = ""
    keep     = ["target_bucket"]
    defaults = ["target_prefix = \"\""]

    item "target_prefix" {
      needs = "not-null"
    }

    resource {
      type = "aws_s3_bucket_logging"
      link = "bucket"
    }
  }

  migration "bucket-cors" {
    blocks = ["resource.aws_s3_bucket"]
    from   = "cors_rule"
    keep   = ["allowed_headers", "allowed_methods", "allowed_origins", "expose_headers", "max_age_seconds"]

    resource {
      type = "aws_s3_bucket_cors_configuration"
      link = "bucket"
    }
  }

  migration "bucket-lifecycle" {
    blocks   = ["resource.aws_s3_bucket"]
    from     = "lifecycle_rule"
    to       = "rule"
    defaults = ["filter {}"]
    needs_any = [
      "abort_incomplete_multipart_upload_days", "expiration", "transition",
      "noncurrent_version_expiration", "noncurrent_version_transition",
    ]

    # Without it, the provider has made one up.
    item "id" {
      needs    = "not-empty"
      required = true
    }

    item "enabled" {
      to       = "status"
      value    = old ? "Enabled" : "Disabled"
      required = true
    }

    item "abort_incomplete_multipart_upload_days" {
      to    = "abort_incomplete_multipart_upload.days_after_initiation"
      needs = "not-empty"
    }

    # Of several arguments, the old block only uses one.
    item "expiration" {
      variant {
        item "days" {
          needs    = "not-empty"
          required = true
        }
        item "expired_object_delete_marker" {
          only = [false]
          to   = null
        }
      }
      variant {
        where = length(self.date) == length("2030-01-31")
        item "date" {
          value    = "${old}T00:00:00Z"
          required = true
        }
        item "days" {
          only = [0]
          to   = null
        }
        item "expired_object_delete_marker" {
          only = [false]
          to   = null
        }
      }
      variant {
        item "expired_object_delete_marker" {
          needs    = "not-null"
          required = true
        }
        item "days" {
          only = [0]
          to   = null
        }
      }
    }

    item "transition" {
      keep = ["storage_class"]
      variant {
        item "days" {
          needs    = "not-null"
          required = true
        }
      }
      variant {
        where = length(self.date) == length("2030-01-31")
        item "date" {
          value    = "${old}T00:00:00Z"
          required = true
        }
      }
    }

    item "noncurrent_version_expiration" {
      item "days" {
        to       = "noncurrent_days"
        needs    = "not-empty"
        required = true
      }
    }

    item "noncurrent_version_transition" {
      keep = ["storage_class"]
      item "days" {
        to       = "noncurrent_days"
        needs    = "not-null"
        required = true
      }
    }

    variant {
      item "prefix" {
        to = "filter.prefix"
      }
    }

    # `and` needs at least two conditions.
    variant {
      where = length(self.tags) >= 2
      item "prefix" {
        to = "filter.and.prefix"
      }
      item "tags" {
        to = "filter.and.tags"
      }
    }

    variant {
      where = length(self.tags) >= 1
      item "prefix" {
        to       = "filter.and.prefix"
        needs    = "not-empty"
        required = true
      }
      item "tags" {
        to = "filter.and.tags"
      }
    }

    resource {
      type = "aws_s3_bucket_lifecycle_configuration"
      link = "bucket"
    }
  }

  # Services such as CloudTrail test whether they may write to a bucket.
  migration "bucket-policy" {
    blocks = ["resource.aws_s3_bucket"]
    from   = "policy"
    needs  = "document"

    resource {
      type      = "aws_s3_bucket_policy"
      link      = "bucket"
      needed_by = ["*"]
    }
  }

  migration "bucket-acceleration" {
    blocks = ["resource.aws_s3_bucket"]
    from   = "acceleration_status"
    to     = "status"
    needs  = "not-empty"

    resource {
      type = "aws_s3_bucket_accelerate_configuration"
      link = "bucket"
    }
  }

  migration "bucket-payer" {
    blocks = ["resource.aws_s3_bucket"]
    from   = "request_payer"
    to     = "payer"
    needs  = "not-empty"

    resource {
      type = "aws_s3_bucket_request_payment_configuration"
      link = "bucket"
    }
  }
}

release "4.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/aws/latest/docs/guides/version-5-upgrade"

  migration "path-style" {
    blocks = ["provider.aws"]
    from   = "s3_force_path_style"
    to     = "s3_use_path_style"
  }

  migration "credentials-file" {
    blocks = ["provider.aws"]
    from   = "shared_credentials_file"
    to     = "shared_credentials_files"
    value  = [old]
    needs  = "not-empty"
  }

  migration "role-duration" {
    blocks = ["provider.aws.assume_role"]
    from   = "duration_seconds"
    to     = "duration"
    value  = "${old}s"
    needs  = "not-empty"
  }

  migration "database-name" {
    blocks = ["resource.aws_db_instance"]
    from   = "name"
    to     = "db_name"
  }

  migration "cache-description" {
    blocks = ["resource.aws_elasticache_replication_group", "data.aws_elasticache_replication_group"]
    from   = "replication_group_description"
    to     = "description"
  }

  migration "cache-clusters" {
    blocks = ["resource.aws_elasticache_replication_group", "data.aws_elasticache_replication_group"]
    from   = "number_cache_clusters"
    to     = "num_cache_clusters"
  }

  migration "capacity-providers" {
    blocks = ["resource.aws_ecs_cluster"]
    from   = "capacity_providers"
    resource {
      type      = "aws_ecs_cluster_capacity_providers"
      link      = "cluster_name"
      link_to   = "name"
      needed_by = ["aws_ecs_service", "aws_ecs_task_execution", "aws_ecs_task_set"]
    }
  }

  migration "capacity-strategy" {
    blocks = ["resource.aws_ecs_cluster"]
    from   = "default_capacity_provider_strategy"
    resource {
      type      = "aws_ecs_cluster_capacity_providers"
      link      = "cluster_name"
      link_to   = "name"
      needed_by = ["aws_ecs_service", "aws_ecs_task_execution", "aws_ecs_task_set"]
    }
  }

  migration "hours-arn" {
    blocks = ["resource.aws_connect_hours_of_operation", "data.aws_connect_hours_of_operation"]
    from   = "hours_of_operation_arn"
    to     = "arn"
  }

  migration "object-data" {
    blocks = ["data.aws_s3_bucket_object"]
    to     = "aws_s3_object"
  }

  migration "objects-data" {
    blocks = ["data.aws_s3_bucket_objects"]
    to     = "aws_s3_objects"
  }

  migration "object" {
    blocks  = ["resource.aws_s3_bucket_object"]
    to      = "aws_s3_object"
    by_hand = "remove the object from the state and import it: a plain rename can delete it"
  }

  migration "subnet-ids" {
    blocks  = ["data.aws_subnet_ids"]
    to      = "aws_subnets"
    derived = ["id"]
    help    = "replace `vpc_id` with a `filter` named `vpc-id`; `ids` is now a list, so `for_each` needs `toset`"

    example = "vpc_id = \"example\""

    item "vpc_id" {
      to      = "filter"
      content = ["name = \"vpc-id\"", "values = [old]"]
    }
  }
}

release "4.67.0" {
  source = "https://github.com/hashicorp/terraform-provider-aws/blob/v4.67.0/CHANGELOG.md"

  # This release skips empty documents.
  migration "source-policy" {
    blocks = ["data.aws_iam_policy_document"]
    from   = "source_json"
    to     = "source_policy_documents"
    value  = [old]
  }

  migration "override-policy" {
    blocks = ["data.aws_iam_policy_document"]
    from   = "override_json"
    to     = "override_policy_documents"
    value  = [old]
  }

  migration "cache-shards" {
    blocks = ["resource.aws_elasticache_replication_group"]
    from   = "cluster_mode"
    to     = ""
    keep   = ["num_node_groups", "replicas_per_node_group"]
    help   = "set `num_node_groups` and `replicas_per_node_group` in the resource itself"
  }

  migration "cpu-cores" {
    blocks = ["resource.aws_instance"]
    from   = "cpu_core_count"
    to     = "cpu_options.core_count"
  }

  migration "cpu-threads" {
    blocks = ["resource.aws_instance"]
    from   = "cpu_threads_per_core"
    to     = "cpu_options.threads_per_core"
  }

  migration "broker-volume" {
    blocks = ["resource.aws_msk_cluster.*.broker_node_group_info"]
    from   = "ebs_volume_size"
    to     = "storage_info.ebs_storage_info.volume_size"
  }

  migration "object-lock" {
    blocks = ["resource.aws_s3_bucket"]
    from   = "object_lock_configuration"
    to     = ""
    item "object_lock_enabled" {
      only     = ["Enabled"]
      value    = true
      required = true
    }
  }

  migration "group-filter" {
    blocks = ["data.aws_identitystore_group"]
    from   = "filter"
    to     = "alternate_identifier.unique_attribute"
    where  = self.group_id == null && length(self.filter) == 1
  }

  migration "user-filter" {
    blocks = ["data.aws_identitystore_user"]
    from   = "filter"
    to     = "alternate_identifier.unique_attribute"
    where  = self.user_id == null && length(self.filter) == 1
  }

  migration "base-policy-region" {
    blocks = ["resource.aws_networkmanager_core_network"]
    from   = "base_policy_region"
    to     = "base_policy_regions"
    value  = [old]
    needs  = "not-empty"
  }

  migration "statmux" {
    blocks = ["resource.aws_medialive_multiplex_program.*.multiplex_program_settings.video_settings"]
    from   = "statemux_settings"
    to     = "statmux_settings"
  }
}

release "5.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/aws/latest/docs/guides/version-5-upgrade"

  migration "eip-domain" {
    blocks = ["resource.aws_eip"]
    from   = "vpc"
    to     = "domain"
    only   = [true]
    value  = "vpc"
  }

  migration "addon-conflicts" {
    blocks = ["resource.aws_eks_addon"]
    from   = "resolve_conflicts"
    to     = ["resolve_conflicts_on_create", "resolve_conflicts_on_update"]
    only   = ["NONE", "OVERWRITE"]
    help   = "only `resolve_conflicts_on_update` accepts `\"PRESERVE\"`"
  }

  migration "addon-preserve" {
    blocks = ["resource.aws_eks_addon"]
    from   = "resolve_conflicts"
    to     = "resolve_conflicts_on_update"
    only   = ["PRESERVE"]
  }

  # Version 4 detaches the target group first. Version 5 only attaches it again.
  migration "target-group" {
    blocks = ["resource.aws_autoscaling_attachment"]
    from   = "alb_target_group_arn"
    to     = "lb_target_group_arn"
  }

  # In version 4, removing the old argument replaces the group.
  migration "cache-zones" {
    blocks = ["resource.aws_elasticache_replication_group"]
    from   = "availability_zones"
    to     = "preferred_cache_cluster_azs"
  }

  migration "route-instance" {
    blocks = ["resource.aws_route", "resource.aws_route_table.*.route"]
    from   = "instance_id"
    to     = "network_interface_id"
    reference {
      types = ["aws_instance"]
      from  = "id"
      to    = "primary_network_interface_id"
    }
  }

  migration "guardduty-members" {
    blocks = ["resource.aws_guardduty_organization_configuration"]
    from   = "auto_enable"
    to     = "auto_enable_organization_members"
    value  = old ? "NEW" : "NONE"
  }

  migration "excluded-rule" {
    blocks = [
      "resource.aws_wafv2_web_acl.*.rule.statement.managed_rule_group_statement",
      "resource.aws_wafv2_web_acl.*.rule.statement.rule_group_reference_statement",
    ]
    from = "excluded_rule"
    to   = "rule_action_override"
    item "name" { adds = ["action_to_use.count {}"] }
  }

  migration "buffer-size" {
    blocks = [
      "resource.aws_kinesis_firehose_delivery_stream.*.extended_s3_configuration",
      "resource.aws_kinesis_firehose_delivery_stream.*.extended_s3_configuration.s3_backup_configuration",
      "resource.aws_kinesis_firehose_delivery_stream.*.redshift_configuration.s3_backup_configuration",
    ]
    from = "buffer_size"
    to   = "buffering_size"
  }

  migration "buffer-interval" {
    blocks = [
      "resource.aws_kinesis_firehose_delivery_stream.*.extended_s3_configuration",
      "resource.aws_kinesis_firehose_delivery_stream.*.extended_s3_configuration.s3_backup_configuration",
      "resource.aws_kinesis_firehose_delivery_stream.*.redshift_configuration.s3_backup_configuration",
    ]
    from = "buffer_interval"
    to   = "buffering_interval"
  }

  migration "firehose-elasticsearch" {
    blocks = ["resource.aws_kinesis_firehose_delivery_stream"]
    from   = "s3_configuration"
    to     = "elasticsearch_configuration.s3_configuration"
    where  = self.destination == "elasticsearch"
    keep = [
      "bucket_arn", "cloudwatch_logging_options", "compression_format", "error_output_prefix", "kms_key_arn", "prefix",
      "role_arn",
    ]

    resource_example = "destination = \"elasticsearch\"\nelasticsearch_configuration {}"

    item "buffer_size" { to = "buffering_size" }
    item "buffer_interval" { to = "buffering_interval" }
  }

  migration "firehose-http-endpoint" {
    blocks = ["resource.aws_kinesis_firehose_delivery_stream"]
    from   = "s3_configuration"
    to     = "http_endpoint_configuration.s3_configuration"
    where  = self.destination == "http_endpoint"
    keep = [
      "bucket_arn", "cloudwatch_logging_options", "compression_format", "error_output_prefix", "kms_key_arn", "prefix",
      "role_arn",
    ]

    resource_example = "destination = \"http_endpoint\"\nhttp_endpoint_configuration {}"

    item "buffer_size" { to = "buffering_size" }
    item "buffer_interval" { to = "buffering_interval" }
  }

  migration "firehose-opensearch" {
    blocks = ["resource.aws_kinesis_firehose_delivery_stream"]
    from   = "s3_configuration"
    to     = "opensearch_configuration.s3_configuration"
    where  = self.destination == "opensearch"
    keep = [
      "bucket_arn", "cloudwatch_logging_options", "compression_format", "error_output_prefix", "kms_key_arn", "prefix",
      "role_arn",
    ]

    resource_example = "destination = \"opensearch\"\nopensearch_configuration {}"

    item "buffer_size" { to = "buffering_size" }
    item "buffer_interval" { to = "buffering_interval" }
  }

  migration "firehose-redshift" {
    blocks = ["resource.aws_kinesis_firehose_delivery_stream"]
    from   = "s3_configuration"
    to     = "redshift_configuration.s3_configuration"
    where  = self.destination == "redshift"
    keep = [
      "bucket_arn", "cloudwatch_logging_options", "compression_format", "error_output_prefix", "kms_key_arn", "prefix",
      "role_arn",
    ]

    resource_example = "destination = \"redshift\"\nredshift_configuration {}"

    item "buffer_size" { to = "buffering_size" }
    item "buffer_interval" { to = "buffering_interval" }
  }

  migration "firehose-splunk" {
    blocks = ["resource.aws_kinesis_firehose_delivery_stream"]
    from   = "s3_configuration"
    to     = "splunk_configuration.s3_configuration"
    where  = self.destination == "splunk"
    keep = [
      "bucket_arn", "cloudwatch_logging_options", "compression_format", "error_output_prefix", "kms_key_arn", "prefix",
      "role_arn",
    ]

    resource_example = "destination = \"splunk\"\nsplunk_configuration {}"

    item "buffer_size" { to = "buffering_size" }
    item "buffer_interval" { to = "buffering_interval" }
  }

  migration "firehose-s3" {
    blocks  = ["resource.aws_kinesis_firehose_delivery_stream"]
    from    = "s3_configuration"
    by_hand = "move it into the destination's block; replace the destination `s3` with `extended_s3`"
  }

  migration "ec2-platforms" {
    blocks = ["provider.aws"]
    from   = "skip_get_ec2_platforms"
    to     = null
  }

  migration "classic-vpc" {
    blocks = ["resource.aws_vpc", "resource.aws_default_vpc"]
    from   = ["enable_classiclink", "enable_classiclink_dns_support"]
    to     = null
  }

  migration "classic-peering" {
    blocks = ["resource.aws_vpc_peering_connection*.*.accepter", "resource.aws_vpc_peering_connection*.*.requester"]
    from   = ["allow_classic_link_to_remote_vpc", "allow_vpc_to_remote_classic_link"]
    to     = null
  }

  migration "classic-launch" {
    blocks = ["resource.aws_launch_configuration"]
    from   = ["vpc_classic_link_id", "vpc_classic_link_security_groups"]
    to     = null
  }

  migration "database-id" {
    blocks = [
      "resource.aws_db_instance_role_association", "resource.aws_db_proxy_target", "resource.aws_db_snapshot",
      "data.aws_db_instance", "data.aws_db_snapshot",
    ]
    from = "db_instance_identifier"
    reference {
      types = ["aws_db_instance"]
      from  = "id"
      to    = "identifier"

      were_equal = true
    }
  }

  migration "replica-source-id" {
    blocks = ["resource.aws_db_instance"]
    from   = "replicate_source_db"
    reference {
      types = ["aws_db_instance"]
      from  = "id"
      to    = "identifier"
    }
  }

  migration "restore-source-id" {
    blocks = ["resource.aws_db_instance.*.restore_to_point_in_time"]
    from   = "source_db_instance_identifier"
    reference {
      types = ["aws_db_instance"]
      from  = "id"
      to    = "identifier"
    }
  }

  migration "event-source-id" {
    blocks = ["resource.aws_db_event_subscription"]
    from   = "source_ids"
    reference {
      types = ["aws_db_instance"]
      from  = "id"
      to    = "identifier"
    }
  }

  migration "alarm-database-id" {
    blocks = ["resource.aws_cloudwatch_metric_alarm", "resource.aws_cloudwatch_metric_alarm.*.metric_query.metric"]
    from   = "dimensions"
    where  = contains(keys(self.dimensions), "DBInstanceIdentifier") && length(self.dimensions) == 1

    example = "dimensions = { DBInstanceIdentifier = aws_db_instance.other.id }"

    reference {
      types = ["aws_db_instance"]
      from  = "id"
      to    = "identifier"
    }
  }

  migration "task-tags" {
    blocks  = ["resource.aws_cloudwatch_event_target.*.ecs_target"]
    from    = "propagate_tags"
    default = "TASK_DEFINITION"
    help    = "without it, tasks no longer get the tags of their definition"
  }

  migration "cluster-engine" {
    blocks  = ["resource.aws_rds_cluster", "resource.aws_rds_cluster_instance"]
    from    = "engine"
    default = "aurora"
    by_hand = true
    help    = "set the engine that the cluster has now: `aurora` is retired, and another engine replaces it"
  }

  migration "database-groups" {
    blocks  = ["resource.aws_db_instance"]
    from    = "security_group_names"
    to      = "vpc_security_group_ids"
    by_hand = true
  }

  migration "cache-groups" {
    blocks  = ["resource.aws_elasticache_cluster"]
    from    = "security_group_names"
    to      = "security_group_ids"
    by_hand = true
  }

  migration "redshift-groups" {
    blocks  = ["resource.aws_redshift_cluster"]
    from    = "cluster_security_groups"
    to      = "vpc_security_group_ids"
    by_hand = true
  }

  migration "autoscaling-tags" {
    blocks  = ["resource.aws_autoscaling_group"]
    from    = "tags"
    to      = "tag"
    content = ["key = each.value.key", "value = each.value.value", "propagate_at_launch = each.value.propagate_at_launch"]

    example          = "tags = [{ key = \"team\", value = \"shop\", propagate_at_launch = true }]"
    resource_example = "launch_configuration = \"example\""
  }

  migration "cost-filters" {
    blocks  = ["resource.aws_budgets_budget"]
    from    = "cost_filters"
    to      = "cost_filter"
    needs   = "not-null"
    content = ["name = each.key", "values = [each.value]"]
  }

  migration "anomaly-threshold" {
    blocks  = ["resource.aws_ce_anomaly_subscription"]
    from    = "threshold"
    to      = "threshold_expression"
    by_hand = "match the dimension `ANOMALY_TOTAL_IMPACT_ABSOLUTE` with `GREATER_THAN_OR_EQUAL`"
  }

  migration "vpn-groups" {
    blocks  = ["resource.aws_ec2_client_vpn_network_association"]
    from    = "security_groups"
    by_hand = "set `security_group_ids` in `aws_ec2_client_vpn_endpoint`"
  }

  migration "secret-rotation" {
    blocks  = ["resource.aws_secretsmanager_secret", "data.aws_secretsmanager_secret"]
    from    = ["rotation_enabled", "rotation_lambda_arn", "rotation_rules"]
    to      = "aws_secretsmanager_secret_rotation"
    by_hand = "import an existing rotation: creating the resource rotates the secret"
  }

  migration "network-policy" {
    blocks  = ["resource.aws_networkmanager_core_network"]
    from    = "policy_document"
    to      = "aws_networkmanager_core_network_policy_attachment"
    by_hand = true
  }

  migration "lightsail-address" {
    blocks  = ["resource.aws_lightsail_instance"]
    from    = "ipv6_address"
    to      = "ipv6_addresses"
    by_hand = true
  }
}

release "5.27.0" {
  source = "https://github.com/hashicorp/terraform-provider-aws/blob/v5.27.0/CHANGELOG.md"

  migration "rule-state" {
    blocks = ["resource.aws_cloudwatch_event_rule"]
    from   = "is_enabled"
    to     = "state"
    value  = old ? "ENABLED" : "DISABLED"
  }
}

release "5.100.0" {
  source = "https://github.com/hashicorp/terraform-provider-aws/blob/v5.100.0/CHANGELOG.md"

  migration "lifecycle-prefix" {
    blocks = ["resource.aws_s3_bucket_lifecycle_configuration.*.rule"]
    from   = "prefix"
    to     = "filter.prefix"
    where  = length(self.filter) == 0
  }

  migration "code-hash" {
    blocks = ["data.aws_lambda_function", "data.aws_lambda_layer_version"]
    from   = "source_code_hash"
    to     = "code_sha256"
  }

  migration "pool-tags" {
    blocks = ["data.aws_cognito_user_pool"]
    from   = "user_pool_tags"
    to     = "tags"
  }

  migration "edge-location" {
    blocks = ["data.aws_networkmanager_core_network_policy_document.*.segment_actions.via.with_edge_override"]
    from   = "use_edge"
    to     = "use_edge_location"
  }

  migration "subscriber-endpoint" {
    blocks = ["resource.aws_securitylake_subscriber_notification"]
    from   = "endpoint_id"
    to     = "subscriber_endpoint"
  }

  migration "processor-arn" {
    blocks = ["resource.aws_rekognition_stream_processor"]
    from   = "stream_processor_arn"
    to     = "arn"
  }

  migration "directory-bucket-id" {
    blocks = ["resource.aws_s3_directory_bucket"]
    from   = "id"
    to     = "bucket"
  }

  migration "inline-policy" {
    blocks  = ["resource.aws_iam_role"]
    from    = "inline_policy"
    to      = "aws_iam_role_policy"
    by_hand = "to keep removing unmanaged inline policies, also add `aws_iam_role_policies_exclusive`"
  }

  migration "managed-policies" {
    blocks  = ["resource.aws_iam_role"]
    from    = "managed_policy_arns"
    to      = "aws_iam_role_policy_attachment"
    by_hand = "to keep detaching unmanaged policies, also add `aws_iam_role_policy_attachments_exclusive`"
  }
}

release "6.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/aws/latest/docs/guides/version-6-upgrade"

  migration "region-name" {
    blocks = ["data.aws_region"]
    from   = "name"
    to     = "region"
  }

  migration "region-id" {
    blocks = ["data.aws_region"]
    from   = "id"
    to     = "region"

    unchecked = "deprecated in 6.47.0"
  }

  migration "stack-region" {
    blocks  = ["resource.aws_cloudformation_stack_set_instance"]
    from    = "region"
    to      = "stack_set_instance_region"
    by_hand = "check that the plan does not replace the instance, which deletes its stack"
  }

  migration "connection-region" {
    blocks = ["resource.aws_dx_hosted_connection"]
    from   = "region"
    to     = "connection_region"
  }

  migration "quota-region" {
    blocks = ["data.aws_servicequotas_templates"]
    from   = "region"
    to     = "aws_region"
  }

  migration "replication-regions" {
    blocks = ["data.aws_ssmincidents_replication_set"]
    from   = "region"
    to     = "regions"
  }

  migration "service-region" {
    blocks = ["data.aws_vpc_endpoint_service"]
    from   = "region"
    to     = "service_region"
  }

  migration "requester-region" {
    blocks = ["data.aws_vpc_peering_connection"]
    from   = "region"
    to     = "requester_region"
  }

  migration "batch-name" {
    blocks = ["resource.aws_batch_compute_environment", "data.aws_batch_compute_environment"]
    from   = "compute_environment_name"
    to     = "name"
  }

  migration "batch-prefix" {
    blocks = ["resource.aws_batch_compute_environment"]
    from   = "compute_environment_name_prefix"
    to     = "name_prefix"
  }

  migration "associated-gateway" {
    blocks = ["resource.aws_dx_gateway_association"]
    from   = "vpn_gateway_id"
    to     = "associated_gateway_id"
  }

  migration "association-target" {
    blocks  = ["resource.aws_ssm_association"]
    from    = "instance_id"
    to      = "targets"
    by_hand = "write a block with the key `InstanceIds`; in version 5, this replaces the association"
  }

  migration "redshift-logging" {
    blocks = ["resource.aws_redshift_cluster"]
    from   = "logging"
    to     = ""
    keep   = ["bucket_name", "log_destination_type", "log_exports", "s3_key_prefix"]
    item "enable" {
      only     = [true]
      to       = null
      required = true
    }
    resource {
      type = "aws_redshift_logging"
      link = "cluster_identifier"
    }
  }

  migration "application-arn" {
    blocks = ["resource.aws_ssoadmin_application"]
    from   = "application_arn"
    to     = "arn"
  }

  migration "id-arn" {
    blocks = [
      "resource.aws_api_gateway_domain_name_access_association", "resource.aws_batch_job_queue",
      "resource.aws_bcmdataexports_export", "resource.aws_codeconnections_connection",
      "resource.aws_codeconnections_host", "resource.aws_rds_integration", "resource.aws_resourceexplorer2_index",
      "resource.aws_resourceexplorer2_view", "resource.aws_securitylake_data_lake",
      "resource.aws_ssoadmin_application",
    ]
    from = "id"
    to   = "arn"
  }

  migration "account-reset" {
    blocks = ["resource.aws_api_gateway_account"]
    from   = "reset_on_delete"
    to     = null
    only   = [true]
    help   = "destroying the resource now always resets the account; use a `removed` block to keep the settings"
  }

  migration "redshift-aqua" {
    blocks = ["resource.aws_redshift_cluster"]
    from   = "aqua_configuration_status"
    to     = null
  }

  # AWS shut down Elastic Graphics and Elastic Inference in 2024.
  migration "launch-accelerators" {
    blocks = ["resource.aws_launch_template"]
    from   = ["elastic_gpu_specifications", "elastic_inference_accelerator"]
    to     = null
  }

  migration "task-accelerator" {
    blocks = ["resource.aws_ecs_task_definition"]
    from   = "inference_accelerator"
    to     = null
  }

  migration "token-strategy" {
    blocks  = ["resource.aws_elasticache_replication_group"]
    from    = "auth_token_update_strategy"
    where   = self.auth_token != null
    default = "ROTATE"
    help    = "a group with `auth_token` now needs an explicit strategy"

    example = "auth_token = \"0123456789abcdef\""
  }

  migration "bot-control" {
    blocks = [
      "resource.aws_wafv2_web_acl.*.rule.statement.*.managed_rule_group_configs.aws_managed_rules_bot_control_*",
    ]
    from    = "enable_machine_learning"
    default = true
    help    = "without it, Bot Control no longer uses machine learning"
  }

  migration "report-prefix" {
    blocks  = ["resource.aws_cur_report_definition"]
    from    = "s3_prefix"
    default = ""
    help    = "the prefix is now required, but can be empty"
  }

  migration "redshift-encryption" {
    blocks  = ["resource.aws_redshift_cluster"]
    from    = "encrypted"
    default = "false"
    by_hand = true
    help    = "without it, the next apply encrypts the cluster"
  }

  migration "redshift-access" {
    blocks  = ["resource.aws_redshift_cluster"]
    from    = "publicly_accessible"
    default = true
    by_hand = true
    help    = "without it, the next apply makes the cluster private"
  }

  migration "deployment-stage" {
    blocks  = ["resource.aws_api_gateway_deployment"]
    from    = ["canary_settings", "stage_description", "stage_name"]
    to      = "aws_api_gateway_stage"
    by_hand = "import the existing stage: creating it again fails"
  }

  migration "deployment-stage-attributes" {
    blocks  = ["resource.aws_api_gateway_deployment"]
    from    = ["execution_arn", "invoke_url"]
    to      = "aws_api_gateway_stage"
    by_hand = "read the same attribute of the stage instead, as in `aws_api_gateway_stage.NAME.invoke_url`"
  }

  # https://github.com/hashicorp/terraform-provider-aws/issues/49618
  migration "authorized-region" {
    blocks  = ["resource.aws_config_aggregate_authorization"]
    from    = "region"
    to      = "authorized_aws_region"
    by_hand = "the rename replaces the authorization"
  }

  migration "number-in-filter" {
    blocks  = ["resource.aws_accessanalyzer_archive_rule.*.filter"]
    from    = "exists"
    rejects = [0, 1]
    value   = tonumber(old) == 1
  }

  migration "number-in-resource" {
    blocks = [
      "resource.aws_alb_target_group",
      "resource.aws_cloudtrail_event_data_store",
      "resource.aws_elasticache_cluster",
      "resource.aws_elasticache_replication_group",
      "resource.aws_launch_template",
      "resource.aws_lb_target_group",
      "resource.aws_spot_fleet_request",
    ]
    from = [
      "at_rest_encryption_enabled",
      "auto_minor_version_upgrade",
      "ebs_optimized",
      "preserve_client_ip",
      "suspend",
      "terminate_instances_on_delete",
    ]
    rejects = [0, 1]
    value   = tonumber(old) == 1
  }

  migration "number-in-volume" {
    blocks = [
      "resource.aws_imagebuilder_container_recipe.*.instance_configuration.block_device_mapping.ebs",
      "resource.aws_imagebuilder_image_recipe.*.block_device_mapping.ebs",
      "resource.aws_launch_template.*.block_device_mappings.ebs",
    ]
    from    = ["delete_on_termination", "encrypted"]
    rejects = [0, 1]
    value   = tonumber(old) == 1
  }

  migration "number-in-interface" {
    blocks = ["resource.aws_launch_template.*.network_interfaces"]
    from = [
      "associate_carrier_ip_address",
      "associate_public_ip_address",
      "delete_on_termination",
      "primary_ipv6",
    ]
    rejects = [0, 1]
    value   = tonumber(old) == 1
  }

  migration "number-in-variation" {
    blocks  = ["resource.aws_evidently_feature.*.variations.value"]
    from    = "bool_value"
    rejects = [0, 1]
    value   = tonumber(old) == 1
  }

  migration "number-in-logs" {
    blocks  = ["resource.aws_mq_broker.*.logs"]
    from    = "audit"
    rejects = [0, 1]
    value   = tonumber(old) == 1
  }

  migration "image-owners" {
    blocks   = ["data.aws_ami"]
    from     = "owners"
    required = true
    by_hand  = "anybody can publish a newer image with a matching name; set `owners`, or add a `filter` for `owner-id`"
    where = (
      self.most_recent == true && self.allow_unsafe_filter != true
      && !anytrue([for filter in self.filter : contains(["image-id", "owner-id"], filter.name)])
    )
  }

  migration "queue-environments" {
    blocks  = ["resource.aws_batch_job_queue"]
    from    = "compute_environments"
    to      = "compute_environment_order"
    value   = tolist(old)
    content = ["order = each.key", "compute_environment = each.value"]
    example = "compute_environments = [\"arn:aws:batch:eu-west-1:123456789012:compute-environment/example\"]"
  }

  migration "spot-cpu" {
    blocks  = ["resource.aws_spot_instance_request"]
    from    = ["cpu_core_count", "cpu_threads_per_core"]
    to      = "cpu_options"
    by_hand = "check that the plan does not replace the request"
  }

  migration "dms-s3" {
    blocks  = ["resource.aws_dms_endpoint"]
    from    = "s3_settings"
    to      = "aws_dms_s3_endpoint"
    by_hand = "remove the endpoint from the state and import it: a plain rename destroys it"
  }

  migration "kibana" {
    blocks  = ["resource.aws_opensearch_domain", "data.aws_opensearch_domain"]
    from    = "kibana_endpoint"
    to      = "dashboard_endpoint"
    by_hand = "the path changes from `/_plugin/kibana/` to `/_dashboards`"
  }

  migration "snapshot-copy" {
    blocks  = ["resource.aws_redshift_cluster"]
    from    = "snapshot_copy"
    to      = "aws_redshift_snapshot_copy"
    by_hand = "import the existing setting"
  }

  migration "redshift-account" {
    blocks  = ["data.aws_redshift_service_account"]
    by_hand = "use the service principal `redshift.amazonaws.com` in policies"
  }

  migration "failure-threshold" {
    blocks  = ["resource.aws_service_discovery_service.*.health_check_custom_config"]
    from    = "failure_threshold"
    by_hand = "removing it replaces the service, unless `ignore_changes` contains `health_check_custom_config`"
  }
}

release "6.46.0" {
  source = "https://github.com/hashicorp/terraform-provider-aws/blob/v6.46.0/CHANGELOG.md"

  # 6.0.0 replaces the flow log.
  migration "flow-log-group" {
    blocks = ["resource.aws_flow_log"]
    from   = "log_group_name"
    to     = "log_destination"
    help   = "the value must be the log group's ARN, and older releases replace the flow log"

    resource_example = "vpc_id = \"vpc-01234567\""

    reference {
      types = ["aws_cloudwatch_log_group"]
      from  = "name"
      to    = "arn"
    }
  }

  migration "offering-id" {
    blocks = ["resource.aws_savingsplans_savings_plan", "data.aws_savingsplans_savings_plan"]
    from   = "offering_id"
    to     = "savings_plan_offering_id"
  }

  migration "account-state" {
    blocks  = ["resource.aws_organizations_account"]
    from    = "status"
    to      = "state"
    by_hand = "the values differ: a closed account is `CLOSED`, not `SUSPENDED`"
  }

  migration "index-keys" {
    blocks  = ["resource.aws_dynamodb_table.*.global_secondary_index"]
    from    = ["hash_key", "range_key"]
    to      = "key_schema"
    by_hand = "write one block for each key, `HASH` before `RANGE`; the change can recreate the index"
  }

  migration "bucket-owner" {
    blocks  = ["resource.aws_s3_bucket_versioning"]
    from    = "expected_bucket_owner"
    by_hand = "removing it replaces the resource, which suspends versioning in between"
  }
}
