release "2.26.0" {
  source = "https://github.com/hashicorp/terraform-provider-azuread/blob/main/CHANGELOG.md"

  migration "feature-tags" {
    blocks = ["resource.azuread_service_principal"]
    from   = "features"
    to     = "feature_tags"
    item "custom_single_sign_on_app" { to = "custom_single_sign_on" }
    item "enterprise_application" { to = "enterprise" }
    item "gallery_application" { to = "gallery" }
    item "visible_to_users" {
      to    = "hide"
      value = !old
    }
  }

  migration "app-scope" {
    blocks = ["resource.azuread_directory_role_assignment"]
    from   = "app_scope_object_id"
    to     = "app_scope_id"
  }

  migration "directory-scope" {
    blocks = ["resource.azuread_directory_role_assignment"]
    from   = "directory_scope_object_id"
    to     = "directory_scope_id"
  }

  migration "role-member" {
    blocks  = ["resource.azuread_directory_role_member"]
    to      = "azuread_directory_role_assignment"
    by_hand = "remove the old resource from the state and import the object; renaming the type destroys it"
  }
}

release "2.44.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azuread/latest/docs/guides/3.0-upgrade-guide"

  migration "client-id" {
    blocks = [
      "resource.azuread_application", "data.azuread_application", "resource.azuread_service_principal",
      "data.azuread_service_principal",
    ]
    from = "application_id"
    to   = "client_id"
  }

  migration "client-ids" {
    blocks = ["data.azuread_service_principals"]
    from   = "application_ids"
    to     = "client_ids"
  }

  migration "authorized-client-id" {
    blocks = ["resource.azuread_application_pre_authorized"]
    from   = "authorized_app_id"
    to     = "authorized_client_id"
  }
}

release "2.46.0" {
  source = "https://github.com/hashicorp/terraform-provider-azuread/blob/main/CHANGELOG.md"

  # The `id` of the resource is a path since 2.44.0, and that of the data source since 2.46.0.
  migration "application-by-object-id" {
    blocks = [
      "resource.azuread_application_certificate", "resource.azuread_application_federated_identity_credential",
      "resource.azuread_application_password", "resource.azuread_application_pre_authorized",
    ]
    from = "application_object_id"
    to   = "application_id"
    reference {
      types = ["azuread_application", "azuread_application_registration", "data.azuread_application"]
      from  = "object_id"
      to    = "id"
    }
  }

  migration "application-by-id" {
    blocks = [
      "resource.azuread_application_certificate", "resource.azuread_application_federated_identity_credential",
      "resource.azuread_application_password", "resource.azuread_application_pre_authorized",
    ]
    from = "application_object_id"
    to   = "application_id"
    reference {
      types = ["azuread_application", "azuread_application_registration", "data.azuread_application"]
      from  = "id"
      to    = "id"
    }
  }

  # The old argument accepted an object ID or a path.
  migration "application-by-value" {
    blocks = [
      "resource.azuread_application_certificate", "resource.azuread_application_federated_identity_credential",
      "resource.azuread_application_password", "resource.azuread_application_pre_authorized",
    ]
    from  = "application_object_id"
    to    = "application_id"
    value = "/applications/${trimprefix(old, "/applications/")}"
  }

  migration "application-path" {
    blocks = ["resource.azuread_application_*"]
    from   = "application_id"
    reference {
      types = ["azuread_application", "azuread_application_registration", "data.azuread_application"]
      from  = "object_id"
      to    = "id"
    }
  }

  migration "application-object-id" {
    blocks = ["data.azuread_application", "data.azuread_directory_object"]
    from   = "object_id"
    reference {
      types = ["azuread_application", "azuread_application_registration", "data.azuread_application"]
      from  = "id"
      to    = "object_id"
    }
  }
}

release "3.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/azuread/latest/docs/guides/3.0-upgrade-guide"

  migration "relative-end-date" {
    blocks = [
      "resource.azuread_application_certificate", "resource.azuread_application_password",
      "resource.azuread_service_principal_certificate", "resource.azuread_service_principal_password",
    ]
    from    = "end_date_relative"
    to      = "end_date"
    by_hand = "use the current end date: any other value, such as one from `timestamp()`, replaces the credential"
  }

  migration "object-id" {
    blocks = [
      "resource.azuread_*", "data.azuread_*",
      "resource.azuread_access_package_assignment_policy.*.assignment_review_settings.reviewer",
      "resource.azuread_access_package_assignment_policy.*.requestor_settings.requestor",
      "resource.azuread_*_policy.*.approval_settings.approval_stage.*_approver",
      "resource.azuread_group_role_management_policy.*.activation_rules.approval_stage.primary_approver",
      "resource.azuread_synchronization_job_provision_on_demand.*.parameter.subject",
    ]
    from = [
      "group_id", "group_object_id", "manager_id", "member_object_id", "members", "object_id", "object_ids",
      "owner_object_id", "owners", "principal_id", "principal_object_id", "resource_object_id", "resource_origin_id",
      "resource_service_principal_object_id", "service_principal_object_id", "user_object_id",
    ]
    reference {
      types = [
        "azuread_group", "azuread_group_without_members", "azuread_service_principal", "azuread_user",
        "data.azuread_directory_object", "data.azuread_group", "data.azuread_service_principal", "data.azuread_user",
      ]
      from = "id"
      to   = "object_id"

      were_equal = true
    }
  }

  migration "conditional-access-object-id" {
    blocks = [
      "resource.azuread_conditional_access_policy.*.conditions.users",
      "resource.azuread_conditional_access_policy.*.conditions.client_applications",
    ]
    from = [
      "excluded_groups", "excluded_service_principals", "excluded_users", "included_groups",
      "included_service_principals", "included_users",
    ]
    reference {
      types = [
        "azuread_group", "azuread_group_without_members", "azuread_service_principal", "azuread_user",
        "data.azuread_directory_object", "data.azuread_group", "data.azuread_service_principal", "data.azuread_user",
      ]
      from = "id"
      to   = "object_id"
    }
  }

  migration "kubernetes-subject" {
    blocks = ["resource.kubernetes_*role_binding.*.subject", "resource.kubernetes_*role_binding_v1.*.subject"]
    from   = "name"
    reference {
      types = ["azuread_group", "azuread_user", "data.azuread_group", "data.azuread_user"]
      from  = "id"
      to    = "object_id"
    }
  }

  migration "role-object-id" {
    blocks = ["resource.azuread_administrative_unit_role_member", "resource.azuread_directory_role_*"]
    from   = ["role_definition_id", "role_id", "role_object_id"]
    reference {
      types = ["azuread_custom_directory_role", "azuread_directory_role"]
      from  = "id"
      to    = "object_id"

      were_equal = true
    }
  }

  migration "azurerm-object-id" {
    blocks = ["resource.azurerm_*", "data.azurerm_*"]
    from = [
      "access_policy", "access_policy_object_ids", "admin_object_ids", "administration_members",
    "lock_exclude_principals", "object_id", "principal_id", ]
    reference {
      types = [
        "azuread_group", "azuread_group_without_members", "azuread_service_principal", "azuread_user",
        "data.azuread_directory_object", "data.azuread_group", "data.azuread_service_principal", "data.azuread_user",
      ]
      from = "id"
      to   = "object_id"
    }
  }

  migration "azurerm-nested-object-id" {
    blocks = [
      "resource.azurerm_*.*.auth_settings_v2.active_directory_v2", "resource.azurerm_*_connection.*.authentication",
      "resource.azurerm_arc_kubernetes_provisioned_cluster.*.azure_active_directory",
      "resource.azurerm_confidential_ledger.*.azuread_based_service_principal",
      "resource.azurerm_dev_center_project_environment_type.*.user_role_assignment",
      "resource.azurerm_key_vault.*.access_policy",
      "resource.azurerm_kubernetes_cluster.*.azure_active_directory_role_based_access_control",
      "resource.azurerm_kubernetes_cluster.*.kubelet_identity",
      "resource.azurerm_lighthouse_definition.*.*authorization",
      "resource.azurerm_lighthouse_definition.*.eligible_authorization.just_in_time_access_policy.approver",
      "resource.azurerm_machine_learning_compute_instance.*.assign_to_user",
      "resource.azurerm_managed_application_definition.*.authorization",
      "resource.azurerm_monitor_action_group.*.webhook_receiver.aad_auth",
      "resource.azurerm_mssql_*.*.azure*_administrator",
      "resource.azurerm_role_management_policy.*.activation_rules.approval_stage.primary_approver",
      "resource.azurerm_synapse_workspace.*.*aad_admin",
    ]
    from = [
      "admin_group_object_ids", "allowed_groups", "allowed_identities", "jwt_allowed_groups", "object_id",
      "principal_id", "service_principal_id", "user_id",
    ]
    reference {
      types = [
        "azuread_group", "azuread_group_without_members", "azuread_service_principal", "azuread_user",
        "data.azuread_directory_object", "data.azuread_group", "data.azuread_service_principal", "data.azuread_user",
      ]
      from = "id"
      to   = "object_id"
    }
  }
}

release "3.0.1" {
  source = "https://github.com/hashicorp/terraform-provider-azuread/blob/main/CHANGELOG.md"

  migration "service-principal-path" {
    blocks = ["resource.azuread_service_principal_*", "resource.azuread_synchronization_*"]
    from   = "service_principal_id"
    reference {
      types = ["azuread_service_principal", "data.azuread_service_principal"]
      from  = "object_id"
      to    = "id"
    }
  }

  migration "template-principal-path" {
    blocks = ["resource.azuread_service_principal_*", "resource.azuread_synchronization_*"]
    from   = "service_principal_id"
    reference {
      types = ["azuread_application_from_template"]
      from  = "service_principal_object_id"
      to    = "service_principal_id"
    }
  }
}

release "3.6.0" {
  source = "https://github.com/hashicorp/terraform-provider-azuread/blob/main/CHANGELOG.md"

  migration "location-object-id" {
    blocks = ["resource.azuread_conditional_access_policy.*.conditions.locations"]
    from   = ["excluded_locations", "included_locations"]
    reference {
      types = ["azuread_named_location", "data.azuread_named_location"]
      from  = "id"
      to    = "object_id"
    }
  }
}
