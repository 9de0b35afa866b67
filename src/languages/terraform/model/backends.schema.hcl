# Backends of all versions 1.x. Nothing is required, since `init -backend-config` can set it.
# Describes Terraform 1.17 and OpenTofu 1.13.

body {
  block_header "local" {
    body {
      attribute "path" { type = string }
      attribute "workspace_dir" { type = string }
    }
  }

  block_header "remote" {
    body {
      attribute "hostname" { type = string }
      attribute "organization" { type = string }
      attribute "token" { type = string }
      block_header "workspaces" {
        body {
          attribute "name" { type = string }
          attribute "prefix" { type = string }
        }
      }
    }
  }

  block_header "s3" {
    body {
      attribute "bucket" { type = string }
      attribute "key" { type = string }
      attribute "region" { type = string }
      attribute "endpoints" {}
      attribute "dynamodb_endpoint" {
        deprecated       = "use `endpoints.dynamodb` instead"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "endpoints.dynamodb"
        type             = string
      }
      attribute "endpoint" {
        deprecated       = "use `endpoints.s3` instead"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "endpoints.s3"
        type             = string
      }
      attribute "iam_endpoint" {
        deprecated       = "use `endpoints.iam` instead"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "endpoints.iam"
        type             = string
      }
      attribute "sts_endpoint" {
        deprecated       = "use `endpoints.sts` instead"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "endpoints.sts"
        type             = string
      }
      attribute "sts_region" { type = string }
      attribute "encrypt" { type = bool }
      attribute "acl" { type = string }
      attribute "state_tags" { type = map(string) }
      attribute "lock_tags" { type = map(string) }
      attribute "access_key" { type = string }
      attribute "secret_key" { type = string }
      attribute "kms_key_id" { type = string }
      attribute "dynamodb_table" {
        deprecated       = "Terraform 1.11 locks in the bucket with `use_lockfile = true`; keep both until everyone who uses the state has switched"
        deprecated_since = ["Terraform 1.11"]
        type             = string
      }
      attribute "profile" { type = string }
      attribute "shared_credentials_file" {
        deprecated       = "use `shared_credentials_files` instead"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "shared_credentials_files"
        converted_to     = "list"
        type             = string
      }
      attribute "shared_credentials_files" { type = list(string) }
      attribute "shared_config_files" { type = list(string) }
      attribute "token" { type = string }
      attribute "skip_credentials_validation" { type = bool }
      attribute "skip_metadata_api_check" { type = bool }
      attribute "skip_region_validation" { type = bool }
      attribute "skip_requesting_account_id" { type = bool }
      attribute "sse_customer_key" { type = string }
      attribute "role_arn" {
        deprecated       = "use `assume_role.role_arn` instead; Terraform 1.10 and later reject it"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "assume_role.role_arn"
        type             = string
      }
      attribute "session_name" {
        deprecated       = "use `assume_role.session_name` instead; Terraform 1.10 and later reject it"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "assume_role.session_name"
        moves_with       = "role_arn"
        type             = string
      }
      attribute "external_id" {
        deprecated       = "use `assume_role.external_id` instead; Terraform 1.10 and later reject it"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "assume_role.external_id"
        moves_with       = "role_arn"
        type             = string
      }
      attribute "assume_role_duration_seconds" {
        deprecated       = "use `assume_role.duration` instead; Terraform 1.10 and later reject it"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "assume_role.duration"
        converted_to     = "seconds"
        moves_with       = "role_arn"
        type             = number
      }
      attribute "assume_role_policy" {
        deprecated       = "use `assume_role.policy` instead; Terraform 1.10 and later reject it"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "assume_role.policy"
        moves_with       = "role_arn"
        type             = string
      }
      attribute "assume_role_policy_arns" {
        deprecated       = "use `assume_role.policy_arns` instead; Terraform 1.10 and later reject it"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "assume_role.policy_arns"
        moves_with       = "role_arn"
        type             = list(string)
      }
      attribute "assume_role_tags" {
        deprecated       = "use `assume_role.tags` instead; Terraform 1.10 and later reject it"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "assume_role.tags"
        moves_with       = "role_arn"
        type             = map(string)
      }
      attribute "assume_role_transitive_tag_keys" {
        deprecated       = "use `assume_role.transitive_tag_keys` instead; Terraform 1.10 and later reject it"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "assume_role.transitive_tag_keys"
        moves_with       = "role_arn"
        type             = list(string)
      }
      attribute "workspace_key_prefix" { type = string }
      attribute "force_path_style" {
        deprecated       = "use `use_path_style` instead"
        deprecated_since = ["Terraform 1.6", "OpenTofu 1.6"]
        replaced_by      = "use_path_style"
        type             = bool
      }
      attribute "use_path_style" { type = bool }
      attribute "retry_mode" { type = string }
      attribute "max_retries" { type = number }
      attribute "custom_ca_bundle" { type = string }
      attribute "ec2_metadata_service_endpoint" { type = string }
      attribute "ec2_metadata_service_endpoint_mode" { type = string }
      attribute "assume_role" {}
      attribute "assume_role_with_web_identity" {}
      attribute "forbidden_account_ids" { type = list(string) }
      attribute "allowed_account_ids" { type = list(string) }
      attribute "http_proxy" { type = string }
      attribute "https_proxy" { type = string }
      attribute "no_proxy" { type = string }
      attribute "insecure" { type = bool }
      attribute "use_dualstack_endpoint" { type = bool }
      attribute "use_fips_endpoint" { type = bool }
      attribute "skip_s3_checksum" { type = bool }
      attribute "use_lockfile" { type = bool }
      attribute "use_legacy_workflow" {
        deprecated       = "Terraform and OpenTofu reject it since 1.8"
        deprecated_since = ["Terraform 1.7", "OpenTofu 1.7"]
        type             = bool
      }
    }
  }

  block_header "gcs" {
    body {
      attribute "bucket" { type = string }
      attribute "prefix" { type = string }
      attribute "credentials" { type = string }
      attribute "access_token" { type = string }
      attribute "impersonate_service_account" { type = string }
      attribute "impersonate_service_account_delegates" { type = list(string) }
      attribute "encryption_key" { type = string }
      attribute "kms_encryption_key" { type = string }
      attribute "storage_custom_endpoint" { type = string }
      attribute "universe_domain" { type = string }
    }
  }

  block_header "azurerm" {
    body {
      attribute "storage_account_name" { type = string }
      attribute "container_name" { type = string }
      attribute "key" { type = string }
      attribute "metadata_host" { type = string }
      attribute "environment" { type = string }
      attribute "access_key" { type = string }
      attribute "sas_token" { type = string }
      attribute "snapshot" { type = bool }
      attribute "resource_group_name" { type = string }
      attribute "client_id" { type = string }
      attribute "client_id_file_path" { type = string }
      attribute "endpoint" {
        deprecated       = "Terraform and OpenTofu ignore it since 1.11; select the cloud with `environment` or `metadata_host`"
        deprecated_since = ["Terraform 1.11", "OpenTofu 1.11"]
        type             = string
      }
      attribute "timeout_seconds" { type = number }
      attribute "subscription_id" { type = string }
      attribute "tenant_id" { type = string }
      attribute "client_certificate" { type = string }
      attribute "client_certificate_password" { type = string }
      attribute "client_certificate_path" { type = string }
      attribute "client_secret" { type = string }
      attribute "client_secret_file_path" { type = string }
      attribute "use_msi" { type = bool }
      attribute "msi_endpoint" {
        deprecated       = "set the environment variable `MSI_ENDPOINT` instead"
        deprecated_since = ["OpenTofu 1.11"]
        type             = string
      }
      attribute "use_oidc" { type = bool }
      attribute "oidc_token" { type = string }
      attribute "oidc_token_file_path" { type = string }
      attribute "oidc_request_url" { type = string }
      attribute "oidc_request_token" { type = string }
      attribute "ado_service_connection_id" { type = string }
      attribute "ado_pipeline_service_connection_id" { type = string }
      attribute "lookup_blob_endpoint" { type = bool }
      attribute "use_aks_workload_identity" { type = bool }
      attribute "use_azuread_auth" { type = bool }
      attribute "use_cli" { type = bool }
      attribute "use_microsoft_graph" {
        deprecated       = "Terraform 1.3 and later reject it, and so does OpenTofu"
        deprecated_since = ["Terraform 1.2", "OpenTofu 1.6"]
        type             = bool
      }
      attribute "customer_provided_key" { type = string }
      attribute "encryption_scope" { type = string }
    }
  }

  block_header "http" {
    body {
      attribute "address" { type = string }
      attribute "update_method" { type = string }
      attribute "lock_address" { type = string }
      attribute "unlock_address" { type = string }
      attribute "lock_method" { type = string }
      attribute "unlock_method" { type = string }
      attribute "username" { type = string }
      attribute "password" { type = string }
      attribute "skip_cert_verification" { type = bool }
      attribute "retry_max" { type = number }
      attribute "retry_wait_min" { type = number }
      attribute "retry_wait_max" { type = number }
      attribute "client_ca_certificate_pem" { type = string }
      attribute "client_certificate_pem" { type = string }
      attribute "client_private_key_pem" { type = string }
      attribute "headers" { type = map(string) }
    }
  }

  block_header "consul" {
    body {
      attribute "path" { type = string }
      attribute "access_token" { type = string }
      attribute "address" { type = string }
      attribute "scheme" { type = string }
      attribute "datacenter" { type = string }
      attribute "http_auth" { type = string }
      attribute "gzip" { type = bool }
      attribute "lock" { type = bool }
      attribute "ca_file" { type = string }
      attribute "cert_file" { type = string }
      attribute "key_file" { type = string }
    }
  }

  block_header "pg" {
    body {
      attribute "conn_str" { type = string }
      attribute "schema_name" { type = string }
      attribute "skip_schema_creation" { type = bool }
      attribute "table_name" { type = string }
      attribute "skip_table_creation" { type = bool }
      attribute "index_name" { type = string }
      attribute "skip_index_creation" { type = bool }
    }
  }

  block_header "kubernetes" {}
  block_header "cos" {}
  block_header "oci" {}
  block_header "inmem" {}

  block_header "oss" {
    body {
      open = true
      block_header "assume_role" {
        deprecated       = "use `assume_role_role_arn` and the other attributes that start with `assume_role_` instead"
        deprecated_since = ["Terraform 1.1", "OpenTofu 1.6"]
      }
    }
  }

  block_header "artifactory" {
    deprecated       = "Terraform 1.3 and later reject it, and so does OpenTofu"
    deprecated_since = ["Terraform 1.2", "OpenTofu 1.6"]
  }
  block_header "etcd" {
    deprecated       = "Terraform 1.3 and later reject it, and so does OpenTofu"
    deprecated_since = ["Terraform 1.2", "OpenTofu 1.6"]
  }
  block_header "etcdv3" {
    deprecated       = "Terraform 1.3 and later reject it, and so does OpenTofu"
    deprecated_since = ["Terraform 1.2", "OpenTofu 1.6"]
  }
  block_header "manta" {
    deprecated       = "Terraform 1.3 and later reject it, and so does OpenTofu"
    deprecated_since = ["Terraform 1.2", "OpenTofu 1.6"]
  }
  block_header "swift" {
    deprecated       = "Terraform 1.3 and later reject it, and so does OpenTofu"
    deprecated_since = ["Terraform 1.2", "OpenTofu 1.6"]
  }
}
