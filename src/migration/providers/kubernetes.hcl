release "2.7.0" {
  source = "https://github.com/hashicorp/terraform-provider-kubernetes/blob/main/CHANGELOG.md"

  migration "versioned-data-sources" {
    blocks = [
      "data.kubernetes_config_map", "data.kubernetes_namespace", "data.kubernetes_persistent_volume_claim",
      "data.kubernetes_pod", "data.kubernetes_secret", "data.kubernetes_service", "data.kubernetes_service_account",
      "data.kubernetes_storage_class",
    ]
    to = "*_v1"
  }
}

release "2.38.0" {
  source = "https://github.com/hashicorp/terraform-provider-kubernetes/blob/main/CHANGELOG.md"

  # An empty block still causes the warning, because the argument has a default.
  migration "manifest-experiment" {
    blocks  = ["provider.kubernetes.experiments"]
    from    = "manifest_resource"
    by_hand = "remove the whole `experiments` block"
  }

  migration "manifest-wait" {
    blocks  = ["resource.kubernetes_manifest"]
    from    = "wait_for"
    to      = "wait"
    by_hand = "move `fields` into a `wait` block"
  }
}

release "3.0.0" {
  source = "https://github.com/hashicorp/terraform-provider-kubernetes/blob/main/CHANGELOG.md"

  migration "versioned-resources" {
    blocks = [
      "resource.kubernetes_api_service", "resource.kubernetes_cluster_role",
      "resource.kubernetes_cluster_role_binding", "resource.kubernetes_config_map", "resource.kubernetes_csi_driver",
      "resource.kubernetes_default_service_account", "resource.kubernetes_deployment", "resource.kubernetes_endpoints",
      "resource.kubernetes_ingress_class", "resource.kubernetes_job", "resource.kubernetes_limit_range",
      "resource.kubernetes_mutating_webhook_configuration", "resource.kubernetes_namespace",
      "resource.kubernetes_network_policy", "resource.kubernetes_persistent_volume",
      "resource.kubernetes_persistent_volume_claim", "resource.kubernetes_pod",
      "resource.kubernetes_pod_disruption_budget", "resource.kubernetes_priority_class",
      "resource.kubernetes_replication_controller", "resource.kubernetes_resource_quota", "resource.kubernetes_role",
      "resource.kubernetes_role_binding", "resource.kubernetes_secret", "resource.kubernetes_service",
      "resource.kubernetes_service_account", "resource.kubernetes_stateful_set", "resource.kubernetes_storage_class",
      "resource.kubernetes_validating_webhook_configuration",
    ]
    to      = "*_v1"
    by_hand = "renaming the type would destroy the resource; use a `removed` block with `destroy = false`, then import it"
  }

  migration "daemon-set" {
    blocks  = ["resource.kubernetes_daemonset"]
    to      = "kubernetes_daemon_set_v1"
    by_hand = "renaming the type would destroy the resource; use a `removed` block with `destroy = false`, then import it"
  }

  migration "beta-resources" {
    blocks = [
      "resource.kubernetes_certificate_signing_request", "resource.kubernetes_cron_job", "resource.kubernetes_ingress",
    ]
    to      = "*_v1"
    by_hand = "the arguments differ, and renaming the type destroys the object; remove it from the state and import it"
  }

  migration "autoscaler" {
    blocks  = ["resource.kubernetes_horizontal_pod_autoscaler"]
    to      = "*_v2"
    by_hand = "the arguments differ, and renaming the type destroys the object; remove it from the state and import it"
  }

  migration "ingress-data-source" {
    blocks  = ["data.kubernetes_ingress"]
    to      = "*_v1"
    by_hand = "the attributes of the backends differ"
  }

  migration "pod-security-policy" {
    blocks  = ["resource.kubernetes_pod_security_policy", "resource.kubernetes_pod_security_policy_v1beta1"]
    by_hand = "Kubernetes 1.25 removed this API; set Pod Security Admission labels on the namespace"
  }

  migration "default-secret" {
    blocks = [
      "resource.kubernetes_*service_account", "resource.kubernetes_*service_account_v1",
      "data.kubernetes_service_account*",
    ]
    from    = "default_secret_name"
    by_hand = "create a `kubernetes_secret_v1` of type `kubernetes.io/service-account-token` and use its name"
  }
}
