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
      attribute "experiments" { description = "Names of the experimental features to turn on." }
      attribute "language" { description = "Edition of the language." }
      block_header "required_providers" { description = "Sources and versions of providers." }
      block_header "backend" {
        description = "Where the state is stored."
        label_names = ["type"]
      }
      block_header "cloud" {
        description = "Connection to HCP Terraform."
        body {
          attribute "organization" {
            description = "Organization that has the workspaces."
            type        = string
          }
          attribute "hostname" {
            description = "Host of the service, if it is not HCP Terraform."
            type        = string
          }
          attribute "token" {
            description = "Credential for the service."
            type        = string
          }
          block_header "workspaces" {
            description = "Workspaces that run the module."
            max_items   = 1
            body {
              attribute "name" {
                description = "Name of the only workspace."
                type        = string
              }
              attribute "project" {
                description = "Project of the workspaces."
                type        = string
              }
              attribute "tags" { description = "Tags that select the workspaces." }
            }
          }
        }
      }
      block_header "provider_meta" {
        description = "Data about the module for a provider."
        label_names = ["provider"]
      }
      block_header "encryption" { description = "How state and plans are encrypted (OpenTofu)." }
      block_header "state_store" {
        description = "Provider that stores the state."
        label_names = ["type"]
      }
    }
  }

  block_header "language" {
    description = "Settings of the language (OpenTofu)."
    body {
      attribute "edition" { description = "Edition of the language." }
      attribute "experiments" { description = "Names of the experimental features to turn on." }
      block_header "compatible_with" {
        description = "Versions of each tool that can run the module."
        body {
          open = true
          attribute "opentofu" {
            description = "Versions of OpenTofu that can run the module."
            type        = string
          }
        }
      }
    }
  }

  block_header "symbols" {
    description = "Library of types, values and functions (experiment of OpenTofu)."
    label_names = ["name"]
    body {
      attribute "source" {
        description = "Path or address of the library."
        required    = true
      }
      attribute "version" { description = "Allowed versions of the library." }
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
      attribute "version" {
        description = "Allowed versions, which now belong in `required_providers`."
        type        = string
      }
      attribute "for_each" {
        description   = "Creates one configuration for each element (OpenTofu)."
        required_with = ["alias"]
      }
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
      attribute "type" { description = "Type that the value is converted to." }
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
      attribute "depends_on" { description = "Waits for resources and modules that no expression refers to." }
      block_header "precondition" {
        description = "Stops the run unless a condition holds before the block is evaluated."
        ref         = block_header.condition
      }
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
        description    = "Creates this many instances, which `count.index` tells apart."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Creates one instance for each key of a map or a set of strings." }
      attribute "providers" { description = "Passes provider configurations, as in `{ aws = aws.west }`." }
      attribute "depends_on" { description = "Waits for resources and modules that no expression refers to." }
      attribute "ignore_nested_deprecations" {
        description = "Hides the warnings about deprecations inside of the module."
      }
      block_header "lifecycle" {
        description = "Controls whether the module is called (OpenTofu)."
        max_items   = 1
        body {
          attribute "enabled" { description = "With `false`, leaves the block out of the plan (OpenTofu)." }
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
        description    = "Creates this many instances, which `count.index` tells apart."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Creates one instance for each key of a map or a set of strings." }
      attribute "provider" { description = "Selects a provider configuration, such as `aws.west`." }
      attribute "depends_on" { description = "Waits for resources and modules that no expression refers to." }
      block_header "lifecycle" {
        description = "Controls how the resource is created, updated and destroyed."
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
          attribute "ignore_changes" { description = "Leaves these attributes, or `all`, alone after creation." }
          attribute "replace_triggered_by" {
            description = "Replaces the resource when one of these changes."
          }
          attribute "enabled" { description = "With `false`, leaves the block out of the plan (OpenTofu)." }
          attribute "destroy" {
            description = "With `false`, forgets the object instead of destroying it."
            type        = bool
          }
          block_header "precondition" {
            description = "Stops the run unless a condition holds before the block is evaluated."
            ref         = block_header.condition
          }
          block_header "postcondition" {
            description = "Stops the run unless a condition holds for the result, which is `self`."
            ref         = block_header.condition
          }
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
          attribute "when" {
            description = "With `destroy`, runs before destruction instead of after creation."
          }
          attribute "on_failure" { description = "With `continue`, ignores a failure of the step." }
          block_header "connection" {
            description = "How provisioners reach the resource."
            max_items   = 1
            ref         = block_header.connection
          }
        }
      }
      block_header "dynamic" {
        description = "Creates one nested block for each element of a collection."
        id          = "dynamic"
        label_names = ["type"]
        body {
          attribute "for_each" {
            description = "Creates one block for each element of a collection."
            required    = true
          }
          attribute "iterator" {
            description = "Names the current element, in place of the label of the block."
          }
          attribute "labels" { description = "Sets the labels of each created block." }
          block_header "content" {
            description = "Holds the body of each created block."
            max_items   = 1
            required    = true
            body {
              open = true
              block_header "dynamic" {
                description = "Creates one nested block for each element of a collection."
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
        description    = "Creates this many instances, which `count.index` tells apart."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Creates one instance for each key of a map or a set of strings." }
      attribute "provider" { description = "Selects a provider configuration, such as `aws.west`." }
      attribute "depends_on" { description = "Waits for resources and modules that no expression refers to." }
      block_header "lifecycle" {
        description = "Sets the conditions for reading the object."
        max_items   = 1
        body {
          attribute "enabled" { description = "With `false`, leaves the block out of the plan (OpenTofu)." }
          block_header "precondition" {
            description = "Stops the run unless a condition holds before the block is evaluated."
            ref         = block_header.condition
          }
          block_header "postcondition" {
            description = "Stops the run unless a condition holds for the result, which is `self`."
            ref         = block_header.condition
          }
        }
      }
      block_header "dynamic" {
        description = "Creates one nested block for each element of a collection."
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
        description    = "Creates this many instances, which `count.index` tells apart."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Creates one instance for each key of a map or a set of strings." }
      attribute "provider" { description = "Selects a provider configuration, such as `aws.west`." }
      block_header "config" {
        description = "Arguments for the provider."
        max_items   = 1
      }
    }
  }

  block_header "check" {
    description   = "Assertions that only cause warnings."
    label_names   = ["name"]
    unique_labels = true
    body {
      block_header "data" {
        description = "Object that only this check reads."
        label_names = ["type", "name"]
        max_items   = 1
        ref         = block_header.data
      }
      block_header "assert" {
        description = "Condition that causes a warning if it is false."
        ref         = block_header.condition
        required    = true
      }
    }
  }

  block_header "moved" {
    description = "New address of an existing object."
    body {
      attribute "from" {
        description = "Address that the object has in the state."
        required    = true
      }
      attribute "to" {
        description = "Address that the object has in the code."
        required    = true
      }
    }
  }

  block_header "removed" {
    description = "Object that the module no longer manages."
    body {
      attribute "from" {
        description = "Address of the resource or module."
        required    = true
      }
      block_header "lifecycle" {
        description = "Controls what happens to the object."
        max_items   = 1
        body {
          attribute "destroy" {
            description = "Whether the object is destroyed."
            type        = bool
          }
        }
      }
      block_header "connection" {
        description = "How provisioners reach the resource."
        max_items   = 1
        ref         = block_header.connection
      }
      block_header "provisioner" {
        description = "Step before destruction."
        label_names = ["type"]
        ref         = block_header.provisioner
      }
    }
  }

  block_header "import" {
    description = "Existing object to manage."
    body {
      attribute "to" {
        description = "Address that the object gets."
        required    = true
      }
      attribute "id" {
        description    = "ID by which the provider finds the object."
        exactly_one_of = ["identity"]
      }
      attribute "identity" { description = "Attributes by which the provider finds the object." }
      attribute "for_each" { description = "Imports one object for each element of a collection." }
      attribute "provider" { description = "Selects a provider configuration, such as `aws.west`." }
    }
  }
}
