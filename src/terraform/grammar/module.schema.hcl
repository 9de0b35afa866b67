# Configuration files of Terraform and OpenTofu. Providers and called modules define the rest of open bodies.
# Describes Terraform 1.17 and OpenTofu 1.13.

body {
  block_header "terraform" {
    description = "Settings of the module."
    body {
      attribute "required_version" {
        description = "Versions that can run the module."
        type        = string
      }
      attribute "experiments" {}
      attribute "language" {}
      block_header "required_providers" { description = "Sources and versions of providers." }
      block_header "backend" {
        description = "Where the state is stored."
        label_names = ["type"]
      }
      block_header "cloud" {
        description = "Connection to HCP Terraform."
        body {
          attribute "organization" { type = string }
          attribute "hostname" { type = string }
          attribute "token" { type = string }
          block_header "workspaces" {
            max_items = 1
            body {
              attribute "name" { type = string }
              attribute "project" { type = string }
              attribute "tags" {}
            }
          }
        }
      }
      block_header "provider_meta" { label_names = ["provider"] }
      block_header "encryption" {}
      block_header "state_store" { label_names = ["type"] }
    }
  }

  block_header "language" {
    description = "Settings of the language (OpenTofu)."
    body {
      attribute "edition" {}
      attribute "experiments" {}
      block_header "compatible_with" {
        body {
          open = true
          attribute "opentofu" { type = string }
        }
      }
    }
  }

  block_header "symbols" {
    description = "Library of types, values and functions (experiment of OpenTofu)."
    label_names = ["name"]
    body {
      attribute "source" { required = true }
      attribute "version" {}
    }
  }

  block_header "provider" {
    description = "Configuration of a provider."
    label_names = ["name"]
    body {
      open = true
      attribute "alias" {
        description = "Name of an additional configuration."
        type        = string
      }
      attribute "version" { type = string }
      attribute "for_each" { required_with = ["alias"] }
    }
  }

  block_header "variable" {
    description = "Input of the module."
    label_names = ["name"]
    body {
      attribute "type" { description = "Type that values are converted to." }
      attribute "default" { description = "Value if the caller sets none." }
      attribute "description" {
        description = "Text for users of the module."
        type        = string
      }
      attribute "sensitive" {
        description = "Hides the value in plans."
        type        = bool
      }
      attribute "ephemeral" {
        description = "Keeps the value out of plans and state."
        type        = bool
      }
      attribute "deprecated" {
        description = "Warning for modules that use it."
        type        = string
      }
      attribute "nullable" {
        description = "Whether the value can be null."
        type        = bool
      }
      attribute "const" {
        description = "Whether the value must be known during `init`."
        type        = bool
      }
      block_header "validation" {
        description = "Condition on the value."
        id          = "condition"
        body {
          attribute "condition" {
            description = "Expression that must be true."
            required    = true
          }
          attribute "error_message" {
            description = "Message if the condition is false."
            required    = true
          }
        }
      }
    }
  }

  block_header "locals" { description = "Named values inside the module." }

  block_header "output" {
    description = "Result of the module."
    label_names = ["name"]
    body {
      attribute "value" {
        description = "The result."
        required    = true
      }
      attribute "type" {}
      attribute "description" {
        description = "Text for users of the module."
        type        = string
      }
      attribute "sensitive" {
        description = "Hides the value in plans."
        type        = bool
      }
      attribute "ephemeral" {
        description = "Keeps the value out of plans and state."
        type        = bool
      }
      attribute "deprecated" {
        description = "Warning for modules that use it."
        type        = string
      }
      attribute "depends_on" { description = "Resources and modules to apply first." }
      block_header "precondition" { ref = block_header.condition }
    }
  }

  block_header "module" {
    description = "Call of another module."
    label_names = ["name"]
    body {
      open = true
      attribute "source" {
        description = "Path or address of the module."
        type        = string
        required    = true
      }
      attribute "version" {
        description = "Allowed versions of a registry module."
        type        = string
      }
      attribute "count" {
        description    = "Number of instances."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Map or set with one element for each instance." }
      attribute "providers" { description = "Provider configurations to pass." }
      attribute "depends_on" { description = "Resources and modules to apply first." }
      attribute "ignore_nested_deprecations" {}
      block_header "lifecycle" {
        max_items = 1
        body {
          attribute "enabled" { description = "Whether it exists (OpenTofu)." }
        }
      }
    }
  }

  block_header "resource" {
    description = "Object that the module manages."
    label_names = ["type", "name"]
    body {
      open = true
      attribute "count" {
        description    = "Number of instances."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Map or set with one element for each instance." }
      attribute "provider" { description = "Provider configuration to use." }
      attribute "depends_on" { description = "Resources and modules to apply first." }
      block_header "lifecycle" {
        description = "How the resource is changed."
        max_items   = 1
        body {
          attribute "create_before_destroy" {
            description = "Creates the replacement first."
            type        = bool
          }
          attribute "prevent_destroy" {
            description = "Rejects plans that destroy the resource."
            type        = bool
          }
          attribute "ignore_changes" { description = "Attributes that are not updated, or `all`." }
          attribute "replace_triggered_by" {
            description = "Resources whose changes replace this one."
          }
          attribute "enabled" { description = "Whether it exists (OpenTofu)." }
          attribute "destroy" { type = bool }
          block_header "precondition" { ref = block_header.condition }
          block_header "postcondition" { ref = block_header.condition }
          block_header "action_trigger" {
            description = "Actions that run when the resource changes."
            body {
              attribute "events" {
                description = "Keywords such as `after_create`."
                required    = true
              }
              attribute "actions" {
                description = "Actions to run, in order."
                required    = true
              }
              attribute "condition" { description = "Whether they run." }
              attribute "on_failure" { description = "What happens if one of them fails." }
            }
          }
        }
      }
      block_header "connection" {
        description = "How provisioners reach the resource."
        id          = "connection"
        max_items   = 1
        body {
          attribute "type" {}
          attribute "user" {}
          attribute "password" {}
          attribute "host" {}
          attribute "port" {}
          attribute "timeout" {}
          attribute "script_path" {}
          attribute "private_key" {}
          attribute "certificate" {}
          attribute "agent" {}
          attribute "agent_identity" {}
          attribute "host_key" {}
          attribute "target_platform" {}
          attribute "https" {}
          attribute "insecure" {}
          attribute "use_ntlm" {}
          attribute "cacert" {}
          attribute "bastion_host" {}
          attribute "bastion_host_key" {}
          attribute "bastion_port" {}
          attribute "bastion_user" {}
          attribute "bastion_password" {}
          attribute "bastion_private_key" {}
          attribute "bastion_certificate" {}
          attribute "proxy_scheme" {}
          attribute "proxy_host" {}
          attribute "proxy_port" {}
          attribute "proxy_user_name" {}
          attribute "proxy_user_password" {}
        }
      }
      block_header "provisioner" {
        description = "Step after creation or before destruction."
        id          = "provisioner"
        label_names = ["type"]
        body {
          open = true
          attribute "when" {}
          attribute "on_failure" {}
          block_header "connection" {
            max_items = 1
            ref       = block_header.connection
          }
        }
      }
      block_header "dynamic" {
        description = "One nested block for each element."
        id          = "dynamic"
        label_names = ["type"]
        body {
          attribute "for_each" { required = true }
          attribute "iterator" {}
          attribute "labels" {}
          block_header "content" {
            max_items = 1
            required  = true
            body {
              open = true
              block_header "dynamic" {
                label_names = ["type"]
                ref         = block_header.dynamic
              }
            }
          }
        }
      }
    }
  }

  block_header "data" {
    description = "Object that the module reads."
    id          = "data"
    label_names = ["type", "name"]
    body {
      open = true
      attribute "count" {
        description    = "Number of instances."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Map or set with one element for each instance." }
      attribute "provider" { description = "Provider configuration to use." }
      attribute "depends_on" { description = "Resources and modules to apply first." }
      block_header "lifecycle" {
        max_items = 1
        body {
          attribute "enabled" { description = "Whether it exists (OpenTofu)." }
          block_header "precondition" { ref = block_header.condition }
          block_header "postcondition" { ref = block_header.condition }
        }
      }
      block_header "dynamic" {
        label_names = ["type"]
        ref         = block_header.dynamic
      }
    }
  }

  block_header "ephemeral" {
    description = "Object that only exists during a run."
    label_names = ["type", "name"]
    ref         = block_header.data
  }

  block_header "action" {
    description = "Operation that a provider offers."
    label_names = ["type", "name"]
    body {
      open = true
      attribute "count" {
        description    = "Number of instances."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Map or set with one element for each instance." }
      attribute "provider" { description = "Provider configuration to use." }
      block_header "config" { max_items = 1 }
    }
  }

  block_header "check" {
    description   = "Assertions that only cause warnings."
    label_names   = ["name"]
    unique_labels = true
    body {
      block_header "data" {
        label_names = ["type", "name"]
        max_items   = 1
        ref         = block_header.data
      }
      block_header "assert" {
        ref      = block_header.condition
        required = true
      }
    }
  }

  block_header "moved" {
    description = "New address of an existing object."
    body {
      attribute "from" { required = true }
      attribute "to" { required = true }
    }
  }

  block_header "removed" {
    description = "Object that the module no longer manages."
    body {
      attribute "from" { required = true }
      block_header "lifecycle" {
        max_items = 1
        body {
          attribute "destroy" {
            description = "Whether the object is destroyed."
            type        = bool
          }
        }
      }
      block_header "connection" {
        max_items = 1
        ref       = block_header.connection
      }
      block_header "provisioner" {
        label_names = ["type"]
        ref         = block_header.provisioner
      }
    }
  }

  block_header "import" {
    description = "Existing object to manage."
    body {
      attribute "to" { required = true }
      attribute "id" { exactly_one_of = ["identity"] }
      attribute "identity" {}
      attribute "for_each" {}
      attribute "provider" { description = "Provider configuration to use." }
    }
  }
}
