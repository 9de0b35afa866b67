# The components that are built into Packer, by the type and the first label of their blocks.
# `packer.schema.hcl` has what all blocks of a type have in common.
# Describes Packer 1.16.

body {
  block_header "provisioner" {
    body {
      block_header "breakpoint" {
        body {
          attribute "note" { type = string }
          attribute "disable" { type = bool }
        }
      }

      block_header "file" {
        body {
          attribute "content" { type = string }
          attribute "source" { type = string }
          attribute "sources" { type = list(string) }
          attribute "destination" {
            type     = string
            required = true
          }
          attribute "direction" {
            type = string
            enum = ["download", "upload", ""]
          }
          attribute "generated" { type = bool }
        }
      }

      block_header "hcp-sbom" {
        body {
          attribute "source" { type = string }
          attribute "destination" { type = string }
          attribute "sbom_name" { type = string }
          attribute "auto_generate" { type = bool }
          attribute "scanner_args" { type = list(string) }
          attribute "scanner_url" {
            deprecated       = "it has no effect since Packer 1.15.4"
            deprecated_since = ["Packer 1.15.4"]
            type             = string
          }
          attribute "scanner_checksum" {
            deprecated       = "it has no effect since Packer 1.15.4"
            deprecated_since = ["Packer 1.15.4"]
            type             = string
          }
          attribute "scan_path" { type = string }
          attribute "execute_command" { type = string }
          attribute "elevated_user" { type = string }
          attribute "elevated_password" { type = string }
        }
      }

      block_header "powershell" {
        body {
          attribute "inline" {
            type            = list(string)
            at_least_one_of = ["script", "scripts"]
          }
          attribute "script" { type = string }
          attribute "scripts" { type = list(string) }
          attribute "valid_exit_codes" { type = list(number) }
          attribute "environment_vars" { type = list(string) }
          attribute "env" { type = map(string) }
          attribute "env_var_format" { type = string }
          attribute "binary" { type = bool }
          attribute "remote_path" { type = string }
          attribute "execute_command" { type = string }
          attribute "remote_env_var_path" { type = string }
          attribute "elevated_execute_command" { type = string }
          attribute "skip_clean" { type = bool }
          attribute "start_retry_timeout" { type = string }
          attribute "elevated_env_var_format" { type = string }
          attribute "elevated_user" { type = string }
          attribute "elevated_password" { type = string }
          attribute "execution_policy" { type = string }
          attribute "debug_mode" { type = number }
          attribute "pause_after" { type = string }
          attribute "use_pwsh" { type = bool }
        }
      }

      block_header "shell" {
        body {
          attribute "inline" {
            type            = list(string)
            at_least_one_of = ["script", "scripts"]
          }
          attribute "script" { type = string }
          attribute "scripts" { type = list(string) }
          attribute "valid_exit_codes" { type = list(number) }
          attribute "environment_vars" { type = list(string) }
          attribute "env" { type = map(string) }
          attribute "env_var_format" { type = string }
          attribute "binary" { type = bool }
          attribute "remote_path" { type = string }
          attribute "execute_command" { type = string }
          attribute "inline_shebang" { type = string }
          attribute "pause_after" { type = string }
          attribute "use_env_var_file" { type = bool }
          attribute "remote_folder" { type = string }
          attribute "remote_file" { type = string }
          attribute "start_retry_timeout" { type = string }
          attribute "skip_clean" { type = bool }
          attribute "expect_disconnect" { type = bool }
        }
      }

      block_header "shell-local" {
        id = "shell_local"
        body {
          attribute "command" {
            type            = string
            at_least_one_of = ["inline", "script", "scripts"]
          }
          attribute "inline" { type = list(string) }
          attribute "script" { type = string }
          attribute "scripts" { type = list(string) }
          attribute "valid_exit_codes" { type = list(number) }
          attribute "environment_vars" { type = list(string) }
          attribute "env" { type = map(string) }
          attribute "env_var_format" { type = string }
          attribute "execute_command" { type = list(string) }
          attribute "inline_shebang" { type = string }
          attribute "only_on" { type = list(string) }
          attribute "tempfile_extension" { type = string }
          attribute "use_linux_pathing" { type = bool }
        }
      }

      block_header "sleep" {
        body {
          attribute "duration" { type = string }
        }
      }

      block_header "windows-restart" {
        body {
          attribute "restart_command" { type = string }
          attribute "restart_check_command" { type = string }
          attribute "restart_timeout" { type = string }
          attribute "check_registry" { type = bool }
          attribute "registry_keys" { type = list(string) }
        }
      }

      block_header "windows-shell" {
        body {
          attribute "inline" {
            type            = list(string)
            at_least_one_of = ["script", "scripts"]
          }
          attribute "script" { type = string }
          attribute "scripts" { type = list(string) }
          attribute "valid_exit_codes" { type = list(number) }
          attribute "environment_vars" { type = list(string) }
          attribute "env" { type = map(string) }
          attribute "env_var_format" { type = string }
          attribute "binary" { type = bool }
          attribute "remote_path" { type = string }
          attribute "execute_command" { type = string }
          attribute "start_retry_timeout" { type = string }
        }
      }
    }
  }

  block_header "post-processor" {
    body {
      block_header "artifice" {
        body {
          attribute "files" {
            type     = list(string)
            required = true
          }
        }
      }

      block_header "checksum" {
        body {
          attribute "checksum_types" { type = list(string) }
          attribute "output" { type = string }
        }
      }

      block_header "compress" {
        body {
          attribute "output" { type = string }
          attribute "format" { type = string }
          attribute "compression_level" { type = number }
          attribute "archive" { type = string }
          attribute "algorithm" { type = string }
        }
      }

      block_header "manifest" {
        body {
          attribute "output" { type = string }
          attribute "strip_path" { type = bool }
          attribute "strip_time" { type = bool }
          attribute "custom_data" { type = map(string) }
        }
      }

      block_header "provenance" {
        body {
          attribute "provenance" { type = bool }
          attribute "build_type" { type = string }
          attribute "output_dir" { type = string }
          attribute "template" { type = string }
          attribute "only_builds" { type = list(string) }
          attribute "user_variables" { type = map(string) }
          attribute "source_uri" { type = string }
          attribute "sbom" { type = bool }
          attribute "sbom_format" { type = string }
          attribute "sbom_scan_path" { type = string }
          attribute "sbom_scope" { type = string }
          attribute "sbom_exclude" { type = list(string) }
          attribute "signing_mode" { type = string }
          attribute "signer" { type = string }
          attribute "key" { type = string }
          attribute "verifier" { type = string }
          attribute "fulcio_url" { type = string }
          attribute "rekor_url" { type = string }
          attribute "upload_tlog" { type = bool }
          attribute "trusted_root_path" { type = string }
          attribute "keyless_identity" { type = string }
          attribute "keyless_oidc_issuer" { type = string }
        }
      }

      block_header "shell-local" { ref = block_header.shell_local }
    }
  }

  block_header "source" {
    body {
      block_header "file" {
        body {
          attribute "source" { type = string }
          attribute "target" {
            type     = string
            required = true
          }
          attribute "content" { type = string }
        }
      }

      block_header "null" {
        body {
          attribute "communicator" { type = string }
          attribute "pause_before_connecting" { type = string }
          attribute "ssh_host" { type = string }
          attribute "ssh_port" { type = number }
          attribute "ssh_username" { type = string }
          attribute "ssh_password" { type = string }
          attribute "ssh_keypair_name" { type = string }
          attribute "temporary_key_pair_name" { type = string }
          attribute "temporary_key_pair_type" { type = string }
          attribute "temporary_key_pair_bits" { type = number }
          attribute "ssh_ciphers" { type = list(string) }
          attribute "ssh_clear_authorized_keys" { type = bool }
          attribute "ssh_key_exchange_algorithms" { type = list(string) }
          attribute "ssh_private_key_file" { type = string }
          attribute "ssh_certificate_file" { type = string }
          attribute "ssh_pty" { type = bool }
          attribute "ssh_timeout" { type = string }
          attribute "ssh_wait_timeout" {
            deprecated = "use `ssh_timeout` instead"
            type       = string
          }
          attribute "ssh_agent_auth" { type = bool }
          attribute "ssh_disable_agent_forwarding" { type = bool }
          attribute "ssh_handshake_attempts" { type = number }
          attribute "ssh_bastion_host" { type = string }
          attribute "ssh_bastion_port" { type = number }
          attribute "ssh_bastion_agent_auth" { type = bool }
          attribute "ssh_bastion_username" { type = string }
          attribute "ssh_bastion_password" { type = string }
          attribute "ssh_bastion_interactive" { type = bool }
          attribute "ssh_bastion_private_key_file" { type = string }
          attribute "ssh_bastion_certificate_file" { type = string }
          attribute "ssh_file_transfer_method" { type = string }
          attribute "ssh_proxy_host" { type = string }
          attribute "ssh_proxy_port" { type = number }
          attribute "ssh_proxy_username" { type = string }
          attribute "ssh_proxy_password" { type = string }
          attribute "ssh_keep_alive_interval" { type = string }
          attribute "ssh_read_write_timeout" { type = string }
          attribute "ssh_remote_tunnels" { type = list(string) }
          attribute "ssh_local_tunnels" { type = list(string) }
          attribute "ssh_public_key" { type = list(number) }
          attribute "ssh_private_key" { type = list(number) }
          attribute "winrm_username" { type = string }
          attribute "winrm_password" { type = string }
          attribute "winrm_host" { type = string }
          attribute "winrm_no_proxy" { type = bool }
          attribute "winrm_port" { type = number }
          attribute "winrm_timeout" { type = string }
          attribute "winrm_use_ssl" { type = bool }
          attribute "winrm_insecure" { type = bool }
          attribute "winrm_use_ntlm" { type = bool }
        }
      }
    }
  }

  block_header "data" {
    body {
      block_header "hcp-packer-artifact" {
        body {
          attribute "bucket_name" {
            type     = string
            required = true
          }
          attribute "channel_name" { type = string }
          attribute "version_fingerprint" { type = string }
          attribute "platform" {
            type     = string
            required = true
          }
          attribute "region" {
            type     = string
            required = true
          }
          attribute "component_type" { type = string }
        }
      }

      block_header "hcp-packer-image" {
        deprecated       = "use `hcp-packer-artifact` instead, which has other arguments and results"
        deprecated_since = ["Packer 1.10.1"]
        body {
          attribute "bucket_name" {
            type     = string
            required = true
          }
          attribute "channel" { type = string }
          attribute "iteration_id" { type = string }
          attribute "cloud_provider" { type = string }
          attribute "region" { type = string }
          attribute "component_type" { type = string }
        }
      }

      block_header "hcp-packer-iteration" {
        deprecated       = "use `hcp-packer-version` instead, which has other arguments and results"
        deprecated_since = ["Packer 1.10.1"]
        body {
          attribute "bucket_name" {
            type     = string
            required = true
          }
          attribute "channel" {
            type     = string
            required = true
          }
        }
      }

      block_header "hcp-packer-version" {
        body {
          attribute "bucket_name" {
            type     = string
            required = true
          }
          attribute "channel_name" {
            type     = string
            required = true
          }
        }
      }

      block_header "http" {
        body {
          attribute "url" {
            type     = string
            required = true
          }
          attribute "method" { type = string }
          attribute "request_headers" { type = map(string) }
          attribute "request_body" { type = string }
        }
      }

      block_header "null" {
        body {
          attribute "input" {
            type     = string
            required = true
          }
        }
      }
    }
  }
}
