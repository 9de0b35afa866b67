release "5.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/google/5.0.0/docs"

  migration "alloydb-network" {
    blocks = ["resource.google_alloydb_cluster"]
    from   = "network"
    to     = "network_config.network"
  }

  migration "binary-authorization" {
    blocks = ["resource.google_container_cluster.*.binary_authorization"]
    from   = "enabled"
    to     = "evaluation_mode"
    value  = old ? "PROJECT_SINGLETON_POLICY_ENFORCE" : "DISABLED"
  }

  migration "firewall-logging" {
    blocks = ["resource.google_compute_firewall"]
    from   = "enable_logging"
    to     = "log_config.metadata"
    only   = [true]
    value  = "INCLUDE_ALL_METADATA"
    help   = "a `log_config` block enables logging, so write it only if the value is `true`"
  }

  migration "filestore-zone" {
    blocks = ["resource.google_filestore_instance"]
    from   = "zone"
    to     = "location"
  }

  # The provider keeps the policy if both durations are equal.
  migration "bigtable-max-age" {
    blocks = ["resource.google_bigtable_gc_policy.*.max_age"]
    from   = "days"
    to     = "duration"
    value  = "${old * 24}h"
  }

  migration "bigtable-instance-type" {
    blocks = ["resource.google_bigtable_instance"]
    from   = "instance_type"
    to     = null
    only   = ["PRODUCTION"]
  }

  migration "mesh-management" {
    blocks = ["resource.google_gke_hub_feature_membership.*.mesh"]
    from   = "control_plane"
    to     = "management"
    only   = ["AUTOMATIC", "MANUAL"]
    value  = old == "AUTOMATIC" ? "MANAGEMENT_AUTOMATIC" : "MANAGEMENT_MANUAL"
    help   = "the new values are `MANAGEMENT_AUTOMATIC` and `MANAGEMENT_MANUAL`"
  }

  migration "certificate-pem" {
    blocks  = ["resource.google_certificate_manager_certificate.*.self_managed"]
    from    = "certificate_pem"
    to      = "pem_certificate"
    by_hand = "renaming the argument replaces the certificate"
  }

  migration "private-key-pem" {
    blocks  = ["resource.google_certificate_manager_certificate.*.self_managed"]
    from    = "private_key_pem"
    to      = "pem_private_key"
    by_hand = "renaming the argument replaces the certificate"
  }

  migration "access-approval-project" {
    blocks  = ["resource.google_project_access_approval_settings"]
    from    = "project"
    to      = "project_id"
    by_hand = true
  }
}

release "5.41.0" {
  source = "https://registry.terraform.io/providers/hashicorp/google/latest/docs/guides/version_6_upgrade"

  migration "skip-delete" {
    blocks = ["resource.google_project"]
    from   = "skip_delete"
    to     = "deletion_policy"
    needs  = "not-null"
    value  = old ? "ABANDON" : "DELETE"
  }

  migration "relay-mode" {
    blocks = ["resource.google_container_cluster.*.monitoring_config.advanced_datapath_observability_config"]
    from   = "relay_mode"
    to     = "enable_relay"
    needs  = "not-null"
    only   = ["DISABLED"]
    value  = false
    help   = "`enable_relay = true` does not create a load balancer for the relay; define your own"
  }

  migration "partition-filter" {
    blocks  = ["resource.google_bigquery_table.*.time_partitioning"]
    from    = "require_partition_filter"
    by_hand = "move the argument out of `time_partitioning` to the top level of the resource"
  }
}

release "6.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/google/latest/docs/guides/version_6_upgrade"

  migration "no-age" {
    blocks = ["resource.google_storage_bucket.*.lifecycle_rule.condition"]
    where  = self.age == null || self.age == 0
    from   = "no_age"
    to     = "send_age_if_zero"
    needs  = "not-null"
    value  = !old
  }

  migration "no-age-with-age" {
    blocks = ["resource.google_storage_bucket.*.lifecycle_rule.condition"]
    from   = "no_age"
    to     = "send_age_if_zero"
    needs  = "not-null"
    only   = [false]
    value  = true
    help   = "`no_age = true` ignored `age`; remove both to keep the rule unchanged"
  }

  migration "zero-age" {
    blocks  = ["resource.google_storage_bucket.*.lifecycle_rule.condition"]
    where   = self.age == 0 && self.no_age == null
    from    = "send_age_if_zero"
    default = true
    help    = "without it, `age = 0` is removed from the rule"

    example = "age = 0"
  }

  migration "no-secondary-ranges" {
    blocks = ["resource.google_compute_subnetwork"]
    from   = "secondary_ip_range"
    to     = null
    where  = length(self.secondary_ip_range) == 0
    adds   = ["send_secondary_ip_range_if_empty = true"]
    help   = "write a block for each range; to remove all ranges, set `send_secondary_ip_range_if_empty = true`"

    example = "secondary_ip_range = []"
  }

  migration "guest-accelerator" {
    blocks = [
      "resource.google_compute_instance", "resource.google_container_cluster.*.node_config",
      "resource.google_container_cluster.*.node_pool.node_config", "resource.google_container_node_pool.*.node_config",
    ]
    from    = "guest_accelerator"
    by_hand = "write a block for each accelerator; to remove all accelerators, write one with `count = 0`"
  }

  migration "table-resource-tags" {
    blocks = ["resource.google_bigquery_table"]
    from   = "allow_resource_tags_on_deletion"
    to     = null
  }

  migration "auxiliary-reservation" {
    blocks = ["resource.google_bigquery_reservation"]
    from   = "multi_region_auxiliary"
    to     = null
  }

  migration "sample-workflows" {
    blocks  = ["resource.google_integrations_client"]
    from    = "create_sample_workflows"
    to      = "create_sample_integrations"
    by_hand = "setting the new argument replaces an existing client"
  }

  migration "provision-gmek" {
    blocks = ["resource.google_integrations_client"]
    from   = "provision_gmek"
    to     = null
  }

  migration "datastore-index" {
    blocks  = ["resource.google_datastore_index"]
    to      = "google_firestore_index"
    by_hand = "remove the old resource from the state and import the object; renaming the type destroys it"
  }

  migration "identity-platform" {
    blocks  = ["resource.google_identity_platform_project_default_config"]
    to      = "google_identity_platform_config"
    by_hand = true
  }

  migration "iap-enabled" {
    blocks  = ["resource.google_compute_*backend_service.*.iap"]
    from    = "enabled"
    default = true
    help    = "the `iap` block alone no longer enables Identity-Aware Proxy"
  }

  migration "enable-relay" {
    blocks  = ["resource.google_container_cluster.*.monitoring_config.advanced_datapath_observability_config"]
    where   = self.relay_mode == null
    from    = "enable_relay"
    default = false
    help    = "the argument is now required"
  }

  migration "balancing-mode" {
    blocks  = ["resource.google_compute_region_backend_service.*.backend"]
    from    = "balancing_mode"
    default = "CONNECTION"
    help    = "the new default is `UTILIZATION`, which passthrough load balancers do not support"
  }

  migration "connection-draining" {
    blocks  = ["resource.google_compute_region_backend_service"]
    from    = "connection_draining_timeout_sec"
    default = 0
    help    = "the new default is 300 seconds"
  }

  migration "consecutive-errors" {
    blocks  = ["resource.google_compute_*backend_service.*.outlier_detection"]
    from    = "consecutive_errors"
    default = 5
    help    = "without a value, the setting is cleared"
  }

  migration "consecutive-gateway-failure" {
    blocks  = ["resource.google_compute_*backend_service.*.outlier_detection"]
    from    = "consecutive_gateway_failure"
    default = 5
    help    = "without a value, the setting is cleared"
  }

  migration "enforcing-consecutive-errors" {
    blocks  = ["resource.google_compute_*backend_service.*.outlier_detection"]
    from    = "enforcing_consecutive_errors"
    default = 100
    help    = "without a value, the setting is cleared"
  }

  migration "enforcing-success-rate" {
    blocks  = ["resource.google_compute_*backend_service.*.outlier_detection"]
    from    = "enforcing_success_rate"
    default = 100
    help    = "without a value, the setting is cleared"
  }

  migration "max-ejection-percent" {
    blocks  = ["resource.google_compute_*backend_service.*.outlier_detection"]
    from    = "max_ejection_percent"
    default = 10
    help    = "without a value, the setting is cleared"
  }

  migration "success-rate-minimum-hosts" {
    blocks  = ["resource.google_compute_*backend_service.*.outlier_detection"]
    from    = "success_rate_minimum_hosts"
    default = 5
    help    = "without a value, the setting is cleared"
  }

  migration "success-rate-request-volume" {
    blocks  = ["resource.google_compute_*backend_service.*.outlier_detection"]
    from    = "success_rate_request_volume"
    default = 100
    help    = "without a value, the setting is cleared"
  }

  migration "success-rate-stdev-factor" {
    blocks  = ["resource.google_compute_*backend_service.*.outlier_detection"]
    from    = "success_rate_stdev_factor"
    default = 1900
    help    = "without a value, the setting is cleared"
  }

  migration "project-deletion" {
    blocks  = ["resource.google_project"]
    where   = self.skip_delete == null
    from    = "deletion_policy"
    default = "DELETE"
    by_hand = true
    help    = "destroying or replacing the resource now fails unless `DELETE` is applied first"
  }

  migration "deletion-protection" {
    blocks = [
      "resource.google_active_directory_domain", "resource.google_cloud_run_v2_job",
      "resource.google_cloud_run_v2_service", "resource.google_folder",
    ]
    from    = "deletion_protection"
    default = false
    by_hand = true
    help    = "destroying or replacing the resource now fails unless `false` is applied first"
  }

  migration "redis-deletion" {
    blocks  = ["resource.google_redis_cluster"]
    from    = "deletion_protection_enabled"
    default = false
    by_hand = true
    help    = "destroying or replacing the resource now fails unless `false` is applied first"
  }

  migration "workstation-ssh" {
    blocks  = ["resource.google_workstations_workstation_config.*.host.gce_instance"]
    from    = "disable_ssh"
    default = false
    by_hand = true
    help    = "SSH access to the virtual machine is now disabled by default"
  }
}

release "6.0.1" {
  source = "https://registry.terraform.io/providers/hashicorp/google/latest/docs/guides/version_6_upgrade"

  migration "require-ssl" {
    blocks = ["resource.google_sql_database_instance.*.settings.ip_configuration"]
    from   = "require_ssl"
    to     = "ssl_mode"
    only   = [false]
    value  = "ALLOW_UNENCRYPTED_AND_ENCRYPTED"
    help   = "`true` becomes `TRUSTED_CLIENT_CERTIFICATE_REQUIRED`, or `ENCRYPTED_ONLY` for SQL Server"
  }

  migration "client-certificates" {
    blocks         = ["resource.google_sql_database_instance.*.settings.ip_configuration"]
    resource_where = startswith(self.database_version, "MYSQL") || startswith(self.database_version, "POSTGRES")
    from           = "require_ssl"
    to             = "ssl_mode"
    value          = old ? "TRUSTED_CLIENT_CERTIFICATE_REQUIRED" : "ALLOW_UNENCRYPTED_AND_ENCRYPTED"

    resource_example = "database_version = \"POSTGRES_15\""
  }

  migration "require-ssl-with-mode" {
    blocks = ["resource.google_sql_database_instance.*.settings.ip_configuration"]
    where  = self.ssl_mode != null
    from   = "require_ssl"
    to     = null

    example = "require_ssl = false\nssl_mode = \"ENCRYPTED_ONLY\""
  }
}

release "6.15.0" {
  source = "https://github.com/hashicorp/terraform-provider-google/blob/main/CHANGELOG.md"

  migration "network-id" {
    blocks = ["resource.google_compute_network"]
    from   = "numeric_id"
    to     = "network_id"
  }

  migration "data-network-id" {
    blocks  = ["data.google_compute_network"]
    from    = "numeric_id"
    to      = "network_id"
    by_hand = "the new attribute is a number, not a string"
  }
}

release "6.49.2" {
  source = "https://github.com/hashicorp/terraform-provider-google/blob/main/CHANGELOG.md"

  migration "backup-vault-force" {
    blocks = ["resource.google_backup_dr_backup_vault"]
    from   = "force_delete"
    to     = "ignore_inactive_datasources"
  }

  migration "gateway-location" {
    blocks = ["resource.google_beyondcorp_security_gateway"]
    from   = "location"
    to     = null
    only   = ["global"]
  }

  migration "memorystore-endpoints" {
    blocks  = ["resource.google_memorystore_instance"]
    from    = "desired_psc_auto_connections"
    to      = "desired_auto_created_endpoints"
    by_hand = "renaming the block can replace the instance"
  }

  migration "notebooks" {
    blocks  = ["resource.google_notebooks_instance", "resource.google_notebooks_runtime"]
    to      = "google_workbench_instance"
    by_hand = "migrate the instance and import it; renaming the type destroys it"
  }
}

release "7.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/google/latest/docs/guides/version_7_upgrade"

  migration "no-flow-logs" {
    blocks = ["resource.google_compute_subnetwork"]
    from   = "enable_flow_logs"
    to     = null
    only   = [false]
  }

  migration "flow-logs-with-config" {
    blocks = ["resource.google_compute_subnetwork"]
    where  = length(self.log_config) > 0
    from   = "enable_flow_logs"
    to     = null

    resource_example = "log_config { flow_sampling = 1 }"
  }

  migration "flow-logs" {
    blocks  = ["resource.google_compute_subnetwork"]
    from    = "enable_flow_logs"
    to      = "log_config"
    by_hand = "a `log_config` block enables flow logs, so write it only if the value is `true`"
  }

  migration "function-service" {
    blocks = ["resource.google_cloudfunctions2_function.*.service_config"]
    from   = "service"
    to     = null
  }

  migration "key-project" {
    blocks = ["data.google_service_account_key"]
    from   = "project"
    to     = null
  }

  migration "fewer-zones" {
    blocks = ["resource.google_memorystore_instance", "resource.google_redis_cluster"]
    from   = "allow_fewer_zones_deployment"
    to     = null
  }

  migration "membership-binauthz" {
    blocks = ["resource.google_gke_hub_feature_membership.*.configmanagement"]
    from   = "binauthz"
    to     = null
  }

  migration "keystore-certificates" {
    blocks = ["resource.google_apigee_keystores_aliases_key_cert_file"]
    from   = "certs_info"
    to     = null
  }

  migration "tpu-node" {
    blocks  = ["resource.google_tpu_node"]
    by_hand = "create a `google_tpu_v2_vm` with the google-beta provider"
  }

  migration "beyondcorp-application" {
    blocks  = ["resource.google_beyondcorp_application"]
    to      = "google_beyondcorp_security_gateway_application"
    by_hand = "remove the old resource from the state and import the object; renaming the type destroys it"
  }

  migration "docker-repository" {
    blocks  = ["resource.google_artifact_registry_repository.*.remote_repository_config.docker_repository"]
    where   = length(self.custom_repository) == 0
    from    = "public_repository"
    default = "DOCKER_HUB"
    help    = "without a value, the repository is replaced"
  }

  migration "maven-repository" {
    blocks  = ["resource.google_artifact_registry_repository.*.remote_repository_config.maven_repository"]
    where   = length(self.custom_repository) == 0
    from    = "public_repository"
    default = "MAVEN_CENTRAL"
    help    = "without a value, the repository is replaced"
  }

  migration "npm-repository" {
    blocks  = ["resource.google_artifact_registry_repository.*.remote_repository_config.npm_repository"]
    where   = length(self.custom_repository) == 0
    from    = "public_repository"
    default = "NPMJS"
    help    = "without a value, the repository is replaced"
  }

  migration "python-repository" {
    blocks  = ["resource.google_artifact_registry_repository.*.remote_repository_config.python_repository"]
    where   = length(self.custom_repository) == 0
    from    = "public_repository"
    default = "PYPI"
    help    = "without a value, the repository is replaced"
  }

  migration "disable-on-destroy" {
    blocks  = ["resource.google_project_service"]
    from    = "disable_on_destroy"
    default = true
    by_hand = true
    help    = "set `disable_on_destroy = true` to keep the old behavior, or `false` to leave the service enabled on destroy"
  }

  migration "alloydb-deletion" {
    blocks  = ["resource.google_alloydb_cluster"]
    from    = "deletion_protection"
    default = false
    by_hand = true
    help    = "destroying or replacing the resource now fails unless `false` is applied first"
  }

  migration "source-manager-deletion" {
    blocks  = ["resource.google_secure_source_manager_instance", "resource.google_secure_source_manager_repository"]
    from    = "deletion_policy"
    default = "DELETE"
    by_hand = true
    help    = "destroying or replacing the resource now fails unless `DELETE` is applied first"
  }
}

release "7.1.1" {
  source = "https://github.com/hashicorp/terraform-provider-google/blob/main/CHANGELOG.md"

  # In 7.0.0 to 7.1.0, applying the new name to an existing resource fails.
  migration "bigtable-iam-instance" {
    blocks = ["resource.google_bigtable_table_iam_*", "data.google_bigtable_table_iam_policy"]
    from   = "instance"
    to     = "instance_name"
  }
}

release "7.33.0" {
  source = "https://github.com/hashicorp/terraform-provider-google/blob/main/CHANGELOG.md"

  migration "mac-key" {
    blocks  = ["resource.google_public_ca_external_account_key"]
    from    = ["b64_mac_key", "b64url_mac_key"]
    to      = "mac_key"
    by_hand = "the new attribute can have a different encoding, and is empty for keys that older releases created"
  }

  migration "authz-principals" {
    blocks  = ["resource.google_network_security_authz_policy.*.http_rules.from.*sources.principals"]
    from    = ["contains", "exact", "ignore_case", "prefix", "suffix"]
    by_hand = "move the argument into a `principal` block"
  }

  migration "fhir-notifications" {
    blocks  = ["resource.google_healthcare_fhir_store"]
    from    = "notification_config"
    to      = "notification_configs"
    by_hand = true
  }

  migration "container-registry" {
    blocks  = ["resource.google_container_registry"]
    to      = "google_artifact_registry_repository"
    by_hand = "create a repository and copy the images to it"
  }
}
