release "3.62.1" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v3.md"

  migration "log-without-storage" {
    blocks = ["resource.azurerm_monitor_diagnostic_setting"]
    from   = "log"
    to     = "enabled_log"
    where  = self.storage_account_id == null
    keep   = ["category", "category_group"]
    item "enabled" {
      only = [true]
      to   = null
    }
    item "retention_policy" { to = null }
  }

  migration "log" {
    blocks = ["resource.azurerm_monitor_diagnostic_setting"]
    from   = "log"
    to     = "enabled_log"
    keep   = ["category", "category_group", "retention_policy"]
    help   = "replace each enabled `log` block with an `enabled_log` block, and remove the disabled ones"
    item "enabled" {
      only = [true]
      to   = null
    }
  }

  migration "log-category-types" {
    blocks = ["data.azurerm_monitor_diagnostic_categories"]
    from   = "logs"
    to     = "log_category_types"
  }

  migration "private-link-service-network-policies" {
    blocks = ["resource.azurerm_subnet", "data.azurerm_subnet"]
    from   = "enforce_private_link_service_network_policies"
    to     = "private_link_service_network_policies_enabled"
    value  = !old
  }

  migration "api-server-access-profile" {
    blocks = ["resource.azurerm_kubernetes_cluster"]
    from   = "api_server_authorized_ip_ranges"
    to     = "api_server_access_profile.authorized_ip_ranges"
  }

  migration "origin-enabled" {
    blocks = ["resource.azurerm_cdn_frontdoor_origin"]
    from   = "health_probes_enabled"
    to     = "enabled"
  }

  migration "public-network-access" {
    blocks = ["resource.azurerm_bot_channels_registration"]
    from   = "isolated_network_enabled"
    to     = "public_network_access_enabled"
    value  = !old
  }

  migration "api-type" {
    blocks = ["resource.azurerm_api_management_api"]
    from   = "soap_pass_through"
    to     = "api_type"
    value  = old ? "soap" : "http"
  }

  migration "termination-notification" {
    blocks = [
      "resource.azurerm_linux_virtual_machine_scale_set",
      "resource.azurerm_windows_virtual_machine_scale_set",
    ]
    from = "terminate_notification"
    to   = "termination_notification"
  }

  migration "scale-in" {
    blocks = [
      "resource.azurerm_linux_virtual_machine_scale_set",
      "resource.azurerm_windows_virtual_machine_scale_set",
    ]
    from = "scale_in_policy"
    to   = "scale_in.rule"
  }
}

release "3.99.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v3.md"

  migration "automatic-failover" {
    blocks = ["resource.azurerm_cosmosdb_account", "data.azurerm_cosmosdb_account"]
    from   = "enable_automatic_failover"
    to     = "automatic_failover_enabled"
  }

  migration "free-tier" {
    blocks = ["resource.azurerm_cosmosdb_account", "data.azurerm_cosmosdb_account"]
    from   = "enable_free_tier"
    to     = "free_tier_enabled"
  }

  migration "multiple-write-locations" {
    blocks = ["resource.azurerm_cosmosdb_account", "data.azurerm_cosmosdb_account"]
    from   = "enable_multiple_write_locations"
    to     = "multiple_write_locations_enabled"
  }

  migration "win32-status-code" {
    blocks = [
      "resource.azurerm_linux_web_app.*.site_config.auto_heal_setting.trigger.status_code",
      "resource.azurerm_linux_web_app_slot.*.site_config.auto_heal_setting.trigger.status_code",
      "resource.azurerm_windows_web_app.*.site_config.auto_heal_setting.trigger.status_code",
      "resource.azurerm_windows_web_app_slot.*.site_config.auto_heal_setting.trigger.status_code",
    ]
    from  = "win32_status"
    to    = "win32_status_code"
    needs = "not-empty"

    example = "win32_status = \"5\""
  }
}

release "3.103.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v3.md"

  migration "private-endpoint-network-policies" {
    blocks = ["resource.azurerm_subnet", "data.azurerm_subnet"]
    from   = "private_endpoint_network_policies_enabled"
    to     = "private_endpoint_network_policies"
    needs  = "not-null"
    value  = old ? "Enabled" : "Disabled"

    resource_example = "address_prefixes = [\"10.0.0.0/24\"]"
  }

  migration "enforce-endpoint-policies" {
    blocks = ["resource.azurerm_subnet", "data.azurerm_subnet"]
    from   = "enforce_private_link_endpoint_network_policies"
    to     = "private_endpoint_network_policies"
    needs  = "not-null"
    value  = old ? "Disabled" : "Enabled"

    resource_example = "address_prefixes = [\"10.0.0.0/24\"]"
  }
}

release "3.109.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v3.md"

  migration "accelerated-networking" {
    blocks = ["resource.azurerm_network_interface", "data.azurerm_network_interface"]
    from   = "enable_accelerated_networking"
    to     = "accelerated_networking_enabled"
  }

  migration "ip-forwarding" {
    blocks = ["resource.azurerm_network_interface", "data.azurerm_network_interface"]
    from   = "enable_ip_forwarding"
    to     = "ip_forwarding_enabled"
  }

  migration "network-data-plane" {
    blocks = ["resource.azurerm_kubernetes_cluster.*.network_profile"]
    from   = "ebpf_data_plane"
    to     = "network_data_plane"
  }

  migration "partition-key-paths" {
    blocks = ["resource.azurerm_cosmosdb_sql_container"]
    from   = "partition_key_path"
    to     = "partition_key_paths"
    value  = [old]
  }
}

release "3.112.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v3.md"

  migration "power-bi-service" {
    blocks = ["resource.azurerm_analysis_services_server"]
    from   = "enable_power_bi_service"
    to     = "power_bi_service_enabled"
  }

  migration "route-propagation" {
    blocks = ["resource.azurerm_route_table"]
    from   = "disable_bgp_route_propagation"
    to     = "bgp_route_propagation_enabled"
    value  = !old
  }
}

release "3.114.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v3.md"

  migration "https-traffic-only" {
    blocks = ["resource.azurerm_storage_account", "data.azurerm_storage_account"]
    from   = "enable_https_traffic_only"
    to     = "https_traffic_only_enabled"
  }

  migration "non-ssl-port" {
    blocks = ["resource.azurerm_redis_cache"]
    from   = "enable_non_ssl_port"
    to     = "non_ssl_port_enabled"
  }

  migration "authentication" {
    blocks = ["resource.azurerm_redis_cache.*.redis_configuration"]
    from   = "enable_authentication"
    to     = "authentication_enabled"
  }
}

release "4.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azurerm/latest/docs/guides/4.0-upgrade-guide"

  migration "resource-provider-registrations" {
    blocks = ["provider.azurerm"]
    from   = "skip_provider_registration"
    to     = "resource_provider_registrations"
    only   = [true]
    value  = "none"
    help   = "`true` becomes `\"none\"`, and `false` becomes `\"legacy\"`"
  }

  migration "provider-registration-default" {
    blocks = ["provider.azurerm"]
    from   = "skip_provider_registration"
    to     = null
    only   = [false]
  }

  migration "provider-registration-condition" {
    blocks = ["provider.azurerm"]
    from   = "skip_provider_registration"
    to     = "resource_provider_registrations"
    value  = old ? "none" : "legacy"
  }

  migration "disabled-log" {
    blocks = ["resource.azurerm_monitor_diagnostic_setting", "resource.azurerm_monitor_aad_diagnostic_setting"]
    from   = "log"
    to     = null
    keep   = ["category", "category_group", "retention_policy"]

    resource_example = "log_analytics_workspace_id = var.text\nenabled_log { category = \"a\" }"

    item "enabled" {
      required = true
      only     = [false]
      to       = null
    }
  }

  migration "disabled-retention" {
    blocks = [
      "resource.azurerm_monitor_diagnostic_setting.*.enabled_log",
      "resource.azurerm_monitor_diagnostic_setting.*.metric",
    ]
    from = "retention_policy"
    to   = null
    keep = ["days"]
    help = "set the retention in an `azurerm_storage_management_policy`, or in the workspace"
    item "enabled" {
      required = true
      only     = [false]
      to       = null
    }
  }

  migration "unlimited-retention" {
    blocks = [
      "resource.azurerm_monitor_diagnostic_setting.*.enabled_log",
      "resource.azurerm_monitor_diagnostic_setting.*.metric",
    ]
    from = "retention_policy"
    to   = null
    keep = ["enabled"]
    item "days" {
      only = [0]
      to   = null
    }
  }

  migration "auto-scaling" {
    blocks = [
      "resource.azurerm_kubernetes_cluster.*.default_node_pool",
      "resource.azurerm_kubernetes_cluster_node_pool",
      "data.azurerm_kubernetes_cluster_node_pool",
      "data.azurerm_kubernetes_cluster.*.agent_pool_profile",
    ]
    from = "enable_auto_scaling"
    to   = "auto_scaling_enabled"
  }

  migration "node-public-ip" {
    blocks = [
      "resource.azurerm_kubernetes_cluster.*.default_node_pool",
      "resource.azurerm_kubernetes_cluster_node_pool",
      "data.azurerm_kubernetes_cluster_node_pool",
      "data.azurerm_kubernetes_cluster.*.agent_pool_profile",
    ]
    from = "enable_node_public_ip"
    to   = "node_public_ip_enabled"
  }

  migration "host-encryption" {
    blocks = [
      "resource.azurerm_kubernetes_cluster.*.default_node_pool",
      "resource.azurerm_kubernetes_cluster_node_pool",
    ]
    from = "enable_host_encryption"
    to   = "host_encryption_enabled"
  }

  migration "custom-ca-trust" {
    blocks = [
      "resource.azurerm_kubernetes_cluster.*.default_node_pool",
      "resource.azurerm_kubernetes_cluster_node_pool",
    ]
    from = "custom_ca_trust_enabled"
    to   = null
    only = [false]
  }

  migration "automatic-upgrade-channel" {
    blocks = ["resource.azurerm_kubernetes_cluster"]
    from   = "automatic_channel_upgrade"
    to     = "automatic_upgrade_channel"

    resource_example = "dns_prefix = \"a\"\nidentity { type = \"SystemAssigned\" }"
  }

  migration "node-os-upgrade-channel" {
    blocks = ["resource.azurerm_kubernetes_cluster"]
    from   = "node_os_channel_upgrade"
    to     = "node_os_upgrade_channel"
    needs  = "not-null"

    resource_example = "dns_prefix = \"a\"\nidentity { type = \"SystemAssigned\" }"
  }

  migration "pod-security-policy" {
    blocks = ["resource.azurerm_kubernetes_cluster"]
    from   = "enable_pod_security_policy"
    to     = null
    only   = [false]

    resource_example = "dns_prefix = \"a\"\nidentity { type = \"SystemAssigned\" }"
  }

  migration "cluster-public-access" {
    blocks = ["resource.azurerm_kubernetes_cluster"]
    from   = "public_network_access_enabled"
    to     = null

    resource_example = "dns_prefix = \"a\"\nidentity { type = \"SystemAssigned\" }"
  }

  migration "docker-bridge-cidr" {
    blocks = ["resource.azurerm_kubernetes_cluster.*.network_profile"]
    from   = "docker_bridge_cidr"
    to     = null
  }

  migration "managed-entra" {
    blocks = ["resource.azurerm_kubernetes_cluster.*.azure_active_directory_role_based_access_control"]
    from   = "managed"
    to     = null
    only   = [true]
    help   = "only the managed Entra ID integration is supported: migrate the cluster, then remove `managed`"

    example = "managed = true\ntenant_id = \"00000000-0000-0000-0000-000000000000\""
  }

  migration "legacy-entra" {
    blocks  = ["resource.azurerm_kubernetes_cluster.*.azure_active_directory_role_based_access_control"]
    from    = ["client_app_id", "server_app_id", "server_app_secret"]
    by_hand = "migrate the cluster to the managed Entra ID integration, which cannot be undone"
  }

  migration "node-taints" {
    blocks  = ["resource.azurerm_kubernetes_cluster.*.default_node_pool"]
    from    = "node_taints"
    by_hand = "use `only_critical_addons_enabled`, or set the taints in another node pool"
  }

  migration "disk-driver-version" {
    blocks = ["resource.azurerm_kubernetes_cluster.*.storage_profile"]
    from   = "disk_driver_version"
    to     = null
    only   = ["v1"]
  }

  migration "dns-zone-ids" {
    blocks = ["resource.azurerm_kubernetes_cluster.*.web_app_routing"]
    from   = "dns_zone_id"
    to     = "dns_zone_ids"
    value  = [old]
    needs  = "not-empty"
  }

  migration "optional-dns-zone" {
    blocks = ["resource.azurerm_kubernetes_cluster.*.web_app_routing"]
    from   = "dns_zone_id"
    to     = "dns_zone_ids"
    value  = compact([old])
  }

  migration "data-non-ssl-port" {
    blocks = ["data.azurerm_redis_cache"]
    from   = "enable_non_ssl_port"
    to     = "non_ssl_port_enabled"
  }

  migration "data-authentication" {
    blocks = ["data.azurerm_redis_cache.*.redis_configuration"]
    from   = "enable_authentication"
    to     = "authentication_enabled"
  }

  migration "ip-range-filter" {
    blocks = ["resource.azurerm_cosmosdb_account"]
    from   = "ip_range_filter"
    to     = "ip_range_filter"
    value  = split(",", old)
    needs  = "not-empty"
  }

  migration "optional-ip-range-filter" {
    blocks = ["resource.azurerm_cosmosdb_account"]
    from   = "ip_range_filter"
    to     = "ip_range_filter"
    value  = compact(split(",", old))
  }

  migration "connection-strings" {
    blocks  = ["resource.azurerm_cosmosdb_account"]
    from    = "connection_strings"
    by_hand = "use a named attribute, such as `primary_sql_connection_string` or `primary_mongodb_connection_string`"
  }

  migration "zone-redundant" {
    blocks = ["resource.azurerm_eventhub_namespace", "resource.azurerm_servicebus_namespace"]
    from   = "zone_redundant"
    to     = null
  }

  migration "kusto-engine" {
    blocks = ["resource.azurerm_kusto_cluster"]
    from   = "engine"
    to     = null
  }

  migration "lab-storage-type" {
    blocks = ["resource.azurerm_dev_test_lab"]
    from   = "storage_type"
    to     = null
  }

  migration "key-source" {
    blocks = ["resource.azurerm_automation_account.*.encryption"]
    from   = "key_source"
    to     = null
  }

  migration "compute-instance-location" {
    blocks = ["resource.azurerm_machine_learning_compute_instance"]
    from   = "location"
    to     = null
  }

  migration "nat-rule-resource-group" {
    blocks = ["resource.azurerm_vpn_gateway_nat_rule"]
    from   = "resource_group_name"
    to     = null
  }

  migration "encryption-switch" {
    blocks = [
      "resource.azurerm_container_registry.*.encryption",
      "resource.azurerm_managed_disk.*.encryption_settings",
      "resource.azurerm_snapshot.*.encryption_settings",
    ]
    from = "enabled"
    to   = null
    only = [true]
    help = "the block itself enables encryption: write it only if `enabled` was true"
  }

  migration "registry-trust" {
    blocks = ["resource.azurerm_container_registry"]
    from   = "trust_policy"
    to     = ""
    help   = "use `trust_policy_enabled` instead"
    item "enabled" { to = "trust_policy_enabled" }
  }

  migration "registry-retention" {
    blocks = ["resource.azurerm_container_registry"]
    from   = "retention_policy"
    to     = ""
    help   = "set `retention_policy_in_days` if the policy is enabled: the old default was 7, and 0 now disables it"
    item "enabled" {
      required = true
      only     = [true]
      to       = null
    }
    item "days" {
      required = true
      needs    = "not-empty"
      to       = "retention_policy_in_days"
    }
  }

  migration "disabled-registry-retention" {
    blocks = ["resource.azurerm_container_registry"]
    from   = "retention_policy"
    to     = null
    keep   = ["days"]
    item "enabled" {
      only = [false]
      to   = null
    }
  }

  migration "registry-virtual-network" {
    blocks  = ["resource.azurerm_container_registry.*.network_rule_set"]
    from    = "virtual_network"
    by_hand = "use an `azurerm_private_endpoint` instead"
  }

  migration "job-secret" {
    blocks    = ["resource.azurerm_container_app_job"]
    from      = "secrets"
    to        = "secret"
    unchecked = "added after 3.62.1"
  }

  migration "job-registry" {
    blocks    = ["resource.azurerm_container_app_job"]
    from      = "registries"
    to        = "registry"
    unchecked = "added after 3.62.1"
  }

  migration "operational-default-retention-duration" {
    blocks = ["resource.azurerm_data_protection_backup_policy_blob_storage"]
    from   = "retention_duration"
    to     = "operational_default_retention_duration"
  }

  migration "gallery-application" {
    blocks = [
      "resource.azurerm_linux_virtual_machine_scale_set",
      "resource.azurerm_windows_virtual_machine_scale_set",
    ]
    from = "gallery_applications"
    to   = "gallery_application"
    keep = ["order", "tag"]

    resource_example = "source_image_id = var.text"

    item "package_reference_id" { to = "version_id" }
    item "configuration_reference_blob_uri" { to = "configuration_blob_uri" }
  }

  migration "incident" {
    blocks = ["resource.azurerm_sentinel_alert_rule_scheduled"]
    from   = "incident_configuration"
    to     = "incident"
    item "create_incident" { to = "create_incident_enabled" }
    item "grouping" {
      to   = "grouping"
      keep = ["enabled", "entity_matching_method", "lookback_duration", "reopen_closed_incidents"]
      item "group_by_alert_details" { to = "by_alert_details" }
      item "group_by_custom_details" { to = "by_custom_details" }
      item "group_by_entities" { to = "by_entities" }
    }
  }

  migration "address-prefixes" {
    blocks = ["resource.azurerm_virtual_network.*.subnet"]
    from   = "address_prefix"
    to     = "address_prefixes"
    value  = [old]
  }

  migration "auto-heal" {
    blocks = ["resource.azurerm_*_web_app.*.site_config", "resource.azurerm_*_web_app_slot.*.site_config"]
    from   = "auto_heal_enabled"
    to     = null
    only   = [true]
    help   = "`auto_heal_setting` itself enables auto heal: write it only if `auto_heal_enabled` was true"
  }

  migration "disabled-auto-heal" {
    blocks = ["resource.azurerm_*_web_app.*.site_config", "resource.azurerm_*_web_app_slot.*.site_config"]
    from   = "auto_heal_enabled"
    to     = null
    where  = length(self.auto_heal_setting) == 0
  }

  migration "slow-request-path" {
    blocks = [
      "resource.azurerm_*_web_app.*.site_config.auto_heal_setting.trigger.slow_request",
      "resource.azurerm_*_web_app_slot.*.site_config.auto_heal_setting.trigger.slow_request",
    ]
    from    = "path"
    by_hand = "rename the `slow_request` block to `slow_request_with_path`"
  }

  migration "linux-docker-image" {
    blocks = [
      "resource.azurerm_linux_web_app.*.site_config.application_stack",
      "resource.azurerm_linux_web_app_slot.*.site_config.application_stack",
    ]
    from    = ["docker_image", "docker_image_tag"]
    to      = "docker_image_name"
    by_hand = "write `image:tag`, and move the registry and its app settings to the `docker_registry_` arguments"
  }

  migration "windows-docker-image" {
    blocks = [
      "resource.azurerm_windows_web_app.*.site_config.application_stack",
      "resource.azurerm_windows_web_app_slot.*.site_config.application_stack",
    ]
    from    = ["docker_container_name", "docker_container_registry", "docker_container_tag"]
    to      = "docker_image_name"
    by_hand = "write `image:tag`, and move the registry and its app settings to the `docker_registry_` arguments"
  }

  migration "api-management-policy" {
    blocks  = ["resource.azurerm_api_management"]
    from    = "policy"
    to      = "azurerm_api_management_policy"
    by_hand = true
  }

  migration "container-app-custom-domain" {
    blocks  = ["resource.azurerm_container_app.*.ingress"]
    from    = "custom_domain"
    to      = "azurerm_container_app_custom_domain"
    by_hand = "import the existing domain into the new resource"
  }

  migration "subnet-ids" {
    blocks  = ["resource.azurerm_container_group"]
    from    = "network_profile_id"
    to      = "subnet_ids"
    by_hand = "use the network profile's subnet, and check whether the plan replaces the resource"
  }

  migration "key-vault-secret-id" {
    blocks  = ["resource.azurerm_cdn_endpoint_custom_domain.*.user_managed_https"]
    from    = "key_vault_certificate_id"
    to      = "key_vault_secret_id"
    by_hand = "refer to `secret_id` or `versionless_secret_id` of the certificate"
  }

  migration "workspace-public-access" {
    blocks  = ["resource.azurerm_machine_learning_workspace"]
    from    = "public_access_behind_virtual_network_enabled"
    to      = "public_network_access_enabled"
    by_hand = "the two are different settings in Azure: set the value that the workspace has now"
  }

  migration "parameter-values" {
    blocks  = ["resource.azurerm_managed_application"]
    from    = "parameters"
    to      = "parameter_values"
    by_hand = "write a JSON object with `{ value = ... }` for each parameter"
  }

  migration "policy-definition-reference-id" {
    blocks  = ["resource.azurerm_*_policy_remediation"]
    from    = "policy_definition_id"
    to      = "policy_definition_reference_id"
    by_hand = "use the reference ID that the definition has in its policy set"
  }

  migration "event-hub-id" {
    blocks  = ["resource.azurerm_monitor_action_group.*.event_hub_receiver"]
    from    = "event_hub_id"
    by_hand = "set `event_hub_name`, `event_hub_namespace` and `subscription_id` instead"
  }

  migration "condition-json" {
    blocks  = ["resource.azurerm_sentinel_automation_rule"]
    from    = "condition"
    to      = "condition_json"
    by_hand = true
  }

  migration "workspace-id" {
    blocks  = ["resource.azurerm_sentinel_log_analytics_workspace_onboarding"]
    from    = ["resource_group_name", "workspace_name"]
    to      = "workspace_id"
    by_hand = true
  }

  migration "live-trace" {
    blocks  = ["resource.azurerm_signalr_service"]
    from    = "live_trace_enabled"
    to      = "live_trace.enabled"
    by_hand = true
  }

  migration "directory-share" {
    blocks  = ["resource.azurerm_storage_share_directory"]
    from    = ["share_name", "storage_account_name"]
    by_hand = "set `storage_share_url` (before 4.54, `storage_share_id`) to the share's `url`"
  }

  migration "storage-table-id" {
    blocks  = ["resource.azurerm_storage_table_entity", "data.azurerm_storage_table_entity"]
    from    = ["storage_account_name", "table_name"]
    to      = "storage_table_id"
    by_hand = true
  }

  migration "synapse-workspace-aad-admin" {
    blocks  = ["resource.azurerm_synapse_workspace"]
    from    = "aad_admin"
    to      = "azurerm_synapse_workspace_aad_admin"
    by_hand = true
  }

  migration "synapse-workspace-sql-aad-admin" {
    blocks  = ["resource.azurerm_synapse_workspace"]
    from    = "sql_aad_admin"
    to      = "azurerm_synapse_workspace_sql_aad_admin"
    by_hand = true
  }

  migration "disabled-rules" {
    blocks  = ["resource.azurerm_web_application_firewall_policy.*.managed_rules.managed_rule_set.rule_group_override"]
    from    = "disabled_rules"
    to      = "rule"
    content = ["id = each.value", "enabled = false"]
  }

  migration "namespace-id" {
    blocks = [
      "data.azurerm_servicebus_namespace_authorization_rule",
      "data.azurerm_servicebus_namespace_disaster_recovery_config",
      "data.azurerm_servicebus_queue",
      "data.azurerm_servicebus_topic",
    ]
    from    = ["namespace_name", "resource_group_name"]
    to      = "namespace_id"
    by_hand = true
  }

  migration "topic-id" {
    blocks  = ["data.azurerm_servicebus_subscription"]
    from    = ["namespace_name", "resource_group_name", "topic_name"]
    to      = "topic_id"
    by_hand = true
  }

  migration "default-sku" {
    blocks  = ["resource.azurerm_lb", "resource.azurerm_public_ip"]
    from    = "sku"
    default = "Basic"
    help    = "the new default `Standard` replaces an existing `Basic` object, but new objects cannot be `Basic`"
  }

  migration "default-endpoint-policies" {
    blocks = ["resource.azurerm_subnet"]
    from   = "private_endpoint_network_policies"
    where = (
      self.private_endpoint_network_policies_enabled == null &&
      self.enforce_private_link_endpoint_network_policies == null
    )
    default = "Enabled"
    help    = "with the new default `Disabled`, security groups and routes do not apply to private endpoints"
  }

  migration "default-cross-tenant-replication" {
    blocks  = ["resource.azurerm_storage_account"]
    from    = "cross_tenant_replication_enabled"
    default = true
    by_hand = true
    help    = "the new default `false` prevents object replication to other tenants"
  }

  migration "default-cosmosdb-tls" {
    blocks  = ["resource.azurerm_cosmosdb_account"]
    from    = "minimal_tls_version"
    default = "Tls"
    by_hand = true
    help    = "the new default `Tls12` also applies to accounts that still accept older clients"
  }

  migration "default-node-os-upgrade-channel" {
    blocks  = ["resource.azurerm_kubernetes_cluster"]
    from    = "node_os_upgrade_channel"
    where   = self.node_os_channel_upgrade == null
    default = "None"
    by_hand = true
    help    = "the new default `NodeImage` reimages nodes automatically: check which channel the cluster has now"
  }

  migration "default-image-cleaner-interval-hours" {
    blocks  = ["resource.azurerm_kubernetes_cluster"]
    from    = "image_cleaner_interval_hours"
    where   = self.image_cleaner_enabled == true
    default = 48
    help    = "the interval no longer has a default"

    example = "image_cleaner_enabled = true"
  }

  migration "default-skip-nodes-with-local-storage" {
    blocks  = ["resource.azurerm_kubernetes_cluster.*.auto_scaler_profile"]
    from    = "skip_nodes_with_local_storage"
    default = true
    help    = "with the new default `false`, the autoscaler deletes nodes whose pods have local storage"
  }

  migration "default-cpu-cfs-quota" {
    blocks = [
      "resource.azurerm_kubernetes_cluster.*.default_node_pool.kubelet_config",
      "resource.azurerm_kubernetes_cluster_node_pool.*.kubelet_config",
    ]
    from    = "cpu_cfs_quota_enabled"
    default = false
    help    = "the new default `true` enforces CPU limits and recreates the nodes"
  }

  migration "default-no-public-ip" {
    blocks  = ["resource.azurerm_databricks_workspace.*.custom_parameters"]
    from    = "no_public_ip"
    default = false
    by_hand = true
    help    = "the new default `true` removes the public addresses of clusters"
  }

  migration "default-public-network-access" {
    blocks  = ["resource.azurerm_machine_learning_workspace"]
    from    = "public_network_access_enabled"
    where   = self.public_access_behind_virtual_network_enabled == null
    default = false
    help    = "the new default `true` opens the workspace to public networks"
  }

  migration "default-logic-app-version" {
    blocks  = ["resource.azurerm_logic_app_standard"]
    from    = "version"
    default = "~3"
    help    = "the new default `~4` upgrades the runtime"
  }

  migration "default-size-gb" {
    blocks  = ["resource.azurerm_log_analytics_cluster"]
    from    = "size_gb"
    default = 1000
    help    = "the new default lowers the capacity reservation to 100 GB a day"
  }

  migration "default-location" {
    blocks  = ["resource.azurerm_maps_account", "resource.azurerm_monitor_activity_log_alert"]
    from    = "location"
    default = "global"
    help    = "`location` is now required; use the current value to avoid replacing the object"
  }

  migration "default-contact-name" {
    blocks  = ["resource.azurerm_security_center_contact"]
    from    = "name"
    default = "default1"
    help    = "`name` is now required; use the current value to avoid replacing the contact"
  }

  migration "default-storage-account-type" {
    blocks  = ["resource.azurerm_synapse_sql_pool"]
    from    = "storage_account_type"
    default = "GRS"
    help    = "`storage_account_type` is now required; use the current value to avoid replacing the pool"
  }

  migration "default-spark-version" {
    blocks  = ["resource.azurerm_synapse_spark_pool"]
    from    = "spark_version"
    default = "2.4"
    by_hand = true
    help    = "`spark_version` is now required, and 2.4 is no longer supported"
  }

  migration "default-grafana-major-version" {
    blocks  = ["resource.azurerm_dashboard_grafana"]
    from    = "grafana_major_version"
    default = "9"
    by_hand = true
    help    = "`grafana_major_version` is now required: set the version that the instance has now"
  }

  migration "default-email-subscription-admins" {
    blocks  = ["resource.azurerm_synapse_*_vulnerability_assessment.*.recurring_scans"]
    from    = "email_subscription_admins_enabled"
    default = false
    help    = "the new default `true` sends scan results to the subscription's administrators"
  }

  migration "default-capacity" {
    blocks  = ["resource.azurerm_nginx_deployment"]
    from    = "capacity"
    where   = length(self.auto_scale_profile) == 0
    default = 20
    by_hand = true
    help    = "a SKU that supports scaling now needs `capacity` or `auto_scale_profile`"
  }

  migration "default-permanently-delete-on-destroy" {
    blocks  = ["provider.azurerm.features.log_analytics_workspace"]
    from    = "permanently_delete_on_destroy"
    default = true
    by_hand = true
    help    = "with the new default `false`, a destroyed workspace is soft-deleted and its name stays reserved"
  }

  migration "mssql-server" {
    blocks  = ["resource.azurerm_sql_server", "data.azurerm_sql_server"]
    to      = "azurerm_mssql_server"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "mssql-database" {
    blocks  = ["resource.azurerm_sql_database", "data.azurerm_sql_database"]
    to      = "azurerm_mssql_database"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "mssql-elasticpool" {
    blocks  = ["resource.azurerm_sql_elasticpool"]
    to      = "azurerm_mssql_elasticpool"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "mssql-failover-group" {
    blocks  = ["resource.azurerm_sql_failover_group"]
    to      = "azurerm_mssql_failover_group"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "mssql-firewall-rule" {
    blocks  = ["resource.azurerm_sql_firewall_rule"]
    to      = "azurerm_mssql_firewall_rule"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "mssql-virtual-network-rule" {
    blocks  = ["resource.azurerm_sql_virtual_network_rule"]
    to      = "azurerm_mssql_virtual_network_rule"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "sql-managed-types" {
    blocks  = ["resource.azurerm_sql_managed_*", "data.azurerm_sql_managed_instance"]
    by_hand = "use the `azurerm_mssql_managed_` type with the same suffix, and import existing objects"
  }

  migration "sql-administrator" {
    blocks  = ["resource.azurerm_sql_active_directory_administrator"]
    by_hand = "use `azuread_administrator` in `azurerm_mssql_server`, and remove this resource from the state"
  }

  migration "network-rule-set" {
    blocks  = ["resource.azurerm_servicebus_namespace_network_rule_set"]
    by_hand = "use `network_rule_set` in `azurerm_servicebus_namespace`, and remove this resource from the state"
  }

  migration "mysql-types" {
    blocks = [
      "resource.azurerm_mariadb_*",
      "data.azurerm_mariadb_server",
      "data.azurerm_mysql_server",
      "resource.azurerm_mysql_active_directory_administrator",
      "resource.azurerm_mysql_configuration",
      "resource.azurerm_mysql_database",
      "resource.azurerm_mysql_firewall_rule",
      "resource.azurerm_mysql_server",
      "resource.azurerm_mysql_server_key",
      "resource.azurerm_mysql_virtual_network_rule",
    ]
    by_hand = "migrate the data to an `azurerm_mysql_flexible_server`: renaming the type destroys it"
  }

  migration "postgresql-types" {
    blocks = [
      "data.azurerm_postgresql_server",
      "resource.azurerm_postgresql_active_directory_administrator",
      "resource.azurerm_postgresql_configuration",
      "resource.azurerm_postgresql_database",
      "resource.azurerm_postgresql_firewall_rule",
      "resource.azurerm_postgresql_server",
      "resource.azurerm_postgresql_server_key",
      "resource.azurerm_postgresql_virtual_network_rule",
    ]
    by_hand = "migrate the data to an `azurerm_postgresql_flexible_server`: renaming the type destroys it"
  }

  migration "service-plan" {
    blocks  = ["resource.azurerm_app_service_plan", "data.azurerm_app_service_plan"]
    to      = "azurerm_service_plan"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "app-service" {
    blocks  = ["resource.azurerm_app_service", "data.azurerm_app_service"]
    by_hand = "use `azurerm_linux_web_app` or `azurerm_windows_web_app`, then import the existing app"
  }

  migration "app-service-slot" {
    blocks  = ["resource.azurerm_app_service_slot"]
    by_hand = "use `azurerm_linux_web_app_slot` or `azurerm_windows_web_app_slot`, then import the existing slot"
  }

  migration "function-app" {
    blocks  = ["resource.azurerm_function_app", "data.azurerm_function_app"]
    by_hand = "use `azurerm_linux_function_app` or `azurerm_windows_function_app`, then import the existing app"
  }

  migration "function-app-slot" {
    blocks  = ["resource.azurerm_function_app_slot"]
    by_hand = "use `azurerm_linux_function_app_slot` or `azurerm_windows_function_app_slot`, and import the slot"
  }

  migration "app-service-parts" {
    blocks  = ["resource.azurerm_app_service_active_slot", "resource.azurerm_app_service_hybrid_connection"]
    by_hand = "use the `azurerm_web_app_` or `azurerm_function_app_` type with the same suffix, and import the object"
  }

  migration "app-service-environment-v3" {
    blocks  = ["resource.azurerm_app_service_environment", "data.azurerm_app_service_environment"]
    to      = "azurerm_app_service_environment_v3"
    by_hand = "migrate the environment in Azure, then import it"
  }

  migration "portal-dashboard" {
    blocks  = ["resource.azurerm_dashboard"]
    to      = "azurerm_portal_dashboard"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "resource-group-template-deployment" {
    blocks  = ["resource.azurerm_template_deployment"]
    to      = "azurerm_resource_group_template_deployment"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "static-web-app" {
    blocks  = ["resource.azurerm_static_site"]
    to      = "azurerm_static_web_app"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "static-web-app-custom-domain" {
    blocks  = ["resource.azurerm_static_site_custom_domain"]
    to      = "azurerm_static_web_app_custom_domain"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "data-factory-integration-runtime-azure-ssis" {
    blocks  = ["resource.azurerm_data_factory_integration_runtime_managed"]
    to      = "azurerm_data_factory_integration_runtime_azure_ssis"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "databricks-workspace-root-dbfs-customer-managed-key" {
    blocks  = ["resource.azurerm_databricks_workspace_customer_managed_key"]
    to      = "azurerm_databricks_workspace_root_dbfs_customer_managed_key"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "monitor-alert-processing-rule-action-group" {
    blocks  = ["resource.azurerm_monitor_action_rule_action_group"]
    to      = "azurerm_monitor_alert_processing_rule_action_group"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "monitor-alert-processing-rule-suppression" {
    blocks  = ["resource.azurerm_monitor_action_rule_suppression"]
    to      = "azurerm_monitor_alert_processing_rule_suppression"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "monitor-diagnostic-setting" {
    blocks  = ["resource.azurerm_monitor_log_profile"]
    to      = "azurerm_monitor_diagnostic_setting"
    by_hand = "set `target_resource_id` to the subscription's ID"
  }

  migration "scale-set" {
    blocks  = ["resource.azurerm_virtual_machine_scale_set"]
    by_hand = "import it as `azurerm_linux_virtual_machine_scale_set` or `azurerm_windows_virtual_machine_scale_set`"
  }

  # In version 3, the default of the old argument still applies to a queue.
  migration "batched-operations" {
    blocks = [
      "resource.azurerm_servicebus_queue",
      "resource.azurerm_servicebus_subscription",
      "resource.azurerm_servicebus_topic",
    ]
    from = "enable_batched_operations"
    to   = "batched_operations_enabled"
  }

  # In version 3, the default of the old argument still applies to a queue.
  migration "express" {
    blocks = ["resource.azurerm_servicebus_queue", "resource.azurerm_servicebus_topic"]
    from   = "enable_express"
    to     = "express_enabled"
  }

  # In version 3, removing the old argument replaces a partitioned queue.
  migration "partitioning" {
    blocks = ["resource.azurerm_servicebus_queue", "resource.azurerm_servicebus_topic"]
    from   = "enable_partitioning"
    to     = "partitioning_enabled"
  }
}

release "4.0.1" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v4.md"

  # 4.0.0 does not read `sku`.
  migration "deployment-sku" {
    blocks = ["resource.azurerm_cognitive_deployment"]
    from   = "scale"
    to     = "sku"
    keep   = ["capacity", "family", "size", "tier"]
    item "type" { to = "name" }
  }
}

release "4.12.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v4.md"

  migration "eventhub-namespace" {
    blocks  = ["resource.azurerm_eventhub"]
    from    = ["namespace_name", "resource_group_name"]
    to      = "namespace_id"
    by_hand = "replace both `namespace_name` and `resource_group_name` with the namespace's `id`"
  }

  # 4.0.0 requires `retention_policy`. This release leaves a disabled one out of the state.
  migration "aad-log" {
    blocks = ["resource.azurerm_monitor_aad_diagnostic_setting"]
    from   = "log"
    to     = "enabled_log"
    keep   = ["category"]
    help   = "replace each enabled `log` block with an `enabled_log` block, and remove the disabled ones"

    resource_example = "log_analytics_workspace_id = var.text"

    item "enabled" {
      only = [true]
      to   = null
    }
    item "retention_policy" {
      to = null
      item "enabled" {
        only = [false]
        to   = null
      }
      item "days" {
        only = [0]
        to   = null
      }
    }
  }
}

release "4.20.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v4.md"

  migration "container-account" {
    blocks  = ["resource.azurerm_storage_container"]
    from    = "storage_account_name"
    derived = ["id"]
    to      = "storage_account_id"
    help    = "set `storage_account_id` instead; this resource's own `id` will change from a URL to a resource ID"
    reference {
      types = ["azurerm_storage_account", "data.azurerm_storage_account"]
      from  = "name"
      to    = "id"
    }
  }

  migration "resource-manager-id" {
    blocks = [
      "resource.azurerm_storage_container",
      "resource.azurerm_storage_queue",
      "resource.azurerm_storage_share",
      "data.azurerm_storage_container",
      "data.azurerm_storage_queue",
      "data.azurerm_storage_share",
    ]
    from    = "resource_manager_id"
    to      = "id"
    by_hand = "set `storage_account_id` first: with `storage_account_name`, `id` is a URL"
  }

  migration "static-website" {
    blocks = ["resource.azurerm_storage_account"]
    from   = "static_website"
    to     = ""
    keep   = ["error_404_document"]
    help   = "use `azurerm_storage_account_static_website` instead"
    item "index_document" {
      required = true
      to       = "index_document"
    }
    resource {
      type      = "azurerm_storage_account_static_website"
      link      = "storage_account_id"
      needed_by = ["azurerm_storage_blob", "azurerm_storage_container"]
    }
  }

  migration "storage-account-queue-properties" {
    blocks  = ["resource.azurerm_storage_account"]
    from    = "queue_properties"
    to      = "azurerm_storage_account_queue_properties"
    by_hand = "remove any disabled metrics blocks, and remove `enabled` from the rest"
  }

  migration "cluster-id" {
    blocks = ["resource.azurerm_kusto_attached_database_configuration"]
    from   = "cluster_resource_id"
    to     = "cluster_id"
  }

  migration "eventgrid-event-subscription-id" {
    blocks = ["resource.azurerm_kusto_eventgrid_data_connection"]
    from   = "eventgrid_resource_id"
    to     = "eventgrid_event_subscription_id"
  }

  migration "managed-identity-id" {
    blocks = ["resource.azurerm_kusto_eventgrid_data_connection"]
    from   = "managed_identity_resource_id"
    to     = "managed_identity_id"
  }
}

release "4.27.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azurerm/latest/docs/guides/5.0-upgrade-guide"

  migration "graceful-shutdown" {
    blocks = ["provider.azurerm.features.virtual_machine"]
    from   = "graceful_shutdown"
    to     = null
  }

  migration "vm-agent-platform-updates" {
    blocks = ["resource.azurerm_linux_virtual_machine", "resource.azurerm_windows_virtual_machine"]
    from   = "vm_agent_platform_updates_enabled"
    to     = null
  }

  migration "key-vault-certificate-id" {
    blocks = [
      "resource.azurerm_api_management.*.hostname_configuration.*",
      "resource.azurerm_api_management_custom_domain.*.*",
    ]
    from = "key_vault_id"
    to   = "key_vault_certificate_id"
  }

  migration "http2" {
    blocks = ["resource.azurerm_api_management.*.protocols"]
    from   = "enable_http2"
    to     = "http2_enabled"
  }

  migration "backend-ssl30" {
    blocks = ["resource.azurerm_api_management.*.security"]
    from   = "enable_backend_ssl30"
    to     = "backend_ssl30_enabled"
  }

  migration "backend-tls10" {
    blocks = ["resource.azurerm_api_management.*.security"]
    from   = "enable_backend_tls10"
    to     = "backend_tls10_enabled"
  }

  migration "backend-tls11" {
    blocks = ["resource.azurerm_api_management.*.security"]
    from   = "enable_backend_tls11"
    to     = "backend_tls11_enabled"
  }

  migration "frontend-ssl30" {
    blocks = ["resource.azurerm_api_management.*.security"]
    from   = "enable_frontend_ssl30"
    to     = "frontend_ssl30_enabled"
  }

  migration "frontend-tls10" {
    blocks = ["resource.azurerm_api_management.*.security"]
    from   = "enable_frontend_tls10"
    to     = "frontend_tls10_enabled"
  }

  migration "frontend-tls11" {
    blocks = ["resource.azurerm_api_management.*.security"]
    from   = "enable_frontend_tls11"
    to     = "frontend_tls11_enabled"
  }
}

release "4.31.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azurerm/latest/docs/guides/5.0-upgrade-guide"

  migration "metric-without-storage" {
    blocks = ["resource.azurerm_monitor_diagnostic_setting"]
    from   = "metric"
    to     = "enabled_metric"
    where  = self.storage_account_id == null
    keep   = ["category"]
    item "enabled" {
      only = [true]
      to   = null
    }
    item "retention_policy" { to = null }
  }

  migration "metric" {
    blocks = ["resource.azurerm_monitor_diagnostic_setting"]
    from   = "metric"
    to     = "enabled_metric"
    keep   = ["category"]
    help   = "add an `enabled_metric` block for each enabled category, and drop `retention_policy`"
    item "enabled" {
      only = [true]
      to   = null
    }
    item "retention_policy" {
      to   = null
      keep = ["days"]
      item "enabled" {
        required = true
        only     = [false]
        to       = null
      }
    }
  }
}

release "4.42.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azurerm/latest/docs/guides/5.0-upgrade-guide"

  migration "rbac-authorization" {
    blocks = ["resource.azurerm_key_vault", "data.azurerm_key_vault"]
    from   = "enable_rbac_authorization"
    to     = "rbac_authorization_enabled"
  }

  migration "source-resource-id" {
    blocks = ["resource.azurerm_eventgrid_system_topic"]
    from   = "source_arm_resource_id"
    to     = "source_resource_id"
  }

  migration "transparent-huge-page" {
    blocks = [
      "resource.azurerm_kubernetes_cluster.*.default_node_pool.linux_os_config",
      "resource.azurerm_kubernetes_cluster_node_pool.*.linux_os_config",
    ]
    from = "transparent_huge_page_enabled"
    to   = "transparent_huge_page"
  }

  migration "export-protocol" {
    blocks = ["resource.azurerm_netapp_volume.*.export_policy_rule"]
    from   = "protocols_enabled"
    to     = "protocol"
  }
}

release "4.49.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v4.md"

  migration "queue-account" {
    blocks  = ["resource.azurerm_storage_queue", "data.azurerm_storage_queue"]
    from    = "storage_account_name"
    derived = ["id"]
    to      = "storage_account_id"
    help    = "set `storage_account_id` instead; this resource's own `id` will change from a URL to a resource ID"
    reference {
      types = ["azurerm_storage_account", "data.azurerm_storage_account"]
      from  = "name"
      to    = "id"
    }
  }

  migration "target-resource-id" {
    blocks = ["resource.azurerm_network_watcher_flow_log"]
    from   = "network_security_group_id"
    to     = "target_resource_id"
  }

  migration "virtual-network-integration" {
    blocks = ["resource.azurerm_kubernetes_cluster.*.api_server_access_profile"]
    from   = "vnet_integration_enabled"
    to     = "virtual_network_integration_enabled"
  }
}

release "4.55.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v4.md"

  # Safe from 4.20, but files and directories must change from `id` to `url` at the same time.
  migration "share-account" {
    blocks  = ["resource.azurerm_storage_share"]
    from    = "storage_account_name"
    derived = ["id"]
    to      = "storage_account_id"
    help    = "set `storage_account_id` instead; this resource's own `id` will change from a URL to a resource ID"
    reference {
      types = ["azurerm_storage_account", "data.azurerm_storage_account"]
      from  = "name"
      to    = "id"
    }
  }

  migration "share-url-from-id" {
    blocks = ["resource.azurerm_storage_share_directory", "resource.azurerm_storage_share_file"]
    from   = "storage_share_id"
    to     = "storage_share_url"
    help   = "use the share's `url`: its `id` is not a URL if it has `storage_account_id`"
    reference {
      types = ["azurerm_storage_share"]
      from  = "id"
      to    = "url"
    }
  }

  migration "share-url" {
    blocks = ["resource.azurerm_storage_share_directory", "resource.azurerm_storage_share_file"]
    from   = "storage_share_id"
    to     = "storage_share_url"
    reference {
      types = ["azurerm_storage_share"]
      from  = "url"
      to    = "url"
    }
  }

  migration "floating-ip" {
    blocks = ["resource.azurerm_lb_nat_rule", "resource.azurerm_lb_rule"]
    from   = "enable_floating_ip"
    to     = "floating_ip_enabled"
  }

  migration "tcp-reset" {
    blocks = ["resource.azurerm_lb_nat_rule", "resource.azurerm_lb_outbound_rule", "resource.azurerm_lb_rule"]
    from   = "enable_tcp_reset"
    to     = "tcp_reset_enabled"
  }
}

release "4.59.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azurerm/latest/docs/guides/5.0-upgrade-guide"

  migration "automatic-updates" {
    blocks = ["resource.azurerm_windows_virtual_machine"]
    from   = "enable_automatic_updates"
    to     = "automatic_updates_enabled"
  }

  migration "calling" {
    blocks = ["resource.azurerm_bot_channel_ms_teams"]
    from   = "enable_calling"
    to     = "calling_enabled"
  }

  migration "single-sign-on" {
    blocks = ["resource.azurerm_datadog_monitor_sso_configuration"]
    from   = "single_sign_on_enabled"
    to     = "single_sign_on"
  }

  migration "key-vault-certificate-contacts" {
    blocks  = ["resource.azurerm_key_vault"]
    from    = "contact"
    to      = "azurerm_key_vault_certificate_contacts"
    by_hand = "import the existing contacts into the new resource"
  }

  migration "management-group-policy-set-definition" {
    blocks  = ["resource.azurerm_policy_set_definition"]
    from    = "management_group_id"
    to      = "azurerm_management_group_policy_set_definition"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "logic-app-public-access" {
    blocks  = ["resource.azurerm_logic_app_standard.*.site_config"]
    from    = "public_network_access_enabled"
    to      = "public_network_access"
    by_hand = "set `public_network_access` of the resource to `Enabled` or `Disabled` instead"
  }

  migration "redis-enterprise" {
    blocks  = ["resource.azurerm_redis_enterprise_cluster", "resource.azurerm_redis_enterprise_database"]
    to      = "azurerm_managed_redis"
    by_hand = "migrate the data to a new instance: renaming the type destroys it"
  }
}

release "4.62.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azurerm/latest/docs/guides/5.0-upgrade-guide"

  migration "gateway-http2" {
    blocks = ["resource.azurerm_application_gateway"]
    from   = "enable_http2"
    to     = "http2_enabled"
  }

  migration "verify-client-certificate-issuer-dn" {
    blocks = ["resource.azurerm_application_gateway.*.ssl_profile"]
    from   = "verify_client_cert_issuer_dn"
    to     = "verify_client_certificate_issuer_dn"
  }

  migration "bgp" {
    blocks = ["resource.azurerm_virtual_network_gateway", "resource.azurerm_virtual_network_gateway_connection"]
    from   = "enable_bgp"
    to     = "bgp_enabled"
  }

  migration "proxy-protocol" {
    blocks = ["resource.azurerm_private_link_service", "data.azurerm_private_link_service"]
    from   = "enable_proxy_protocol"
    to     = "proxy_protocol_enabled"
  }

  migration "internet-security" {
    blocks = ["resource.azurerm_express_route_connection"]
    from   = "enable_internet_security"
    to     = "internet_security_enabled"
  }

  migration "msi-workspace-id" {
    blocks = ["resource.azurerm_data_factory_linked_service_azure_databricks"]
    from   = "msi_work_space_resource_id"
    to     = "msi_workspace_id"
  }
}

release "4.66.0" {
  source = "https://github.com/hashicorp/terraform-provider-azurerm/blob/main/CHANGELOG-v4.md"

  migration "local-authentication" {
    blocks = ["resource.azurerm_log_analytics_workspace"]
    from   = "local_authentication_disabled"
    to     = "local_authentication_enabled"
    value  = !old
  }

  migration "user-assigned-identity-id" {
    blocks = ["resource.azurerm_federated_identity_credential"]
    from   = "parent_id"
    to     = "user_assigned_identity_id"
  }

  migration "credential-resource-group" {
    blocks = ["resource.azurerm_federated_identity_credential"]
    from   = "resource_group_name"
    to     = null
  }
}

release "4.74.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azurerm/latest/docs/guides/5.0-upgrade-guide"

  migration "data-floating-ip" {
    blocks = ["data.azurerm_lb_rule"]
    from   = "enable_floating_ip"
    to     = "floating_ip_enabled"
  }

  migration "data-tcp-reset" {
    blocks = ["data.azurerm_lb_rule"]
    from   = "enable_tcp_reset"
    to     = "tcp_reset_enabled"
  }

  migration "minimum-version" {
    blocks = ["resource.azurerm_cdn_frontdoor_custom_domain.*.tls"]
    from   = "minimum_tls_version"
    to     = "minimum_version"
  }

  migration "container-log-max-files" {
    blocks = [
      "resource.azurerm_kubernetes_cluster.*.default_node_pool.kubelet_config",
      "resource.azurerm_kubernetes_cluster_node_pool.*.kubelet_config",
    ]
    from = "container_log_max_line"
    to   = "container_log_max_files"
  }

  migration "sas-token-linked-key-vault-key" {
    blocks = ["resource.azurerm_data_factory_linked_service_azure_blob_storage"]
    from   = "key_vault_sas_token"
    to     = "sas_token_linked_key_vault_key"
  }

  migration "language-extension" {
    blocks  = ["resource.azurerm_kusto_cluster"]
    from    = "language_extensions"
    to      = "language_extension"
    by_hand = "write a block with `name` and `image` for each extension"
  }

  migration "private-link-fast-path" {
    blocks = ["resource.azurerm_express_route_connection"]
    from   = "private_link_fast_path_enabled"
    to     = null
  }

  migration "soft-delete" {
    blocks = ["resource.azurerm_recovery_services_vault"]
    from   = "soft_delete_enabled"
    to     = null
    only   = [true]
    help   = "soft delete can no longer be disabled"
  }

  migration "managed-hsm-key" {
    blocks = [
      "resource.azurerm_cosmosdb_account",
      "resource.azurerm_disk_encryption_set",
      "resource.azurerm_mssql_server_transparent_data_encryption",
      "resource.azurerm_mysql_flexible_server.*.customer_managed_key",
      "resource.azurerm_storage_account.*.customer_managed_key",
    ]
    from    = "managed_hsm_key_id"
    to      = "key_vault_key_id"
    by_hand = "keep the value, and check whether the plan replaces the resource"
  }

  migration "storage-key" {
    blocks  = ["resource.azurerm_storage_account_customer_managed_key"]
    from    = ["key_name", "key_vault_id", "key_vault_uri", "key_version", "managed_hsm_key_id"]
    to      = "key_vault_key_id"
    by_hand = "use the key's `id` if `key_version` was set, and its `versionless_id` otherwise"
  }

  migration "cognitive-account" {
    blocks  = ["resource.azurerm_ai_services"]
    to      = "azurerm_cognitive_account"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }
}

release "5.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azurerm/5.2.0/docs/guides/5.0-upgrade-guide"

  migration "registrations-by-value" {
    blocks = ["provider.azurerm"]
    from   = "skip_provider_registration"
    to     = "resource_provider_registrations"
    value  = old ? "none" : "legacy"
  }

  migration "enhanced-validation" {
    blocks = ["provider.azurerm"]
    from   = "enhanced_validation"
    to     = "features.enhanced_validation"
  }

  migration "daily-data-cap-notifications-enabled" {
    blocks = ["resource.azurerm_application_insights"]
    from   = "daily_data_cap_notifications_disabled"
    to     = "daily_data_cap_notifications_enabled"
    value  = !old
  }

  migration "ip-masking-enabled" {
    blocks = ["resource.azurerm_application_insights"]
    from   = "disable_ip_masking"
    to     = "ip_masking_enabled"
    value  = !old
  }

  migration "local-authentication-enabled" {
    blocks = ["resource.azurerm_application_insights", "resource.azurerm_cosmosdb_account"]
    from   = "local_authentication_disabled"
    to     = "local_authentication_enabled"
    value  = !old
  }

  migration "global-endpoint-routing-enabled" {
    blocks = ["resource.azurerm_container_registry.*.georeplications"]
    from   = "regional_endpoint_enabled"
    to     = "global_endpoint_routing_enabled"
    needs  = "not-null"
  }

  migration "monitor-metrics-after-duration" {
    blocks = ["resource.azurerm_data_factory_pipeline"]
    from   = "moniter_metrics_after_duration"
    to     = "monitor_metrics_after_duration"
  }

  migration "subscription-eventhub" {
    blocks = [
      "resource.azurerm_eventgrid_event_subscription",
      "resource.azurerm_eventgrid_system_topic_event_subscription",
    ]
    from = "eventhub_endpoint_id"
    to   = "eventhub_id"
  }

  migration "subscription-hybrid-connection" {
    blocks = [
      "resource.azurerm_eventgrid_event_subscription",
      "resource.azurerm_eventgrid_system_topic_event_subscription",
    ]
    from = "hybrid_connection_endpoint_id"
    to   = "hybrid_connection_id"
  }

  migration "subscription-service-bus-queue" {
    blocks = [
      "resource.azurerm_eventgrid_event_subscription",
      "resource.azurerm_eventgrid_system_topic_event_subscription",
    ]
    from = "service_bus_queue_endpoint_id"
    to   = "service_bus_queue_id"
  }

  migration "subscription-service-bus-topic" {
    blocks = [
      "resource.azurerm_eventgrid_event_subscription",
      "resource.azurerm_eventgrid_system_topic_event_subscription",
    ]
    from = "service_bus_topic_endpoint_id"
    to   = "service_bus_topic_id"
  }

  migration "metric-resource-id" {
    blocks = ["resource.azurerm_eventgrid_system_topic", "data.azurerm_eventgrid_system_topic"]
    from   = "metric_arm_resource_id"
    to     = "metric_resource_id"
  }

  migration "data-source-resource-id" {
    blocks = ["data.azurerm_eventgrid_system_topic"]
    from   = "source_arm_resource_id"
    to     = "source_resource_id"
  }

  migration "hdinsight-storage-account" {
    blocks = [
      "resource.azurerm_hdinsight_*_cluster.*.storage_account",
      "resource.azurerm_hdinsight_*_cluster.*.storage_account_gen2",
    ]
    from = "storage_resource_id"
    to   = "storage_account_id"
  }

  migration "hdinsight-identity" {
    blocks = ["resource.azurerm_hdinsight_*_cluster.*.storage_account_gen2"]
    from   = "managed_identity_resource_id"
    to     = "user_assigned_identity_id"
  }

  migration "storage-container-url" {
    blocks = ["resource.azurerm_hdinsight_*_cluster.*.storage_account"]
    from   = "storage_container_id"
    to     = "storage_container_url"
    help   = "use the container's `url`: its `id` is no longer a URL"
    reference {
      types = ["azurerm_storage_container", "data.azurerm_storage_container"]
      from  = "id"
      to    = "url"
    }
  }

  migration "recommendations" {
    blocks = ["resource.azurerm_iot_security_solution"]
    from   = "recommendations_enabled"
    to     = "recommendations"
  }

  migration "automatic-rollback-enabled" {
    blocks = ["resource.azurerm_*_virtual_machine_scale_set.*.automatic_os_upgrade_policy"]
    from   = "disable_automatic_rollback"
    to     = "automatic_rollback_enabled"
    value  = !old
  }

  migration "automatic-os-upgrade-enabled" {
    blocks = ["resource.azurerm_*_virtual_machine_scale_set.*.automatic_os_upgrade_policy"]
    from   = "enable_automatic_os_upgrade"
    to     = "automatic_os_upgrade_enabled"
  }

  migration "disk-iops-read-write" {
    blocks = ["resource.azurerm_*_virtual_machine_scale_set.*.data_disk"]
    from   = "ultra_ssd_disk_iops_read_write"
    to     = "disk_iops_read_write"
  }

  migration "disk-mbps-read-write" {
    blocks = ["resource.azurerm_*_virtual_machine_scale_set.*.data_disk"]
    from   = "ultra_ssd_disk_mbps_read_write"
    to     = "disk_mbps_read_write"
  }

  migration "scale-set-accelerated-networking" {
    blocks = [
      "resource.azurerm_*_virtual_machine_scale_set.*.network_interface",
      "data.azurerm_virtual_machine_scale_set.*.network_interface",
    ]
    from = "enable_accelerated_networking"
    to   = "accelerated_networking_enabled"
  }

  migration "scale-set-ip-forwarding" {
    blocks = [
      "resource.azurerm_*_virtual_machine_scale_set.*.network_interface",
      "data.azurerm_virtual_machine_scale_set.*.network_interface",
    ]
    from = "enable_ip_forwarding"
    to   = "ip_forwarding_enabled"
  }

  migration "scale-set-automatic-updates" {
    blocks = [
      "resource.azurerm_windows_virtual_machine_scale_set",
      "resource.azurerm_orchestrated_virtual_machine_scale_set.*.os_profile.windows_configuration",
    ]
    from = "enable_automatic_updates"
    to   = "automatic_updates_enabled"
  }

  migration "virtual-machine-size" {
    blocks  = ["resource.azurerm_orchestrated_virtual_machine_scale_set.*.sku_profile"]
    from    = "vm_sizes"
    to      = "virtual_machine_size"
    content = ["name = each.value"]
  }

  migration "linked-workspace-id" {
    blocks = ["resource.azurerm_log_analytics_linked_storage_account"]
    from   = "workspace_resource_id"
    to     = "workspace_id"
  }

  migration "internet-ingestion-access-type" {
    blocks = ["resource.azurerm_log_analytics_workspace"]
    from   = "internet_ingestion_enabled"
    to     = "internet_ingestion_access_type"
    value  = old ? "Enabled" : "Disabled"
  }

  migration "internet-query-access-type" {
    blocks = ["resource.azurerm_log_analytics_workspace"]
    from   = "internet_query_enabled"
    to     = "internet_query_access_type"
    value  = old ? "Enabled" : "Disabled"
  }

  migration "database-email-admins" {
    blocks = ["resource.azurerm_mssql_database.*.threat_detection_policy"]
    from   = "email_account_admins"
    to     = "email_account_admins_enabled"
    value  = old == "Enabled"
  }

  migration "server-email-admins" {
    blocks = ["resource.azurerm_mssql_server_security_alert_policy"]
    from   = "email_account_admins"
    to     = "email_account_admins_enabled"
  }

  migration "blob-storage-endpoint" {
    blocks = ["resource.azurerm_mssql_*_extended_auditing_policy"]
    from   = "storage_endpoint"
    to     = "blob_storage_endpoint"
  }

  migration "service-endpoint" {
    blocks  = ["resource.azurerm_subnet", "resource.azurerm_virtual_network.*.subnet"]
    from    = "service_endpoints"
    to      = "service_endpoint"
    value   = toset(old)
    content = ["service = each.value"]
  }

  migration "behaviour-on-match" {
    blocks = ["resource.azurerm_cdn_frontdoor_rule"]
    from   = "behavior_on_match"
    to     = "behaviour_on_match"
  }

  migration "data-key-vault-certificate-id" {
    blocks = ["data.azurerm_api_management.*.hostname_configuration.*"]
    from   = "key_vault_id"
    to     = "key_vault_certificate_id"
  }

  migration "data-minimum-version" {
    blocks = ["data.azurerm_cdn_frontdoor_custom_domain.*.tls"]
    from   = "minimum_tls_version"
    to     = "minimum_version"
  }

  migration "data-outbound-tcp-reset" {
    blocks = ["data.azurerm_lb_outbound_rule"]
    from   = "enable_tcp_reset"
    to     = "tcp_reset_enabled"
  }

  migration "data-bgp" {
    blocks = ["data.azurerm_virtual_network_gateway", "data.azurerm_virtual_network_gateway_connection"]
    from   = "enable_bgp"
    to     = "bgp_enabled"
  }

  migration "data-batched-operations" {
    blocks = [
      "data.azurerm_servicebus_queue",
      "data.azurerm_servicebus_subscription",
      "data.azurerm_servicebus_topic",
    ]
    from = "enable_batched_operations"
    to   = "batched_operations_enabled"
  }

  migration "data-express" {
    blocks = ["data.azurerm_servicebus_queue", "data.azurerm_servicebus_topic"]
    from   = "enable_express"
    to     = "express_enabled"
  }

  migration "data-partitioning" {
    blocks = ["data.azurerm_servicebus_queue", "data.azurerm_servicebus_topic"]
    from   = "enable_partitioning"
    to     = "partitioning_enabled"
  }

  migration "storage-id" {
    blocks = [
      "resource.azurerm_storage_container",
      "data.azurerm_storage_container",
      "resource.azurerm_storage_queue",
      "data.azurerm_storage_queue",
      "resource.azurerm_storage_share",
      "data.azurerm_storage_share",
    ]
    from = "resource_manager_id"
    to   = "id"
  }

  migration "hsm-key" {
    blocks = [
      "resource.azurerm_cosmosdb_account",
      "resource.azurerm_disk_encryption_set",
      "resource.azurerm_mssql_*_transparent_data_encryption",
      "resource.azurerm_mysql_flexible_server.*.customer_managed_key",
      "resource.azurerm_storage_account.*.customer_managed_key",
      "resource.azurerm_storage_account_customer_managed_key",
    ]
    from = "managed_hsm_key_id"
    to   = "key_vault_key_id"
  }

  migration "record-zone" {
    blocks = ["resource.azurerm_private_dns_*_record"]
    from   = "zone_name"
    to     = "private_dns_zone_id"
    drops  = "resource_group_name"
    reference {
      types = ["azurerm_private_dns_zone", "data.azurerm_private_dns_zone"]
      from  = "name"
      to    = "id"
    }
  }

  migration "link-zone" {
    blocks = ["resource.azurerm_private_dns_zone_virtual_network_link"]
    from   = "private_dns_zone_name"
    to     = "private_dns_zone_id"
    drops  = "resource_group_name"
    reference {
      types = ["azurerm_private_dns_zone", "data.azurerm_private_dns_zone"]
      from  = "name"
      to    = "id"
    }
  }

  migration "zone-resource-group" {
    blocks = [
      "resource.azurerm_private_dns_*_record",
      "resource.azurerm_private_dns_zone_virtual_network_link",
    ]
    from    = "resource_group_name"
    to      = "private_dns_zone_id"
    by_hand = "replace `resource_group_name` and the zone name with `private_dns_zone_id`"
  }

  migration "hub-namespace" {
    blocks = ["resource.azurerm_eventhub"]
    from   = "namespace_name"
    to     = "namespace_id"
    drops  = "resource_group_name"
    reference {
      types = ["azurerm_eventhub_namespace", "data.azurerm_eventhub_namespace"]
      from  = "name"
      to    = "id"
    }
  }

  migration "bus-namespace" {
    blocks = [
      "data.azurerm_servicebus_namespace_*",
      "data.azurerm_servicebus_queue",
      "data.azurerm_servicebus_topic",
    ]
    from  = "namespace_name"
    to    = "namespace_id"
    drops = "resource_group_name"
    reference {
      types = ["azurerm_servicebus_namespace", "data.azurerm_servicebus_namespace"]
      from  = "name"
      to    = "id"
    }
  }

  migration "blob-container" {
    blocks = ["resource.azurerm_storage_blob", "data.azurerm_storage_blob"]
    from   = "storage_container_name"
    to     = "storage_container_id"
    drops  = "storage_account_name"
    reference {
      types = ["azurerm_storage_container", "data.azurerm_storage_container"]
      from  = "name"
      to    = "id"
    }
  }

  migration "blob-account" {
    blocks  = ["resource.azurerm_storage_blob", "data.azurerm_storage_blob"]
    from    = "storage_account_name"
    to      = "storage_container_id"
    by_hand = "replace it and `storage_container_name` with the container's `id`"
  }

  migration "table-account" {
    blocks = [
      "resource.azurerm_storage_table",
      "data.azurerm_storage_table",
      "data.azurerm_storage_container",
      "data.azurerm_storage_share",
    ]
    from    = "storage_account_name"
    to      = "storage_account_id"
    derived = ["id"]
    help    = "set `storage_account_id` instead; this resource's own `id` will change from a URL to a resource ID"
    reference {
      types = ["azurerm_storage_account", "data.azurerm_storage_account"]
      from  = "name"
      to    = "id"
    }
  }

  migration "latest-storage-key" {
    blocks = ["resource.azurerm_storage_account_customer_managed_key"]
    from   = "key_name"
    to     = "key_vault_key_id"
    where  = self.key_version == null
    drops  = "key_vault_id"
    reference {
      types = ["azurerm_key_vault_key", "data.azurerm_key_vault_key"]
      from  = "name"
      to    = "versionless_id"
    }
  }

  migration "pinned-storage-key" {
    blocks = ["resource.azurerm_storage_account_customer_managed_key"]
    from   = "key_version"
    to     = "key_vault_key_id"
    drops  = ["key_name", "key_vault_id"]
    reference {
      types = ["azurerm_key_vault_key", "data.azurerm_key_vault_key"]
      from  = "version"
      to    = "id"
    }
  }

  migration "disabled-metric" {
    blocks = ["resource.azurerm_monitor_diagnostic_setting"]
    from   = "metric"
    to     = null
    keep   = ["category", "retention_policy"]
    help   = "add an `enabled_metric` block for each enabled category, and drop `retention_policy`"

    example = "metric {\ncategory = \"AllMetrics\"\nenabled = false\n}"

    item "enabled" {
      required = true
      only     = [false]
    }
  }

  migration "queue-properties" {
    blocks    = ["resource.azurerm_storage_account"]
    from      = "queue_properties"
    to        = ""
    keep      = ["cors_rule", "logging"]
    help      = "remove any disabled metrics blocks, and remove `enabled` from the rest"
    needs_any = ["cors_rule", "hour_metrics", "logging", "minute_metrics"]

    example = "queue_properties {\nlogging {\nread = true\nwrite = true\ndelete = true\nversion = \"1.0\"\n}\n}"

    item "hour_metrics" {
      keep = ["include_apis", "retention_policy_days", "version"]
      item "enabled" {
        only = [true]
        to   = null
      }
    }
    item "minute_metrics" {
      keep = ["include_apis", "retention_policy_days", "version"]
      item "enabled" {
        only = [true]
        to   = null
      }
    }
    resource {
      type = "azurerm_storage_account_queue_properties"
      link = "storage_account_id"
    }
  }

  migration "probe-grace-period" {
    blocks = [
      "resource.azurerm_container_app*.*.template.container.*_probe",
      "data.azurerm_container_app.*.template.container.*_probe",
    ]
    from = "termination_grace_period_seconds"
    to   = null
  }

  migration "trust-policy" {
    blocks = ["resource.azurerm_container_registry"]
    from   = "trust_policy_enabled"
    to     = null
    only   = [false]
    help   = "the service no longer supports content trust"
  }

  migration "immutable-backups" {
    blocks = [
      "resource.azurerm_mssql_*database.*.long_term_retention_policy",
      "data.azurerm_mssql_managed_database.*.long_term_retention_policy",
    ]
    from = "immutable_backups_enabled"
    to   = null
    only = [false]
    help = "the provider no longer manages this setting"
  }

  migration "backup-encryption" {
    blocks = ["resource.azurerm_mssql_virtual_machine.*.auto_backup"]
    from   = "encryption_enabled"
    to     = null
    help   = "backups are encrypted if `encryption_password` is set"
    only   = [true]
  }

  migration "fusion-name" {
    blocks = ["resource.azurerm_sentinel_alert_rule_fusion"]
    from   = "name"
    to     = null
  }

  migration "nginx-diagnose-support" {
    blocks = ["resource.azurerm_nginx_deployment", "data.azurerm_nginx_deployment"]
    from   = ["diagnose_support_enabled", "managed_resource_group"]
    to     = null
  }

  migration "log-retention" {
    blocks = ["resource.azurerm_monitor_*diagnostic_setting.*.enabled_log"]
    from   = "retention_policy"
    to     = null
    keep   = ["days"]
    help   = "use an `azurerm_storage_management_policy` instead"
    item "enabled" {
      required = true
      only     = [false]
      to       = null
    }
  }

  migration "automatic-update" {
    blocks = ["resource.azurerm_site_recovery_protection_container_mapping.*.automatic_update"]
    from   = "enabled"
    to     = null
    only   = [true]
    help   = "to turn it off, remove the whole `automatic_update` block"
  }

  migration "authentication-certificate" {
    blocks = [
      "resource.azurerm_application_gateway",
      "resource.azurerm_application_gateway.*.backend_http_settings",
      "data.azurerm_application_gateway",
      "data.azurerm_application_gateway.*.backend_http_settings",
    ]
    from    = "authentication_certificate"
    by_hand = "use `trusted_root_certificate` and `trusted_root_certificate_names`, which need a v2 SKU"
  }

  migration "pool-certificate" {
    blocks  = ["resource.azurerm_batch_pool", "data.azurerm_batch_pool"]
    from    = "certificate"
    by_hand = "install the certificates from a key vault with an `extensions` block"
  }

  migration "kusto-network" {
    blocks  = ["resource.azurerm_kusto_cluster"]
    from    = "virtual_network_configuration"
    by_hand = "use an `azurerm_private_endpoint` instead"
  }

  migration "ruby-version" {
    blocks = [
      "resource.azurerm_linux_web_app*.*.site_config.application_stack",
      "data.azurerm_linux_web_app.*.site_config.application_stack",
    ]
    from    = "ruby_version"
    by_hand = "run the application from a container, with `docker_image_name`"
  }

  migration "mysql-public-access" {
    blocks  = ["resource.azurerm_mysql_flexible_server"]
    from    = "public_network_access_enabled"
    to      = "public_network_access"
    by_hand = "compare it with `Enabled`"
  }

  migration "data-logic-app-public-access" {
    blocks  = ["data.azurerm_logic_app_standard.*.site_config"]
    from    = "public_network_access_enabled"
    by_hand = "compare `public_network_access` of the data source with `Enabled`"
  }

  migration "mount-target" {
    blocks  = ["resource.azurerm_netapp_volume", "data.azurerm_netapp_volume"]
    from    = "mount_ip_addresses"
    to      = "mount_target"
    by_hand = "read `mount_target[*].ip_address`"
  }

  migration "data-service-endpoint" {
    blocks  = ["data.azurerm_subnet"]
    from    = "service_endpoints"
    to      = "service_endpoint"
    by_hand = "read `service_endpoint[*].service`"
  }

  migration "balancer-frontend" {
    blocks  = ["resource.azurerm_lb"]
    from    = ["public_ip_address_id", "subnet_id"]
    by_hand = "use the attribute of a `frontend_ip_configuration`"
  }

  migration "nginx-logging" {
    blocks  = ["resource.azurerm_nginx_deployment", "data.azurerm_nginx_deployment"]
    from    = "logging_storage_account"
    by_hand = "use an `azurerm_monitor_diagnostic_setting` instead"
  }

  migration "protected-content" {
    blocks  = ["data.azurerm_nginx_configuration.*.protected_file"]
    from    = "content"
    by_hand = "the service no longer returns it; `content_hash` shows changes"
  }

  migration "replicated-interface" {
    blocks = ["resource.azurerm_site_recovery_replicated_vm.*.network_interface"]
    from = [
      "failover_test_public_ip_address_id",
      "failover_test_static_ip",
      "failover_test_subnet_name",
      "recovery_load_balancer_backend_address_pool_ids",
      "recovery_public_ip_address_id",
      "target_static_ip",
      "target_subnet_name",
    ]
    to      = "ip_configuration"
    by_hand = "move it into that block, whose `name` must match the source's IP configuration"
  }

  migration "rule-request-header" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.actions"]
    from    = "request_header_action"
    to      = "modify_request_header"
    by_hand = "`header_action` is now `operator`, and `value` is `header_value`"
  }

  migration "rule-response-header" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.actions"]
    from    = "response_header_action"
    to      = "modify_response_header"
    by_hand = "`header_action` is now `operator`, and `value` is `header_value`"
  }

  migration "rule-route-override" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.actions"]
    from    = "route_configuration_override_action"
    to      = "route_configuration_override"
    by_hand = "its arguments move into the blocks `caching` and `origin_group`"
  }

  migration "rule-redirect" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.actions"]
    from    = "url_redirect_action"
    to      = "url_redirect"
    by_hand = "`destination_hostname` is now `destination_host_name`; omit empty strings"
  }

  migration "rule-rewrite" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.actions"]
    from    = "url_rewrite_action"
    to      = "url_rewrite"
    by_hand = "`destination` is now `destination_path`, and `preserve_unmatched_path` ends with `_enabled`"
  }

  migration "rule-conditions" {
    blocks = ["resource.azurerm_cdn_frontdoor_rule.*.conditions"]
    from = [
      "client_port_condition",
      "host_name_condition",
      "http_version_condition",
      "query_string_condition",
      "remote_address_condition",
      "request_body_condition",
      "request_header_condition",
      "request_method_condition",
      "request_scheme_condition",
      "server_port_condition",
      "socket_address_condition",
      "ssl_protocol_condition",
    ]
    by_hand = "drop `_condition`; `match_values` is now `values`, and `negate_condition` is an `operator` that starts with `Not`"
  }

  migration "rule-request-cookies" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.conditions"]
    from    = "cookies_condition"
    to      = "request_cookies"
    by_hand = "`match_values` is now `values`, and `negate_condition` is an `operator` that starts with `Not`"
  }

  migration "rule-device-type" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.conditions"]
    from    = "is_device_condition"
    to      = "device_type"
    by_hand = "`match_values` is now `values`, and `negate_condition` is an `operator` that starts with `Not`"
  }

  migration "rule-post-argument" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.conditions"]
    from    = "post_args_condition"
    to      = "post_argument"
    by_hand = "`match_values` is now `values`, and `negate_condition` is an `operator` that starts with `Not`"
  }

  migration "rule-request-url" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.conditions"]
    from    = "request_uri_condition"
    to      = "request_url"
    by_hand = "`match_values` is now `values`, and `negate_condition` is an `operator` that starts with `Not`"
  }

  migration "rule-request-file-extension" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.conditions"]
    from    = "url_file_extension_condition"
    to      = "request_file_extension"
    by_hand = "`match_values` is now `values`, and `negate_condition` is an `operator` that starts with `Not`"
  }

  migration "rule-request-filename" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.conditions"]
    from    = "url_filename_condition"
    to      = "request_filename"
    by_hand = "`match_values` is now `values`, and `negate_condition` is an `operator` that starts with `Not`"
  }

  migration "rule-request-path" {
    blocks  = ["resource.azurerm_cdn_frontdoor_rule.*.conditions"]
    from    = "url_path_condition"
    to      = "request_path"
    by_hand = "`match_values` is now `values`, and `negate_condition` is an `operator` that starts with `Not`"
  }

  migration "postgresql" {
    blocks = [
      "resource.azurerm_postgresql_active_directory_administrator",
      "resource.azurerm_postgresql_configuration",
      "resource.azurerm_postgresql_database",
      "resource.azurerm_postgresql_firewall_rule",
      "resource.azurerm_postgresql_server",
      "resource.azurerm_postgresql_server_key",
      "resource.azurerm_postgresql_virtual_network_rule",
      "data.azurerm_postgresql_server",
    ]
    by_hand = "migrate the data to an `azurerm_postgresql_flexible_server`"
  }

  migration "postgresql-backup" {
    blocks = [
      "resource.azurerm_data_protection_backup_instance_postgresql",
      "resource.azurerm_data_protection_backup_policy_postgresql",
    ]
    to      = "*_flexible_server"
    by_hand = "the service is retired; back up a flexible server"
  }

  migration "packet-capture" {
    blocks  = ["resource.azurerm_network_packet_capture"]
    to      = "azurerm_virtual_machine_packet_capture"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "restore-points" {
    blocks  = ["resource.azurerm_restore_point_collection"]
    to      = "azurerm_virtual_machine_restore_point_collection"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "source-control-token" {
    blocks  = ["resource.azurerm_app_service_source_control_token"]
    to      = "azurerm_source_control_token"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "custom-location" {
    blocks  = ["resource.azurerm_extended_custom_location"]
    to      = "azurerm_extended_location_custom_location"
    by_hand = "renaming would destroy the resource; remove it from the state and import it as the new type"
  }

  migration "data-redis-enterprise" {
    blocks  = ["data.azurerm_redis_enterprise_database"]
    to      = "azurerm_managed_redis"
    by_hand = "read `default_database` of the new instance"
  }

  migration "retired" {
    blocks = [
      "resource.azurerm_automation_software_update_configuration",
      "resource.azurerm_batch_certificate",
      "resource.azurerm_hpc_cache*",
      "resource.azurerm_maps_creator",
      "resource.azurerm_orbital_*",
      "resource.azurerm_security_center_auto_provisioning",
      "resource.azurerm_voice_services_*",
      "data.azurerm_batch_certificate",
    ]
    by_hand = "this service was retired without a replacement; remove it from your code and state"
  }

  migration "storage-tls" {
    blocks  = ["resource.azurerm_storage_account"]
    from    = "min_tls_version"
    rejects = ["TLS1_0", "TLS1_1"]
    by_hand = "use TLS 1.2, once all clients support it"
  }

  migration "minimum-tls" {
    blocks = [
      "resource.azurerm_eventhub_namespace",
      "resource.azurerm_mssql_managed_instance",
      "resource.azurerm_mssql_server",
      "resource.azurerm_redis_cache",
      "resource.azurerm_servicebus_namespace",
    ]
    from    = "minimum_tls_version"
    rejects = ["1.0", "1.1", "Disabled"]
    by_hand = "use TLS 1.2, once all clients support it"
  }

  migration "logic-app-tls" {
    blocks  = ["resource.azurerm_logic_app_standard.*.site_config"]
    from    = ["min_tls_version", "scm_min_tls_version"]
    rejects = ["1.0", "1.1"]
    by_hand = "use TLS 1.2, once all clients support it"
  }

  migration "cosmosdb-tls" {
    blocks  = ["resource.azurerm_cosmosdb_account"]
    from    = "minimal_tls_version"
    rejects = ["Tls", "Tls11"]
    by_hand = "use TLS 1.2, once all clients support it"
  }

  migration "cdn-tls" {
    blocks  = ["resource.azurerm_cdn_endpoint_custom_domain.*.*_managed_https"]
    from    = "tls_version"
    rejects = ["None", "TLS10"]
    by_hand = "use TLS 1.2, once all clients support it"
  }

  migration "remote-debugging" {
    blocks  = ["resource.azurerm_*_function_app*.*.site_config", "resource.azurerm_*_web_app*.*.site_config"]
    from    = "remote_debugging_version"
    rejects = ["VS2017", "VS2019"]
    by_hand = "use `VS2022`"
  }

  migration "grafana-sku" {
    blocks  = ["resource.azurerm_dashboard_grafana"]
    from    = "sku"
    rejects = ["Essential"]
    by_hand = "use `Standard`"
  }

  migration "grafana-11" {
    blocks  = ["resource.azurerm_dashboard_grafana"]
    from    = "grafana_major_version"
    rejects = ["11"]
    by_hand = "upgrade the instance to version 12"
  }

  migration "spark-3" {
    blocks  = ["resource.azurerm_synapse_spark_pool"]
    from    = "spark_version"
    rejects = ["3.2", "3.3"]
    by_hand = "upgrade the pool to 3.4 or later"
  }

  migration "proxy-default" {
    blocks  = ["resource.azurerm_mssql_managed_instance"]
    from    = "proxy_override"
    rejects = ["Default"]
    by_hand = "set `Proxy` or `Redirect`, whichever the instance uses"
  }

  migration "static-app-identity" {
    blocks  = ["resource.azurerm_static_web_app.*.identity"]
    from    = "type"
    rejects = ["SystemAssigned, UserAssigned"]
    by_hand = "choose one of the two kinds"
  }

  migration "host-license" {
    blocks  = ["resource.azurerm_dedicated_host"]
    from    = "license_type"
    rejects = ["None"]
    value   = old == "None" ? null : old
  }

  migration "connection-client" {
    blocks  = ["resource.azurerm_spring_cloud_connection"]
    from    = "client_type"
    rejects = ["none"]
    value   = old == "none" ? null : old
  }

  migration "automation-action" {
    blocks  = ["resource.azurerm_security_center_automation.*.action"]
    from    = "type"
    rejects = ["eventhub", "loganalytics", "logicapp"]
    value   = lookup({ eventhub = "EventHub", loganalytics = "Workspace", logicapp = "LogicApp" }, old, old)
  }

  migration "rbac-default" {
    blocks   = ["resource.azurerm_key_vault"]
    from     = "rbac_authorization_enabled"
    default  = false
    where    = self.enable_rbac_authorization == null
    required = true
  }

  migration "node-provisioning" {
    blocks   = ["resource.azurerm_kubernetes_cluster"]
    from     = "node_provisioning_profile"
    default  = "Manual"
    to       = "node_provisioning_profile.mode"
    required = true
  }

  migration "global-routing-default" {
    blocks   = ["resource.azurerm_container_registry.*.georeplications"]
    from     = "global_endpoint_routing_enabled"
    default  = false
    where    = self.regional_endpoint_enabled == null
    required = true
  }

  migration "data-location" {
    blocks   = ["resource.azurerm_communication_service"]
    from     = "data_location"
    default  = "United States"
    required = true
  }

  migration "logs-destination" {
    blocks           = ["resource.azurerm_container_app_environment"]
    from             = "logs_destination"
    default          = "log-analytics"
    where            = self.log_analytics_workspace_id != null
    required         = true
    resource_example = "log_analytics_workspace_id = \"example\""
  }

  migration "firewall-plan" {
    blocks = [
      "resource.azurerm_palo_alto_next_generation_firewall_virtual_*_panorama",
      "resource.azurerm_palo_alto_next_generation_firewall_virtual_*_local_rulestack",
    ]
    from    = "plan_id"
    default = "panw-cloud-ngfw-payg"
    help    = "new firewalls need `panw-cngfw-payg`"
  }

  migration "embedded-mode" {
    blocks  = ["resource.azurerm_powerbi_embedded"]
    from    = "mode"
    default = "Gen1"
    help    = "another mode replaces the capacity, but new ones need `Gen2`"
  }

  migration "mysql-driver" {
    blocks  = ["resource.azurerm_data_factory_linked_service_mysql"]
    from    = "driver_version"
    default = "V1"
    help    = "new linked services need `V2`"
  }

  migration "registrations" {
    blocks  = ["provider.azurerm"]
    from    = "resource_provider_registrations"
    default = "legacy"
    where   = self.skip_provider_registration == null
    by_hand = true
    help    = "existing registrations stay; for a new subscription, list what it needs in `resource_providers_to_register`"
  }

  migration "public-nested-items" {
    blocks  = ["resource.azurerm_storage_account"]
    from    = "allow_nested_items_to_be_public"
    default = true
    by_hand = true
    help    = "the new default `false` makes public containers private"
  }

  migration "oidc-issuer" {
    blocks  = ["resource.azurerm_kubernetes_cluster"]
    from    = "oidc_issuer_enabled"
    default = false
    by_hand = true
    help    = "the next apply turns the issuer on, which cannot be undone"
  }

  migration "proxy-override" {
    blocks  = ["resource.azurerm_mssql_managed_instance"]
    from    = "proxy_override"
    default = "Default"
    by_hand = true
    help    = "the new default `Redirect` needs the ports 11000 to 11999"
  }

  migration "logic-app-access" {
    blocks  = ["resource.azurerm_logic_app_standard"]
    from    = "public_network_access"
    default = null
    by_hand = true
    help    = "the new default `Enabled` opens an app whose access was turned off in Azure"
  }
}
