# Units of Terragrunt, and the files that they include or read.
# Describes Terragrunt 1.3.

body {
  attribute "inputs" { description = "Values for the variables of the module." }

  attribute "download_dir" {
    description = "Directory for copies of modules."
    type        = string
  }

  attribute "prevent_destroy" {
    description = "Whether `destroy` is refused."
    type        = bool
  }

  attribute "iam_role" {
    description = "AWS role to assume."
    type        = string
  }

  attribute "iam_assume_role_duration" {
    description = "Lifetime of the session in seconds."
    type        = number
  }

  attribute "iam_assume_role_session_name" {
    description = "Name of the session."
    type        = string
  }

  attribute "iam_web_identity_token" {
    description = "Token for assuming the role, or its path."
    type        = string
  }

  attribute "terraform_binary" {
    description = "Program that runs the module."
    type        = string
  }

  attribute "terraform_version_constraint" {
    description = "Allowed versions of that program."
    type        = string
  }

  attribute "terragrunt_version_constraint" {
    description = "Allowed versions of Terragrunt."
    type        = string
  }

  attribute "skip" {
    deprecated       = "Terragrunt 0.93 needs an `exclude` block instead, with this value as `if`, `actions = [\"all\"]`, and `no_run = true`"
    deprecated_since = ["Terragrunt 0.69.10"]
    type             = bool
  }

  attribute "retryable_errors" {
    deprecated       = "Terragrunt 0.93 needs a `retry` block in `errors` instead"
    deprecated_since = ["Terragrunt 0.69.10"]
    type             = list(string)
  }

  attribute "retry_max_attempts" {
    deprecated       = "Terragrunt 0.93 needs a `retry` block in `errors` instead"
    deprecated_since = ["Terragrunt 0.69.10"]
    type             = number
  }

  attribute "retry_sleep_interval_sec" {
    deprecated       = "Terragrunt 0.93 needs a `retry` block in `errors` instead"
    deprecated_since = ["Terragrunt 0.69.10"]
    type             = number
  }

  attribute "remote_state" { description = "The `remote_state` block as an object." }

  attribute "generate" { description = "The `generate` blocks as an object." }

  block_header "locals" {
    description = "Named values of this file, used as `local.NAME`."
    max_items   = 1
  }

  block_header "include" {
    description = "Configuration that is merged into this one."
    label_names = ["name"]
    body {
      attribute "path" {
        description = "Path of the file."
        type        = string
        required    = true
      }
      attribute "expose" {
        description = "Whether `include.NAME` gives its values."
        type        = bool
      }
      attribute "merge_strategy" {
        description = "How the files are combined."
        type        = string
        enum        = ["no_merge", "shallow", "deep", "deep_map_only"]
      }
    }
  }

  block_header "terraform" {
    description = "The module, and how it is run."
    max_items   = 1
    body {
      attribute "source" {
        description = "Location of the module."
        type        = string
      }
      attribute "version" {
        description = "Versions of a registry module."
        type        = string
      }
      attribute "update_source_with_cas" {
        description = "Whether the source is rewritten to the content store."
        type        = bool
      }
      attribute "mutable" {
        description = "Whether the files may be changed afterwards."
        type        = bool
      }
      attribute "include_in_copy" {
        description = "Further files to copy."
        type        = list(string)
      }
      attribute "exclude_from_copy" {
        description = "Files not to copy."
        type        = list(string)
      }
      attribute "no_dot_terragrunt_cache" {
        description = "Whether the module runs in the directory of the unit, and not in a copy."
        type        = bool
      }
      attribute "copy_terraform_lock_file" {
        description = "Whether the lock file is copied back."
        type        = bool
      }
      block_header "extra_arguments" {
        description = "Additions to some commands."
        label_names = ["name"]
        body {
          attribute "commands" {
            description = "Commands that it applies to."
            type        = list(string)
            required    = true
          }
          attribute "arguments" {
            description = "Arguments to add."
            type        = list(string)
          }
          attribute "required_var_files" {
            description = "Variable files that must exist."
            type        = list(string)
          }
          attribute "optional_var_files" {
            description = "Variable files that may be missing."
            type        = list(string)
          }
          attribute "env_vars" {
            description = "Environment variables to set."
            type        = map(string)
          }
        }
      }
      block_header "before_hook" {
        description = "Program to run before a command."
        label_names = ["name"]
        id          = "before_hook"
        body {
          attribute "commands" {
            description = "Commands that it applies to."
            type        = list(string)
            required    = true
          }
          attribute "execute" {
            description = "Program and its arguments."
            type        = list(string)
            required    = true
            min         = 1
          }
          attribute "working_dir" {
            description = "Directory in which it runs."
            type        = string
          }
          attribute "suppress_stdout" {
            description = "Whether its output is hidden."
            type        = bool
          }
          attribute "run_on_error" {
            description = "Whether it also runs after a failure."
            type        = bool
          }
          attribute "if" {
            description = "Whether it runs at all."
            type        = bool
          }
        }
      }
      block_header "after_hook" {
        description = "Program to run after a command."
        label_names = ["name"]
        ref         = block_header.before_hook
      }
      block_header "error_hook" {
        description = "Program to run after certain errors."
        label_names = ["name"]
        body {
          attribute "commands" {
            description = "Commands that it applies to."
            type        = list(string)
            required    = true
          }
          attribute "execute" {
            description = "Program and its arguments."
            type        = list(string)
            required    = true
            min         = 1
          }
          attribute "working_dir" {
            description = "Directory in which it runs."
            type        = string
          }
          attribute "suppress_stdout" {
            description = "Whether its output is hidden."
            type        = bool
          }
          attribute "on_errors" {
            description = "Patterns of the errors."
            type        = list(string)
            required    = true
          }
        }
      }
    }
  }

  block_header "remote_state" {
    description = "Where the state is stored."
    max_items   = 1
    body {
      attribute "backend" {
        description = "Type of the backend."
        type        = string
        required    = true
      }
      attribute "config" {
        description = "Settings of the backend."
        required    = true
      }
      attribute "generate" {
        description = "File that gets the `backend` block."
        type        = object({ path = string, if_exists = string })
      }
      attribute "encryption" { description = "Settings for encrypting the state." }
      attribute "disable_init" {
        description = "Whether the storage is never created."
        type        = bool
      }
      attribute "disable_dependency_optimization" {
        description = "Whether outputs are read through the whole configuration."
        type        = bool
      }
    }
  }

  block_header "dependency" {
    description = "Unit whose outputs this one uses."
    label_names = ["name"]
    body {
      tolerates = ["invalid_values"] # The merge strategy is only read once the dependency has a state.
      attribute "config_path" {
        description = "Directory of the unit."
        type        = string
        required    = true
      }
      attribute "enabled" {
        description = "Whether the dependency applies."
        type        = bool
      }
      attribute "skip_outputs" {
        description = "Whether its state is never read."
        type        = bool
      }
      attribute "mock_outputs" { description = "Outputs to use while it has none." }
      attribute "mock_outputs_allowed_terraform_commands" {
        description = "Commands that may use the mocks."
        type        = list(string)
      }
      attribute "mock_outputs_merge_with_state" {
        deprecated       = "set mock_outputs_merge_strategy_with_state to \"shallow\" or \"no_merge\""
        deprecated_since = ["Terragrunt 0.36.2"]
        type             = bool
      }
      attribute "mock_outputs_merge_strategy_with_state" {
        description = "How mocks and state are combined."
        type        = string
        enum        = ["no_merge", "shallow", "deep", "deep_map_only"]
      }
      block_header "expansion" {
        description = "Repetition of the block."
        max_items   = 1
        body {
          attribute "for_each" { description = "Collection with one element for each copy." }
          attribute "count" {
            description = "Number of copies."
            type        = number
          }
        }
      }
    }
  }

  block_header "dependencies" {
    description = "Units that run before this one."
    max_items   = 1
    body {
      attribute "paths" {
        description = "Directories of the units."
        type        = list(string)
        required    = true
      }
    }
  }

  block_header "generate" {
    description   = "File that is written into the module."
    label_names   = ["name"]
    unique_labels = true
    body {
      attribute "path" {
        description = "Name of the file."
        type        = string
        required    = true
      }
      attribute "contents" {
        description = "Text of the file."
        type        = string
        required    = true
      }
      attribute "if_exists" {
        description = "What happens to an existing file."
        type        = string
        required    = true
        enum        = ["overwrite", "overwrite_terragrunt", "overwrite_terragrunt_or_skip", "skip", "error"]
      }
      attribute "if_disabled" {
        description = "What happens to the file if the block is disabled."
        type        = string
        enum        = ["remove", "remove_terragrunt", "skip"]
      }
      attribute "comment_prefix" {
        description = "Start of the signature comment."
        type        = string
      }
      attribute "disable_signature" {
        description = "Whether that comment is left out."
        type        = bool
      }
      attribute "disable" {
        description = "Whether the block is ignored."
        type        = bool
      }
      attribute "hcl_fmt" {
        description = "Whether the text is formatted."
        type        = bool
      }
      attribute "mutable" {
        description = "Whether the files may be changed afterwards."
        type        = bool
      }
    }
  }

  block_header "feature" {
    description = "Flag that the command line can set."
    label_names = ["name"]
    body {
      attribute "default" {
        description = "Value if none is given."
        required    = true
      }
    }
  }

  block_header "exclude" {
    description = "When the unit is left out of a run."
    max_items   = 1
    body {
      attribute "if" {
        description = "Whether it is left out."
        type        = bool
        required    = true
      }
      attribute "actions" {
        description = "Commands that leave it out."
        type        = list(string)
        required    = true
      }
      attribute "exclude_dependencies" {
        description = "Whether its dependencies are left out too."
        type        = bool
      }
      attribute "no_run" {
        description = "Whether this also applies when it is run alone."
        type        = bool
      }
    }
  }

  block_header "errors" {
    description = "Reactions to errors."
    max_items   = 1
    body {
      block_header "retry" {
        description = "Errors after which the command is repeated."
        label_names = ["name"]
        body {
          attribute "retryable_errors" {
            description = "Patterns of the errors."
            type        = list(string)
            required    = true
          }
          attribute "max_attempts" {
            description = "Number of attempts."
            type        = number
            required    = true
            min         = 1
          }
          attribute "sleep_interval_sec" {
            description = "Pause between attempts in seconds."
            type        = number
            required    = true
            min         = 0
          }
        }
      }
      block_header "ignore" {
        description = "Errors that do not fail the run."
        label_names = ["name"]
        body {
          attribute "ignorable_errors" {
            description = "Patterns of the errors."
            type        = list(string)
            required    = true
          }
          attribute "message" {
            description = "Warning to print instead."
            type        = string
          }
          attribute "signals" { description = "Values to write for other programs." }
        }
      }
    }
  }

  block_header "catalog" {
    description = "Where `terragrunt catalog` finds modules."
    max_items   = 1
    body {
      attribute "urls" {
        description = "Repositories with modules."
        type        = list(string)
      }
      attribute "default_template" {
        description = "Template for new units."
        type        = string
      }
      attribute "no_shell" {
        description = "Whether templates may not run commands."
        type        = bool
      }
      attribute "no_hooks" {
        description = "Whether templates may not run hooks."
        type        = bool
      }
    }
  }

  block_header "engine" {
    description = "Plugin that runs the module."
    max_items   = 1
    body {
      attribute "source" {
        description = "Location of the plugin."
        type        = string
        required    = true
      }
      attribute "version" {
        description = "Version of the plugin."
        type        = string
      }
      attribute "type" {
        description = "Protocol of the plugin."
        type        = string
      }
      attribute "meta" { description = "Settings of the plugin." }
    }
  }

  # These three accept any content, and a run lists them as not checked.
  block_header "variables" { description = "Inputs, and how they reach the module." }
  block_header "values" { description = "The values that a stack passes to the unit." }
  block_header "outputs" { description = "The outputs of the unit." }
}
