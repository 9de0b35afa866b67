# Test files of Terraform and OpenTofu.
# Describes Terraform 1.17 and OpenTofu 1.13.

body {
  tolerates = ["duplicate_labels"] # OpenTofu accepts two `run` blocks with the same name.
  block_header "test" {
    description = "Settings of the file."
    max_items   = 1
    body {
      attribute "parallel" { type = bool }
      attribute "skip_cleanup" { type = bool }
    }
  }

  block_header "run" {
    description   = "Step of the test."
    label_names   = ["name"]
    unique_labels = true
    body {
      attribute "command" { description = "`plan` or `apply`." }
      attribute "expect_failures" { description = "Objects whose conditions must fail." }
      attribute "providers" {}
      attribute "state_key" { type = string }
      attribute "parallel" { type = bool }
      attribute "skip_cleanup" { type = bool }
      block_header "variables" { max_items = 1 }
      block_header "module" {
        description = "Module to run instead."
        max_items   = 1
        body {
          attribute "source" {
            type     = string
            required = true
          }
          attribute "version" { type = string }
        }
      }
      block_header "plan_options" {
        max_items = 1
        body {
          attribute "mode" {}
          attribute "refresh" { type = bool }
          attribute "replace" {}
          attribute "target" {}
        }
      }
      block_header "assert" {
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
      block_header "backend" { label_names = ["type"] }
      block_header "override_resource" { ref = block_header.override }
      block_header "override_data" { ref = block_header.override }
      block_header "override_module" { ref = block_header.override_module }
    }
  }

  block_header "variables" {
    description = "Values for all steps."
    max_items   = 1
  }

  block_header "variable" { label_names = ["name"] }

  block_header "provider" { label_names = ["name"] }

  block_header "mock_provider" {
    description = "Provider that returns generated values."
    label_names = ["name"]
    body {
      attribute "alias" { type = string }
      attribute "source" {}
      attribute "for_each" {}
      attribute "override_during" {}
      block_header "mock_resource" {
        id          = "mock"
        label_names = ["type"]
        body {
          attribute "defaults" {}
          attribute "override_during" {}
        }
      }
      block_header "mock_data" {
        label_names = ["type"]
        ref         = block_header.mock
      }
      block_header "mock_ephemeral" {
        label_names = ["type"]
        ref         = block_header.mock
      }
      block_header "override_resource" { ref = block_header.override }
      block_header "override_data" { ref = block_header.override }
      block_header "override_ephemeral" { ref = block_header.override }
    }
  }

  block_header "override_resource" {
    id = "override"
    body {
      attribute "target" { required = true }
      attribute "values" {}
      attribute "override_during" {}
    }
  }

  block_header "override_data" { ref = block_header.override }

  block_header "override_module" {
    id = "override_module"
    body {
      attribute "target" { required = true }
      attribute "outputs" {}
      attribute "override_during" {}
    }
  }
}
