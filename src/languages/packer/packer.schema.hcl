# Templates of Packer. Plugins define the rest of the open bodies.
# Describes Packer 1.16.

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
      attribute "sensitive" {
        description = "Whether the value is hidden in the output."
        type        = bool
      }
    }
  }

  block_header "variables" { description = "Variables with only a default." }

  block_header "locals" { description = "Named values, used as `local.NAME`." }

  block_header "local" {
    description = "Named value that can be sensitive."
    label_names = ["name"]
    body {
      attribute "expression" {
        description = "The value."
        required    = true
      }
      attribute "sensitive" {
        description = "Whether the value is hidden in the output."
        type        = bool
      }
    }
  }

  block_header "packer" {
    description = "Requirements of the template."
    body {
      attribute "required_version" {
        description = "Versions of Packer that may run it."
        type        = string
      }
      block_header "required_plugins" { description = "Plugins, each with `source` and `version`." }
    }
  }

  block_header "source" {
    description = "Settings of a builder."
    label_names = ["type", "name"]
  }

  block_header "data" {
    description = "Values that a plugin looks up before the build."
    label_names = ["type", "name"]
  }

  block_header "communicator" {
    description = "Settings of a connection."
    label_names = ["type", "name"]
  }

  block_header "hcp_packer_registry" {
    description = "Where metadata of the build is published."
    max_items   = 1
    id          = "hcp_packer_registry"
    body {
      attribute "bucket_name" {
        description = "Name of the bucket."
        type        = string
      }
      attribute "description" {
        description = "Purpose of the bucket."
        type        = string
        max         = 255
      }
      attribute "labels" {
        deprecated       = "use `bucket_labels` instead"
        deprecated_since = ["Packer 1.7.9"]
        replaced_by      = "bucket_labels"
        type             = map(string)
      }
      attribute "bucket_labels" {
        description = "Labels of the bucket."
        type        = map(string)
      }
      attribute "build_labels" {
        description = "Labels of each build."
        type        = map(string)
      }
      attribute "channels" {
        description = "Channels that get the new version."
        type        = list(string)
      }
    }
  }

  block_header "build" {
    description = "Sources, and the steps that turn them into images."
    body {
      attribute "name" {
        description = "Name in logs and filters."
        type        = string
      }
      attribute "description" {
        description = "Purpose of the build."
        type        = string
      }
      attribute "sources" {
        description = "Sources to build, each as `source.TYPE.NAME`."
        type        = list(string)
      }
      block_header "hcp_packer_registry" {
        description      = "Where metadata of the build is published."
        deprecated       = "move it out of `build`, to the top level"
        deprecated_since = ["Packer 1.13"]
        max_items        = 1
        ref              = block_header.hcp_packer_registry
      }
      block_header "source" {
        description = "Source to build, with further settings."
        label_names = ["reference"]
        body {
          open = true
          attribute "name" {
            description = "Name in logs and filters."
            type        = string
          }
        }
      }
      block_header "provisioner" {
        description = "Step that changes the machine."
        label_names = ["type"]
        id          = "provisioner"
        body {
          open = true
          attribute "name" {
            description = "Name in logs and filters."
            type        = string
          }
          attribute "only" {
            description = "Sources for which it runs, each as `TYPE.NAME`."
            type        = list(string)
          }
          attribute "except" {
            description = "Sources for which it is skipped, each as `TYPE.NAME`."
            type        = list(string)
          }
          attribute "pause_before" {
            description = "Pause before it runs."
            type        = string
          }
          attribute "timeout" {
            description = "Longest time that it may take."
            type        = string
          }
          attribute "max_retries" {
            description = "Number of attempts after a failure."
            type        = number
          }
          attribute "continue_on_error" {
            description = "Whether the build goes on after a failure."
            type        = bool
          }
          attribute "override" { description = "Other settings for single sources." }
        }
      }
      block_header "error-cleanup-provisioner" {
        description = "Step that runs after a failure."
        label_names = ["type"]
        max_items   = 1
        ref         = block_header.provisioner
      }
      block_header "post-processor" {
        description = "Step that processes the artifact."
        label_names = ["type"]
        id          = "post_processor"
        body {
          open = true
          attribute "name" {
            description = "Name in logs and filters."
            type        = string
          }
          attribute "only" {
            description = "Sources for which it runs, each as `TYPE.NAME`."
            type        = list(string)
          }
          attribute "except" {
            description = "Sources for which it is skipped, each as `TYPE.NAME`."
            type        = list(string)
          }
          attribute "keep_input_artifact" {
            description = "Whether its input is kept."
            type        = bool
          }
        }
      }
      block_header "post-processors" {
        description = "Steps that each process the result of the previous one."
        body {
          block_header "post-processor" {
            description = "Step that processes the artifact."
            label_names = ["type"]
            ref         = block_header.post_processor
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
      block_header "dynamic" {
        label_names = ["type"]
        ref         = block_header.dynamic
      }
    }
  }
}
