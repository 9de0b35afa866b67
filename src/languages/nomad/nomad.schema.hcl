# Job specifications of Nomad.
# Describes Nomad 1.11.

tolerates = ["invalid_values", "duplicate_labels", "empty_strings"] # Only a server checks these.
body {
  block_header "variable" {
    description = "Input that can be set from outside."
    label_names = ["name"]
    body {
      attribute "type" { description = "Type that the value must have." }
      attribute "default" { description = "Value if none is given." }
      attribute "description" {
        description = "Purpose of the variable."
        type        = string
      }
      block_header "validation" {
        description = "Rule for the value."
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

  block_header "variables" { description = "Variables with only a default." }

  block_header "locals" { description = "Named values, used as `local.NAME`." }

  block_header "job" {
    description = "Workload that Nomad schedules."
    label_names = ["name"]
    max_items   = 1
    required    = true
    body {
      attribute "id" {
        description = "Identifier to use instead of the label."
        type        = string
      }
      attribute "name" {
        description = "Name to show instead of the label."
        type        = string
      }
      attribute "region" {
        description = "Region that runs the job."
        type        = string
      }
      attribute "namespace" {
        description = "Namespace of the job."
        type        = string
      }
      attribute "type" {
        description = "Scheduler that places the job."
        type        = string
        enum        = ["service", "batch", "system", "sysbatch"]
      }
      attribute "priority" {
        description = "Rank among jobs that compete for resources."
        type        = number
      }
      attribute "all_at_once" {
        description = "Whether a partial placement is refused."
        type        = bool
      }
      attribute "datacenters" {
        description = "Datacenters that may run the job."
        type        = list(string)
      }
      attribute "node_pool" {
        description = "Pool of nodes that may run the job."
        type        = string
      }
      attribute "consul_token" {
        deprecated = "Nomad 1.10 replaced it with workload identities"
        type       = string
      }
      attribute "vault_token" {
        deprecated = "Nomad 1.10 replaced it with workload identities"
        type       = string
      }
      attribute "meta" {
        description = "Free-form keys and values."
        type        = map(string)
      }
      block_header "meta" {
        description = "Free-form keys and values."
        max_items   = 1
      }
      block_header "constraint" {
        description = "Condition that a node must meet."
        id          = "constraint"
        body {
          attribute "attribute" {
            description = "Property of the node."
            type        = string
          }
          attribute "operator" {
            description = "Kind of comparison."
            type        = string
            enum        = ["=", "==", "is", "!=", "not", "<", "<=", ">", ">=", "distinct_hosts", "distinct_property", "regexp", "version", "semver", "set_contains", "set_contains_all", "set_contains_any", "is_set", "is_not_set"]
          }
          attribute "value" {
            description = "Value to compare with."
            type        = string
          }
          attribute "regexp" {
            description = "Pattern that the property must match."
            type        = string
          }
          attribute "version" {
            description = "Versions that the property may have."
            type        = string
          }
          attribute "semver" {
            description = "Semantic versions that the property may have."
            type        = string
          }
          attribute "set_contains" {
            description = "Items that the property must all contain."
            type        = string
          }
          attribute "set_contains_all" {
            description = "Items that the property must all contain."
            type        = string
          }
          attribute "set_contains_any" {
            description = "Items of which the property must contain one."
            type        = string
          }
          attribute "distinct_hosts" {
            description = "Whether each allocation needs its own node."
            type        = bool
          }
          attribute "distinct_property" {
            description = "Property in which the nodes must differ."
            type        = string
          }
          attribute "is_set" {
            description = "Test that the property exists."
            type        = string
          }
          attribute "is_not_set" {
            description = "Test that the property does not exist."
            type        = string
          }
        }
      }
      block_header "affinity" {
        description = "Preference for some nodes."
        id          = "affinity"
        body {
          attribute "attribute" {
            description = "Property of the node."
            type        = string
          }
          attribute "operator" {
            description = "Kind of comparison."
            type        = string
            enum        = ["=", "==", "is", "!=", "not", "<", "<=", ">", ">=", "distinct_hosts", "distinct_property", "regexp", "version", "semver", "set_contains", "set_contains_all", "set_contains_any", "is_set", "is_not_set"]
          }
          attribute "value" {
            description = "Value to compare with."
            type        = string
          }
          attribute "regexp" {
            description = "Pattern that the property must match."
            type        = string
          }
          attribute "version" {
            description = "Versions that the property may have."
            type        = string
          }
          attribute "semver" {
            description = "Semantic versions that the property may have."
            type        = string
          }
          attribute "set_contains" {
            description = "Items that the property must all contain."
            type        = string
          }
          attribute "set_contains_all" {
            description = "Items that the property must all contain."
            type        = string
          }
          attribute "set_contains_any" {
            description = "Items of which the property must contain one."
            type        = string
          }
          attribute "weight" {
            description = "Strength of the preference."
            type        = number
            min         = -100
            max         = 100
          }
        }
      }
      block_header "spread" {
        description = "Distribution of allocations over the values of a property."
        id          = "spread"
        body {
          attribute "attribute" {
            description = "Property of the node."
            type        = string
          }
          attribute "weight" {
            description = "Strength of the preference."
            type        = number
            min         = -100
            max         = 100
          }
          block_header "target" {
            description = "Share for one value."
            label_names = ["value"]
            body {
              attribute "percent" {
                description = "Percentage of the allocations."
                type        = number
                min         = 0
                max         = 100
              }
            }
          }
          block_header "dynamic" {
            label_names = ["type"]
            id          = "dynamic"
            body {
              attribute "for_each" {
                description = "Collection with one element for each block."
                required    = true
              }
              attribute "iterator" { description = "Name of the current element." }
              attribute "labels" { description = "Labels of each block." }
              block_header "content" {
                description = "Body of each block."
                required    = true
                max_items   = 1
              }
            }
          }
        }
      }
      block_header "update" {
        description = "How a new version is rolled out."
        max_items   = 1
        id          = "update"
        body {
          attribute "max_parallel" {
            description = "Number of allocations that are replaced at once."
            type        = number
          }
          attribute "health_check" {
            description = "What decides that an allocation is healthy."
            type        = string
            enum        = ["checks", "task_states", "manual"]
          }
          attribute "min_healthy_time" {
            description = "How long an allocation must stay healthy."
            type        = string
          }
          attribute "healthy_deadline" {
            description = "Time in which an allocation must become healthy."
            type        = string
          }
          attribute "progress_deadline" {
            description = "Time without progress after which the deployment fails."
            type        = string
          }
          attribute "stagger" {
            description = "Pause between batches."
            type        = string
          }
          attribute "canary" {
            description = "Number of trial allocations."
            type        = number
          }
          attribute "auto_revert" {
            description = "Whether a failure restores the last stable version."
            type        = bool
          }
          attribute "auto_promote" {
            description = "Whether healthy canaries are promoted."
            type        = bool
          }
        }
      }
      block_header "migrate" {
        description = "How allocations leave a draining node."
        max_items   = 1
        id          = "migrate"
        body {
          attribute "max_parallel" {
            description = "Number of allocations that are replaced at once."
            type        = number
          }
          attribute "health_check" {
            description = "What decides that an allocation is healthy."
            type        = string
            enum        = ["checks", "task_states", "manual"]
          }
          attribute "min_healthy_time" {
            description = "How long an allocation must stay healthy."
            type        = string
          }
          attribute "healthy_deadline" {
            description = "Time in which an allocation must become healthy."
            type        = string
          }
        }
      }
      block_header "reschedule" {
        description = "How failed allocations move to another node."
        max_items   = 1
        id          = "reschedule"
        body {
          attribute "attempts" {
            description = "Number of attempts in each interval."
            type        = number
          }
          attribute "interval" {
            description = "Period in which attempts are counted."
            type        = string
          }
          attribute "delay" {
            description = "Pause before an attempt."
            type        = string
          }
          attribute "delay_function" {
            description = "How the pause grows."
            type        = string
            enum        = ["constant", "exponential", "fibonacci"]
          }
          attribute "max_delay" {
            description = "Longest pause."
            type        = string
          }
          attribute "unlimited" {
            description = "Whether attempts never end."
            type        = bool
          }
        }
      }
      block_header "multiregion" {
        description = "Deployment to several regions."
        max_items   = 1
        body {
          block_header "strategy" {
            description = "Order of the deployment."
            max_items   = 1
            body {
              attribute "max_parallel" {
                description = "Number of regions that are updated at once."
                type        = number
              }
              attribute "on_failure" {
                description = "Which regions fail with a failed one."
                type        = string
                enum        = ["fail_all", "fail_local"]
              }
            }
          }
          block_header "region" {
            description = "Settings for one region."
            label_names = ["name"]
            body {
              attribute "count" {
                description = "Size of groups whose count is zero."
                type        = number
              }
              attribute "datacenters" {
                description = "Datacenters that may run the job."
                type        = list(string)
              }
              attribute "node_pool" {
                description = "Pool of nodes that may run the job."
                type        = string
              }
              block_header "meta" {
                description = "Free-form keys and values."
                max_items   = 1
              }
              block_header "dynamic" {
                label_names = ["type"]
                ref         = block_header.dynamic
              }
            }
          }
          block_header "dynamic" {
            label_names = ["type"]
            ref         = block_header.dynamic
          }
        }
      }
      block_header "periodic" {
        description = "Schedule on which the job runs."
        max_items   = 1
        body {
          attribute "enabled" {
            description = "Whether the block has an effect."
            type        = bool
          }
          attribute "cron" {
            description      = "Single cron expression."
            deprecated       = "use `crons` instead"
            deprecated_since = ["Nomad 1.6.2"]
            replaced_by      = "crons"
            converted_to     = "list"
            type             = string
          }
          attribute "crons" {
            description = "Cron expressions."
            type        = list(string)
          }
          attribute "prohibit_overlap" {
            description = "Whether a run waits for the previous one."
            type        = bool
          }
          attribute "time_zone" {
            description = "Time zone of the schedule."
            type        = string
          }
        }
      }
      block_header "parameterized" {
        description = "Inputs of a job that is dispatched."
        max_items   = 1
        body {
          attribute "payload" {
            description = "Whether a dispatch has a payload."
            type        = string
            enum        = ["optional", "required", "forbidden"]
          }
          attribute "meta_required" {
            description = "Keys that a dispatch must set."
            type        = list(string)
          }
          attribute "meta_optional" {
            description = "Keys that a dispatch may set."
            type        = list(string)
          }
        }
      }
      block_header "ui" {
        description = "Additions to the page of the job."
        max_items   = 1
        body {
          attribute "description" {
            description = "Text in Markdown."
            type        = string
          }
          block_header "link" {
            description = "Link on the page."
            body {
              attribute "label" {
                description = "Text of the link."
                type        = string
              }
              attribute "url" {
                description = "Target of the link."
                type        = string
              }
            }
          }
          block_header "dynamic" {
            label_names = ["type"]
            ref         = block_header.dynamic
          }
        }
      }
      block_header "vault" {
        description = "Access to Vault."
        id          = "vault"
        body {
          attribute "policies" {
            description = "Policies of the token, before workload identities."
            deprecated  = "Nomad 1.10 only has workload identities, whose policies come from a role in Vault"
            type        = list(string)
          }
          attribute "role" {
            description = "Role to log in with."
            type        = string
          }
          attribute "namespace" {
            description = "Namespace to use."
            type        = string
          }
          attribute "cluster" {
            description = "Name of the cluster in the agent's configuration."
            type        = string
          }
          attribute "env" {
            description = "Whether the token is put into the environment."
            type        = bool
          }
          attribute "disable_file" {
            description = "Whether the token is kept off the disk."
            type        = bool
          }
          attribute "change_mode" {
            description = "Reaction to a new token."
            type        = string
            enum        = ["noop", "restart", "signal"]
          }
          attribute "change_signal" {
            description = "Signal to send after a change."
            type        = string
          }
          attribute "allow_token_expiration" {
            description = "Whether the token is left to expire."
            type        = bool
          }
        }
      }
      block_header "secret" {
        description = "Secret that tasks can interpolate."
        label_names = ["name"]
        id          = "secret"
        body {
          attribute "provider" {
            description = "Store of the secret."
            type        = string
          }
          attribute "path" {
            description = "Location in the store."
            type        = string
          }
          block_header "config" {
            description = "Settings that the driver, plugin or proxy defines."
            max_items   = 1
          }
          block_header "env" {
            description = "Environment variables."
            max_items   = 1
          }
          block_header "dynamic" {
            label_names = ["type"]
            ref         = block_header.dynamic
          }
        }
      }
      block_header "group" {
        description   = "Tasks that run together on one node."
        label_names   = ["name"]
        unique_labels = true
        body {
          attribute "count" {
            description = "Number of instances."
            type        = number
            min         = 0
          }
          attribute "shutdown_delay" {
            description = "Pause between deregistering services and stopping."
            type        = string
          }
          attribute "max_run_duration" {
            description = "Longest time that an allocation may run."
            type        = string
          }
          attribute "stop_after_client_disconnect" {
            deprecated = "set `stop_on_client_after` in a `disconnect` block"
            type       = string
          }
          attribute "max_client_disconnect" {
            deprecated = "set `lost_after` in a `disconnect` block"
            type       = string
          }
          attribute "prevent_reschedule_on_lost" {
            deprecated = "set `replace = false` in a `disconnect` block"
            type       = bool
          }
          attribute "meta" {
            description = "Free-form keys and values."
            type        = map(string)
          }
          block_header "meta" {
            description = "Free-form keys and values."
            max_items   = 1
          }
          block_header "constraint" {
            description = "Condition that a node must meet."
            ref         = block_header.constraint
          }
          block_header "affinity" {
            description = "Preference for some nodes."
            ref         = block_header.affinity
          }
          block_header "spread" {
            description = "Distribution of allocations over the values of a property."
            ref         = block_header.spread
          }
          block_header "update" {
            description = "How a new version is rolled out."
            max_items   = 1
            ref         = block_header.update
          }
          block_header "migrate" {
            description = "How allocations leave a draining node."
            max_items   = 1
            ref         = block_header.migrate
          }
          block_header "reschedule" {
            description = "How failed allocations move to another node."
            max_items   = 1
            ref         = block_header.reschedule
          }
          block_header "vault" {
            description = "Access to Vault."
            ref         = block_header.vault
          }
          block_header "secret" {
            description = "Secret that tasks can interpolate."
            label_names = ["name"]
            ref         = block_header.secret
          }
          block_header "consul" {
            description = "Access to Consul."
            max_items   = 1
            id          = "consul"
            body {
              attribute "namespace" {
                description = "Namespace to use."
                type        = string
              }
              attribute "cluster" {
                description = "Name of the cluster in the agent's configuration."
                type        = string
              }
              attribute "partition" {
                description = "Admin partition to use."
                type        = string
              }
            }
          }
          block_header "restart" {
            description = "How failed tasks restart on the same node."
            max_items   = 1
            id          = "restart"
            body {
              attribute "attempts" {
                description = "Number of attempts in each interval."
                type        = number
              }
              attribute "interval" {
                description = "Period in which attempts are counted."
                type        = string
              }
              attribute "delay" {
                description = "Pause before an attempt."
                type        = string
              }
              attribute "mode" {
                description = "What happens after the last attempt."
                type        = string
                enum        = ["delay", "fail"]
              }
              attribute "render_templates" {
                description = "Whether a restart renders templates again."
                type        = bool
              }
            }
          }
          block_header "disconnect" {
            description = "Behavior when the node loses its connection."
            max_items   = 1
            body {
              attribute "lost_after" {
                description = "Time until allocations count as lost."
                type        = string
              }
              attribute "stop_on_client_after" {
                description = "Time until the node stops its allocations."
                type        = string
              }
              attribute "replace" {
                description = "Whether allocations are replaced meanwhile."
                type        = bool
              }
              attribute "reconcile" {
                description = "Which allocation stays afterwards."
                type        = string
                enum        = ["keep_original", "keep_replacement", "best_score", "longest_running"]
              }
            }
          }
          block_header "ephemeral_disk" {
            description = "Scratch space of the group."
            max_items   = 1
            body {
              attribute "size" {
                description = "Size in MB."
                type        = number
              }
              attribute "sticky" {
                description = "Whether replacements prefer the same storage."
                type        = bool
              }
              attribute "migrate" {
                description = "Whether the data moves to a new node."
                type        = bool
              }
            }
          }
          block_header "volume" {
            description = "Volume that tasks can mount."
            label_names = ["name"]
            body {
              attribute "type" {
                description = "Kind of volume."
                type        = string
                enum        = ["host", "csi"]
              }
              attribute "source" {
                description = "Name of the volume in the cluster."
                type        = string
              }
              attribute "read_only" {
                description = "Whether writing is refused."
                type        = bool
              }
              attribute "sticky" {
                description = "Whether replacements prefer the same storage."
                type        = bool
              }
              attribute "access_mode" {
                description = "How many nodes may read and write."
                type        = string
              }
              attribute "attachment_mode" {
                description = "How the volume appears in a task."
                type        = string
                enum        = ["file-system", "block-device"]
              }
              attribute "per_alloc" {
                description = "Whether each allocation has its own volume."
                type        = bool
              }
              block_header "mount_options" {
                description = "Settings for mounting a CSI volume."
                max_items   = 1
                body {
                  attribute "fs_type" {
                    description = "Type of the file system."
                    type        = string
                  }
                  attribute "mount_flags" {
                    description = "Flags for `mount`."
                    type        = list(string)
                  }
                }
              }
              block_header "dynamic" {
                label_names = ["type"]
                ref         = block_header.dynamic
              }
            }
          }
          block_header "network" {
            description = "Network mode and ports."
            id          = "network"
            body {
              attribute "mode" {
                description = "`host`, `bridge`, `none` or `cni/NAME`."
                type        = string
              }
              attribute "hostname" {
                description = "Host name inside of the network namespace."
                type        = string
              }
              attribute "device" {
                description = "Network interface."
                type        = string
              }
              attribute "cidr" {
                description = "Range of addresses."
                type        = string
              }
              attribute "ip" {
                description = "Address to use."
                type        = string
              }
              attribute "mbits" {
                deprecated = "it has no effect since Nomad 0.12"
                type       = number
              }
              block_header "port" {
                description   = "Port that is allocated on the node."
                label_names   = ["label"]
                unique_labels = true
                id            = "port"
                body {
                  attribute "static" {
                    description = "Fixed number on the node."
                    type        = number
                    min         = 0
                    max         = 65535
                  }
                  attribute "to" {
                    description = "Number inside of the task."
                    type        = number
                    min         = -1
                    max         = 65535
                  }
                  attribute "host_network" {
                    description = "Network of the node to bind to."
                    type        = string
                  }
                  attribute "ignore_collision" {
                    description = "Whether others may reserve the same number."
                    type        = bool
                  }
                }
              }
              block_header "reserved_ports" {
                description = "Port with a fixed number."
                label_names = ["label"]
                ref         = block_header.port
              }
              block_header "dns" {
                description = "Settings of the resolver."
                max_items   = 1
                body {
                  attribute "servers" {
                    description = "Addresses of name servers."
                    type        = list(string)
                  }
                  attribute "searches" {
                    description = "Search domains."
                    type        = list(string)
                  }
                  attribute "options" {
                    description = "Further options of the resolver."
                    type        = list(string)
                  }
                }
              }
              block_header "cni" {
                description = "Settings for CNI plugins."
                max_items   = 1
                body {
                  attribute "args" {
                    description = "Arguments for the plugins."
                    type        = map(string)
                  }
                }
              }
              block_header "dynamic" {
                label_names = ["type"]
                ref         = block_header.dynamic
              }
            }
          }
          block_header "scaling" {
            description = "Limits and policy for an autoscaler."
            max_items   = 1
            id          = "scaling"
            body {
              attribute "min" {
                description = "Lower limit."
                type        = number
              }
              attribute "max" {
                description = "Upper limit."
                type        = number
              }
              attribute "enabled" {
                description = "Whether the block has an effect."
                type        = bool
              }
              attribute "type" {
                description = "Kind of scaling."
                type        = string
              }
              block_header "policy" {
                description = "Settings that the autoscaler defines."
                max_items   = 1
              }
              block_header "dynamic" {
                label_names = ["type"]
                ref         = block_header.dynamic
              }
            }
          }
          block_header "service" {
            description = "Entry in a service catalog."
            id          = "service"
            body {
              attribute "name" {
                description = "Name in the catalog."
                type        = string
              }
              attribute "provider" {
                description = "Catalog to register in."
                type        = string
                enum        = ["consul", "nomad"]
              }
              attribute "cluster" {
                description = "Name of the cluster in the agent's configuration."
                type        = string
              }
              attribute "kind" {
                description = "Kind of service in Consul."
                type        = string
              }
              attribute "port" {
                description = "Label or number of the port."
                type        = string
              }
              attribute "tags" {
                description = "Tags in the catalog."
                type        = list(string)
              }
              attribute "canary_tags" {
                description = "Tags of canaries."
                type        = list(string)
              }
              attribute "enable_tag_override" {
                description = "Whether others may change the tags."
                type        = bool
              }
              attribute "address" {
                description = "Address to advertise."
                type        = string
              }
              attribute "address_mode" {
                description = "Where the address comes from."
                type        = string
                enum        = ["alloc", "alloc_ipv6", "auto", "driver", "host"]
              }
              attribute "task" {
                description = "Task that it belongs to."
                type        = string
              }
              attribute "on_update" {
                description = "How checks affect a deployment."
                type        = string
                enum        = ["require_healthy", "ignore_warnings", "ignore"]
              }
              block_header "meta" {
                description = "Free-form keys and values."
                max_items   = 1
              }
              block_header "canary_meta" {
                description = "Metadata of canaries."
                max_items   = 1
              }
              block_header "tagged_addresses" {
                description = "Further addresses by name."
                max_items   = 1
              }
              block_header "weights" {
                description = "Weights in DNS answers."
                max_items   = 1
                body {
                  attribute "passing" {
                    description = "Weight while healthy."
                    type        = number
                  }
                  attribute "warning" {
                    description = "Weight while a check warns."
                    type        = number
                  }
                }
              }
              block_header "check_restart" {
                description = "Restart after failed checks."
                max_items   = 1
                id          = "check_restart"
                body {
                  attribute "limit" {
                    description = "Number of failures that cause a restart."
                    type        = number
                  }
                  attribute "grace" {
                    description = "Time after a start in which failures do not count."
                    type        = string
                  }
                  attribute "ignore_warnings" {
                    description = "Whether a warning counts as healthy."
                    type        = bool
                  }
                }
              }
              block_header "check" {
                description = "Health check."
                body {
                  attribute "name" {
                    description = "Name in the catalog."
                    type        = string
                  }
                  attribute "port" {
                    description = "Label or number of the port."
                    type        = string
                  }
                  attribute "address_mode" {
                    description = "Where the address comes from."
                    type        = string
                    enum        = ["alloc", "alloc_ipv6", "auto", "driver", "host"]
                  }
                  attribute "task" {
                    description = "Task that it belongs to."
                    type        = string
                  }
                  attribute "on_update" {
                    description = "How checks affect a deployment."
                    type        = string
                    enum        = ["require_healthy", "ignore_warnings", "ignore"]
                  }
                  attribute "type" {
                    description = "`http`, `tcp`, `grpc` or `script`."
                    type        = string
                  }
                  attribute "command" {
                    description = "Program to run."
                    type        = string
                  }
                  attribute "args" {
                    description = "Arguments of the program."
                    type        = list(string)
                  }
                  attribute "path" {
                    description = "Path of the request."
                    type        = string
                  }
                  attribute "protocol" {
                    description = "Protocol to use."
                    type        = string
                  }
                  attribute "method" {
                    description = "Method of the request."
                    type        = string
                  }
                  attribute "body" {
                    description = "Body of the request."
                    type        = string
                  }
                  attribute "expose" {
                    description = "Whether the proxy exposes the path."
                    type        = bool
                  }
                  attribute "advertise" {
                    description = "Address to advertise."
                    type        = string
                  }
                  attribute "interval" {
                    description = "Time between checks."
                    type        = string
                  }
                  attribute "timeout" {
                    description = "Longest time to wait."
                    type        = string
                  }
                  attribute "initial_status" {
                    description = "Status before the first result."
                    type        = string
                  }
                  attribute "notes" {
                    description = "Text for operators."
                    type        = string
                  }
                  attribute "tls_server_name" {
                    description = "Name that the certificate must have."
                    type        = string
                  }
                  attribute "tls_skip_verify" {
                    description = "Whether any certificate is accepted."
                    type        = bool
                  }
                  attribute "grpc_service" {
                    description = "Service to ask for its health."
                    type        = string
                  }
                  attribute "grpc_use_tls" {
                    description = "Whether gRPC uses TLS."
                    type        = bool
                  }
                  attribute "success_before_passing" {
                    description = "Successes until the status is passing."
                    type        = number
                  }
                  attribute "failures_before_critical" {
                    description = "Failures until the status is critical."
                    type        = number
                  }
                  attribute "failures_before_warning" {
                    description = "Failures until the status is warning."
                    type        = number
                  }
                  block_header "header" {
                    description = "Headers of the request, each a list."
                    max_items   = 1
                  }
                  block_header "check_restart" {
                    description = "Restart after failed checks."
                    max_items   = 1
                    ref         = block_header.check_restart
                  }
                  block_header "dynamic" {
                    label_names = ["type"]
                    ref         = block_header.dynamic
                  }
                }
              }
              block_header "identity" {
                description = "Token that identifies the workload."
                id          = "identity"
                body {
                  attribute "name" {
                    description = "Name of the identity."
                    type        = string
                  }
                  attribute "aud" {
                    description = "Audiences of the token."
                    type        = list(string)
                  }
                  attribute "change_mode" {
                    description = "Reaction to a new token."
                    type        = string
                    enum        = ["noop", "restart", "signal"]
                  }
                  attribute "change_signal" {
                    description = "Signal to send after a change."
                    type        = string
                  }
                  attribute "env" {
                    description = "Whether the token is put into the environment."
                    type        = bool
                  }
                  attribute "file" {
                    description = "Whether the token is written to a file."
                    type        = bool
                  }
                  attribute "filepath" {
                    description = "Path of that file."
                    type        = string
                  }
                  attribute "service_name" {
                    description = "Service that the token is for."
                    type        = string
                  }
                  attribute "ttl" {
                    description = "Lifetime of the token."
                    type        = string
                  }
                  attribute "extra_claims" {
                    description = "Further claims to include."
                    type        = list(string)
                  }
                }
              }
              block_header "connect" {
                description = "Membership in the Consul service mesh."
                max_items   = 1
                body {
                  attribute "native" {
                    description = "Whether the task joins without a proxy."
                    type        = bool
                  }
                  block_header "sidecar_service" {
                    description = "Registration of the proxy."
                    max_items   = 1
                    body {
                      attribute "tags" {
                        description = "Tags in the catalog."
                        type        = list(string)
                      }
                      attribute "port" {
                        description = "Label or number of the port."
                        type        = string
                      }
                      block_header "meta" {
                        description = "Free-form keys and values."
                        max_items   = 1
                      }
                      attribute "disable_default_tcp_check" {
                        description = "Whether the proxy has no TCP check."
                        type        = bool
                      }
                      block_header "proxy" {
                        description = "Settings of the proxy."
                        max_items   = 1
                        body {
                          attribute "local_service_address" {
                            description = "Address at which the service listens."
                            type        = string
                          }
                          attribute "local_service_port" {
                            description = "Port at which the service listens."
                            type        = number
                          }
                          block_header "config" {
                            description = "Settings that the driver, plugin or proxy defines."
                            max_items   = 1
                          }
                          block_header "expose" {
                            description = "Paths that are reachable from outside of the mesh."
                            max_items   = 1
                            body {
                              block_header "path" {
                                description = "One such path."
                                body {
                                  attribute "path" {
                                    description = "Path of the request."
                                    type        = string
                                  }
                                  attribute "protocol" {
                                    description = "Protocol to use."
                                    type        = string
                                  }
                                  attribute "local_path_port" {
                                    description = "Port that serves the path."
                                    type        = number
                                  }
                                  attribute "listener_port" {
                                    description = "Label of the port that exposes it."
                                    type        = string
                                  }
                                }
                              }
                              block_header "dynamic" {
                                label_names = ["type"]
                                ref         = block_header.dynamic
                              }
                            }
                          }
                          block_header "upstreams" {
                            description = "Service that is reached through the proxy."
                            body {
                              attribute "destination_name" {
                                description = "Name of the service."
                                type        = string
                              }
                              attribute "destination_namespace" {
                                description = "Namespace of the service."
                                type        = string
                              }
                              attribute "destination_peer" {
                                description = "Peer cluster of the service."
                                type        = string
                              }
                              attribute "destination_partition" {
                                description = "Partition of the service."
                                type        = string
                              }
                              attribute "destination_type" {
                                description = "Kind of lookup."
                                type        = string
                              }
                              attribute "datacenter" {
                                description = "Datacenter of the service."
                                type        = string
                              }
                              attribute "local_bind_port" {
                                description = "Local port that leads to it."
                                type        = number
                              }
                              attribute "local_bind_address" {
                                description = "Local address that leads to it."
                                type        = string
                              }
                              attribute "local_bind_socket_path" {
                                description = "Local socket that leads to it."
                                type        = string
                              }
                              attribute "local_bind_socket_mode" {
                                description = "Permissions of that socket."
                                type        = string
                              }
                              block_header "config" {
                                description = "Settings that the driver, plugin or proxy defines."
                                max_items   = 1
                              }
                              block_header "mesh_gateway" {
                                description = "Route to other datacenters."
                                max_items   = 1
                                body {
                                  attribute "mode" {
                                    description = "Gateway to use."
                                    type        = string
                                    enum        = ["local", "remote", "none"]
                                  }
                                }
                              }
                              block_header "dynamic" {
                                label_names = ["type"]
                                ref         = block_header.dynamic
                              }
                            }
                          }
                          block_header "transparent_proxy" {
                            description = "Redirection of all traffic to the proxy."
                            max_items   = 1
                            body {
                              attribute "uid" {
                                description = "User of the proxy."
                                type        = string
                              }
                              attribute "outbound_port" {
                                description = "Port for outgoing traffic."
                                type        = number
                              }
                              attribute "exclude_inbound_ports" {
                                description = "Incoming ports that bypass the proxy."
                                type        = list(string)
                              }
                              attribute "exclude_outbound_ports" {
                                description = "Outgoing ports that bypass the proxy."
                                type        = list(number)
                              }
                              attribute "exclude_outbound_cidrs" {
                                description = "Destinations that bypass the proxy."
                                type        = list(string)
                              }
                              attribute "exclude_uids" {
                                description = "Users who bypass the proxy."
                                type        = list(string)
                              }
                              attribute "no_dns" {
                                description = "Whether Consul DNS is left out."
                                type        = bool
                              }
                            }
                          }
                          block_header "dynamic" {
                            label_names = ["type"]
                            ref         = block_header.dynamic
                          }
                        }
                      }
                      block_header "dynamic" {
                        label_names = ["type"]
                        ref         = block_header.dynamic
                      }
                    }
                  }
                  block_header "sidecar_task" {
                    description = "Changes to the task of the proxy."
                    max_items   = 1
                    body {
                      attribute "name" {
                        description = "Name of the task."
                        type        = string
                      }
                      attribute "driver" {
                        description = "Driver that runs the task."
                        type        = string
                      }
                      attribute "user" {
                        description = "User who runs the task."
                        type        = string
                      }
                      attribute "kill_timeout" {
                        description = "Time between the signal and a forced stop."
                        type        = string
                      }
                      attribute "kill_signal" {
                        description = "Signal that asks the task to stop."
                        type        = string
                      }
                      attribute "shutdown_delay" {
                        description = "Pause between deregistering services and stopping."
                        type        = string
                      }
                      block_header "config" {
                        description = "Settings that the driver, plugin or proxy defines."
                        max_items   = 1
                      }
                      block_header "env" {
                        description = "Environment variables."
                        max_items   = 1
                      }
                      block_header "meta" {
                        description = "Free-form keys and values."
                        max_items   = 1
                      }
                      block_header "identity" {
                        description = "Token that identifies the workload."
                        ref         = block_header.identity
                      }
                      block_header "logs" {
                        description = "Rotation of logs."
                        max_items   = 1
                        id          = "logs"
                        body {
                          attribute "max_files" {
                            description = "Number of files to keep."
                            type        = number
                            min         = 1
                          }
                          attribute "max_file_size" {
                            description = "Size of a file in MB."
                            type        = number
                            min         = 1
                          }
                          attribute "disabled" {
                            description = "Whether logs are discarded."
                            type        = bool
                          }
                          attribute "enabled" {
                            deprecated       = "set the opposite value as disabled"
                            deprecated_since = ["Nomad 1.5.5"]
                            replaced_by      = "disabled"
                            converted_to     = "negation"
                            type             = bool
                          }
                        }
                      }
                      block_header "volume_mount" {
                        description = "Mount of a volume of the group."
                        id          = "volume_mount"
                        body {
                          attribute "volume" {
                            description = "Label of the volume."
                            type        = string
                          }
                          attribute "destination" {
                            description = "Path in the task."
                            type        = string
                          }
                          attribute "read_only" {
                            description = "Whether writing is refused."
                            type        = bool
                          }
                          attribute "propagation_mode" {
                            description = "Who sees nested mounts."
                            type        = string
                            enum        = ["private", "host-to-task", "bidirectional"]
                          }
                          attribute "selinux_label" {
                            description = "Label for SELinux."
                            type        = string
                          }
                        }
                      }
                      block_header "resources" {
                        description = "What the task reserves."
                        max_items   = 1
                        id          = "resources"
                        body {
                          attribute "cpu" {
                            description = "Processor time in MHz."
                            type        = number
                          }
                          attribute "cores" {
                            description = "Number of whole cores."
                            type        = number
                          }
                          attribute "memory" {
                            description = "Memory in MB."
                            type        = number
                          }
                          attribute "memory_max" {
                            description = "Memory in MB that may be used if it is free."
                            type        = number
                          }
                          attribute "secrets" {
                            description = "Size of the secrets directory in MB."
                            type        = number
                          }
                          attribute "disk" {
                            deprecated = "set `size` in the `ephemeral_disk` block of the group"
                            type       = number
                          }
                          attribute "iops" {
                            deprecated = "it has no effect since Nomad 0.9"
                            type       = number
                          }
                          block_header "network" {
                            deprecated = "move it to the group; a Docker task then needs the port labels in `ports`, and `to` in each port instead of `port_map`"
                            ref        = block_header.network
                          }
                          block_header "device" {
                            description = "Hardware such as a GPU."
                            label_names = ["name"]
                            body {
                              attribute "count" {
                                description = "Number of devices."
                                type        = number
                              }
                              block_header "constraint" {
                                description = "Condition that a node must meet."
                                ref         = block_header.constraint
                              }
                              block_header "affinity" {
                                description = "Preference for some nodes."
                                ref         = block_header.affinity
                              }
                              block_header "dynamic" {
                                label_names = ["type"]
                                ref         = block_header.dynamic
                              }
                            }
                          }
                          block_header "numa" {
                            description = "Placement of cores on NUMA nodes."
                            max_items   = 1
                            body {
                              attribute "affinity" {
                                description = "Whether the cores share a node."
                                type        = string
                                enum        = ["none", "prefer", "require"]
                              }
                              attribute "devices" {
                                description = "Devices on the same node."
                                type        = list(string)
                              }
                            }
                          }
                          block_header "dynamic" {
                            label_names = ["type"]
                            ref         = block_header.dynamic
                          }
                        }
                      }
                      block_header "dynamic" {
                        label_names = ["type"]
                        ref         = block_header.dynamic
                      }
                    }
                  }
                  block_header "gateway" {
                    description = "Gateway of the mesh."
                    max_items   = 1
                    body {
                      block_header "proxy" {
                        description = "Settings of the proxy."
                        max_items   = 1
                        body {
                          attribute "connect_timeout" {
                            description = "Longest time to wait for a connection."
                            type        = string
                          }
                          attribute "envoy_gateway_bind_tagged_addresses" {
                            description = "Whether it also binds to tagged addresses."
                            type        = bool
                          }
                          attribute "envoy_gateway_no_default_bind" {
                            description = "Whether the default address is left out."
                            type        = bool
                          }
                          attribute "envoy_dns_discovery_type" {
                            description = "How host names are resolved."
                            type        = string
                          }
                          block_header "config" {
                            description = "Settings that the driver, plugin or proxy defines."
                            max_items   = 1
                          }
                          block_header "envoy_gateway_bind_addresses" {
                            description = "Further address to bind to."
                            label_names = ["name"]
                            body {
                              attribute "address" {
                                description = "Address to listen on."
                                type        = string
                              }
                              attribute "port" {
                                description = "Port to listen on."
                                type        = number
                              }
                            }
                          }
                          block_header "dynamic" {
                            label_names = ["type"]
                            ref         = block_header.dynamic
                          }
                        }
                      }
                      block_header "ingress" {
                        description = "Traffic into the mesh."
                        max_items   = 1
                        body {
                          block_header "tls" {
                            description = "Settings of TLS."
                            max_items   = 1
                            id          = "tls"
                            body {
                              attribute "enabled" {
                                description = "Whether TLS is used."
                                type        = bool
                              }
                              attribute "tls_min_version" {
                                description = "Oldest accepted version."
                                type        = string
                              }
                              attribute "tls_max_version" {
                                description = "Newest accepted version."
                                type        = string
                              }
                              attribute "cipher_suites" {
                                description = "Accepted ciphers."
                                type        = list(string)
                              }
                              block_header "sds" {
                                description = "Service that provides certificates."
                                max_items   = 1
                                body {
                                  attribute "cluster_name" {
                                    description = "Cluster of that service."
                                    type        = string
                                  }
                                  attribute "cert_resource" {
                                    description = "Name of the certificate."
                                    type        = string
                                  }
                                }
                              }
                              block_header "dynamic" {
                                label_names = ["type"]
                                ref         = block_header.dynamic
                              }
                            }
                          }
                          block_header "listener" {
                            description = "Port that accepts traffic."
                            body {
                              attribute "port" {
                                description = "Port to listen on."
                                type        = number
                              }
                              attribute "protocol" {
                                description = "Protocol to use."
                                type        = string
                              }
                              block_header "service" {
                                description = "Service that receives the traffic."
                                body {
                                  attribute "name" {
                                    description = "Name of the service."
                                    type        = string
                                  }
                                  attribute "hosts" {
                                    description = "Host names that lead to it."
                                    type        = list(string)
                                  }
                                  attribute "max_connections" {
                                    description = "Limit of connections."
                                    type        = number
                                  }
                                  attribute "max_pending_requests" {
                                    description = "Limit of waiting requests."
                                    type        = number
                                  }
                                  attribute "max_concurrent_requests" {
                                    description = "Limit of running requests."
                                    type        = number
                                  }
                                  block_header "tls" {
                                    description = "Settings of TLS."
                                    max_items   = 1
                                    ref         = block_header.tls
                                  }
                                  block_header "request_headers" {
                                    description = "Changes to the headers of requests."
                                    max_items   = 1
                                    id          = "request_headers"
                                    body {
                                      attribute "remove" {
                                        description = "Headers to remove."
                                        type        = list(string)
                                      }
                                      block_header "add" {
                                        description = "Headers to append."
                                        max_items   = 1
                                      }
                                      block_header "set" {
                                        description = "Headers to replace."
                                        max_items   = 1
                                      }
                                      block_header "dynamic" {
                                        label_names = ["type"]
                                        ref         = block_header.dynamic
                                      }
                                    }
                                  }
                                  block_header "response_headers" {
                                    description = "Changes to the headers of responses."
                                    max_items   = 1
                                    ref         = block_header.request_headers
                                  }
                                  block_header "dynamic" {
                                    label_names = ["type"]
                                    ref         = block_header.dynamic
                                  }
                                }
                              }
                              block_header "dynamic" {
                                label_names = ["type"]
                                ref         = block_header.dynamic
                              }
                            }
                          }
                          block_header "dynamic" {
                            label_names = ["type"]
                            ref         = block_header.dynamic
                          }
                        }
                      }
                      block_header "terminating" {
                        description = "Traffic out of the mesh."
                        max_items   = 1
                        body {
                          block_header "service" {
                            description = "Service outside of the mesh."
                            body {
                              attribute "name" {
                                description = "Name of the service."
                                type        = string
                              }
                              attribute "ca_file" {
                                description = "File with trusted authorities."
                                type        = string
                              }
                              attribute "cert_file" {
                                description = "File with the certificate."
                                type        = string
                              }
                              attribute "key_file" {
                                description = "File with the private key."
                                type        = string
                              }
                              attribute "sni" {
                                description = "Name to send in the handshake."
                                type        = string
                              }
                            }
                          }
                          block_header "dynamic" {
                            label_names = ["type"]
                            ref         = block_header.dynamic
                          }
                        }
                      }
                      block_header "mesh" {
                        description = "Traffic between datacenters."
                        max_items   = 1
                      }
                      block_header "dynamic" {
                        label_names = ["type"]
                        ref         = block_header.dynamic
                      }
                    }
                  }
                  block_header "dynamic" {
                    label_names = ["type"]
                    ref         = block_header.dynamic
                  }
                }
              }
              block_header "dynamic" {
                label_names = ["type"]
                ref         = block_header.dynamic
              }
            }
          }
          block_header "task" {
            description   = "Process or container."
            label_names   = ["name"]
            unique_labels = true
            id            = "task"
            body {
              tolerates = ["missing_attributes"] # Only a server rejects these.
              attribute "driver" {
                description = "Driver that runs the task."
                type        = string
                required    = true
              }
              attribute "leader" {
                description = "Whether the other tasks stop with this one."
                type        = bool
              }
              attribute "kind" {
                description = "Role in the service mesh."
                type        = string
              }
              attribute "env" {
                description = "Environment variables."
                type        = map(string)
              }
              attribute "user" {
                description = "User who runs the task."
                type        = string
              }
              attribute "kill_timeout" {
                description = "Time between the signal and a forced stop."
                type        = string
              }
              attribute "kill_signal" {
                description = "Signal that asks the task to stop."
                type        = string
              }
              attribute "shutdown_delay" {
                description = "Pause between deregistering services and stopping."
                type        = string
              }
              attribute "meta" {
                description = "Free-form keys and values."
                type        = map(string)
              }
              block_header "meta" {
                description = "Free-form keys and values."
                max_items   = 1
              }
              block_header "env" {
                description = "Environment variables."
                max_items   = 1
              }
              block_header "config" {
                description = "Settings that the driver, plugin or proxy defines."
                max_items   = 1
              }
              block_header "constraint" {
                description = "Condition that a node must meet."
                ref         = block_header.constraint
              }
              block_header "affinity" {
                description = "Preference for some nodes."
                ref         = block_header.affinity
              }
              block_header "service" {
                description = "Entry in a service catalog."
                ref         = block_header.service
              }
              block_header "resources" {
                description = "What the task reserves."
                max_items   = 1
                ref         = block_header.resources
              }
              block_header "restart" {
                description = "How failed tasks restart on the same node."
                max_items   = 1
                ref         = block_header.restart
              }
              block_header "logs" {
                description = "Rotation of logs."
                max_items   = 1
                ref         = block_header.logs
              }
              block_header "consul" {
                description = "Access to Consul."
                max_items   = 1
                ref         = block_header.consul
              }
              block_header "volume_mount" {
                description = "Mount of a volume of the group."
                ref         = block_header.volume_mount
              }
              block_header "secret" {
                description = "Secret that tasks can interpolate."
                label_names = ["name"]
                ref         = block_header.secret
              }
              block_header "identity" {
                description = "Token that identifies the workload."
                ref         = block_header.identity
              }
              block_header "vault" {
                description = "Access to Vault."
                max_items   = 1
                ref         = block_header.vault
              }
              block_header "scaling" {
                description = "Policy for scaling `cpu` or `mem`."
                label_names = ["resource"]
                ref         = block_header.scaling

                label "resource" { enum = ["cpu", "mem"] }
              }
              block_header "lifecycle" {
                description = "When the task runs, relative to the main tasks."
                max_items   = 1
                body {
                  attribute "hook" {
                    description = "Phase in which it starts."
                    type        = string
                    required    = true
                    enum        = ["prestart", "poststart", "poststop"]
                  }
                  attribute "sidecar" {
                    description = "Whether it keeps running."
                    type        = bool
                  }
                }
              }
              block_header "artifact" {
                description = "Download before the start."
                body {
                  attribute "source" {
                    description = "Address to download from."
                    type        = string
                  }
                  attribute "destination" {
                    description = "Path in the task."
                    type        = string
                  }
                  attribute "mode" {
                    description = "What the destination is."
                    type        = string
                    enum        = ["any", "file", "dir"]
                  }
                  attribute "insecure" {
                    description = "Whether any certificate is accepted."
                    type        = bool
                  }
                  attribute "chown" {
                    description = "Whether the user of the task owns the files."
                    type        = bool
                  }
                  block_header "options" {
                    description = "Options of the download."
                    max_items   = 1
                  }
                  block_header "headers" {
                    description = "Headers of the request."
                    max_items   = 1
                  }
                  block_header "dynamic" {
                    label_names = ["type"]
                    ref         = block_header.dynamic
                  }
                }
              }
              block_header "template" {
                description = "File that is rendered for the task."
                body {
                  tolerates = ["missing_attributes"] # Only a server rejects these.
                  attribute "source" {
                    description = "Path of the template."
                    type        = string
                  }
                  attribute "data" {
                    description = "Text of the template."
                    type        = string
                  }
                  attribute "destination" {
                    description = "Path of the result."
                    type        = string
                    required    = true
                  }
                  attribute "change_mode" {
                    description = "Reaction to a new result."
                    type        = string
                    enum        = ["noop", "restart", "signal", "script"]
                  }
                  attribute "change_signal" {
                    description = "Signal to send after a change."
                    type        = string
                  }
                  attribute "once" {
                    description = "Whether it is rendered only at the start."
                    type        = bool
                  }
                  attribute "splay" {
                    description = "Longest random pause before the reaction."
                    type        = string
                  }
                  attribute "perms" {
                    description = "Permissions in octal."
                    type        = string
                  }
                  attribute "uid" {
                    description = "Owner of the file."
                    type        = number
                  }
                  attribute "gid" {
                    description = "Group of the file."
                    type        = number
                  }
                  attribute "left_delimiter" {
                    description = "Text that opens an action."
                    type        = string
                  }
                  attribute "right_delimiter" {
                    description = "Text that closes an action."
                    type        = string
                  }
                  attribute "env" {
                    description = "Whether the result sets environment variables."
                    type        = bool
                  }
                  attribute "error_on_missing_key" {
                    description = "Whether a missing key is an error."
                    type        = bool
                  }
                  attribute "vault_grace" {
                    deprecated = "it has no effect"
                    type       = string
                  }
                  block_header "wait" {
                    description = "Time for changes to settle."
                    max_items   = 1
                    body {
                      attribute "min" {
                        description = "Shortest wait."
                        type        = string
                      }
                      attribute "max" {
                        description = "Longest wait."
                        type        = string
                      }
                    }
                  }
                  block_header "change_script" {
                    description = "Program to run after a change."
                    max_items   = 1
                    body {
                      attribute "command" {
                        description = "Program to run."
                        type        = string
                        required    = true
                      }
                      attribute "args" {
                        description = "Arguments of the program."
                        type        = list(string)
                      }
                      attribute "timeout" {
                        description = "Longest time to wait."
                        type        = string
                      }
                      attribute "fail_on_error" {
                        description = "Whether its failure stops the task."
                        type        = bool
                      }
                      attribute "run_on_first_render" {
                        description = "Whether it also runs at the start."
                        type        = bool
                      }
                    }
                  }
                  block_header "dynamic" {
                    label_names = ["type"]
                    ref         = block_header.dynamic
                  }
                }
              }
              block_header "dispatch_payload" {
                description = "Where the payload of a dispatch goes."
                max_items   = 1
                body {
                  attribute "file" {
                    description = "Name of the file."
                    type        = string
                  }
                }
              }
              block_header "csi_plugin" {
                description = "Storage plugin that the task provides."
                max_items   = 1
                body {
                  attribute "id" {
                    description = "Identifier of the plugin."
                    type        = string
                  }
                  attribute "type" {
                    description = "Role of the plugin."
                    type        = string
                    enum        = ["node", "controller", "monolith"]
                  }
                  attribute "mount_dir" {
                    description = "Directory of its socket."
                    type        = string
                  }
                  attribute "stage_publish_base_dir" {
                    description = "Directory for its volumes."
                    type        = string
                  }
                  attribute "health_timeout" {
                    description = "Time in which it must become healthy."
                    type        = string
                  }
                }
              }
              block_header "action" {
                description   = "Command that operators can run in the task."
                label_names   = ["name"]
                unique_labels = true
                body {
                  attribute "command" {
                    description = "Program to run."
                    type        = string
                    required    = true
                  }
                  attribute "args" {
                    description = "Arguments of the program."
                    type        = list(string)
                  }
                }
              }
              block_header "schedule" {
                description = "Times at which the task runs."
                max_items   = 1
                body {
                  block_header "cron" {
                    description = "Daily window."
                    max_items   = 1
                    body {
                      attribute "start" {
                        description = "When the task starts."
                        type        = string
                      }
                      attribute "end" {
                        description = "When the task stops."
                        type        = string
                      }
                      attribute "timezone" {
                        description = "Time zone of the window."
                        type        = string
                      }
                    }
                  }
                  block_header "dynamic" {
                    label_names = ["type"]
                    ref         = block_header.dynamic
                  }
                }
              }
              block_header "dynamic" {
                label_names = ["type"]
                ref         = block_header.dynamic
              }
            }
          }
          block_header "dynamic" {
            label_names = ["type"]
            ref         = block_header.dynamic
          }
        }
      }
      block_header "task" {
        description   = "Process or container."
        label_names   = ["name"]
        unique_labels = true
        ref           = block_header.task
      }
      block_header "dynamic" {
        label_names = ["type"]
        ref         = block_header.dynamic
      }
    }
  }
}
