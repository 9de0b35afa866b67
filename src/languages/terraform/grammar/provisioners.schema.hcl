# Built-in provisioners. `module.schema.hcl` checks what they have in common.
# The block `_` holds arguments that are never read as meta-arguments.
# Describes Terraform 1.17 and OpenTofu 1.13.

body {
  block_header "local-exec" {
    body {
      attribute "command" { required = true }
      attribute "working_dir" {}
      attribute "interpreter" {}
      attribute "environment" {}
      attribute "quiet" {}
      attribute "when" {}
      attribute "on_failure" {}
      block_header "connection" {}
      block_header "_" {}
    }
  }

  block_header "remote-exec" {
    body {
      attribute "inline" { at_least_one_of = ["script", "scripts"] }
      attribute "script" {}
      attribute "scripts" {}
      attribute "when" {}
      attribute "on_failure" {}
      block_header "connection" {}
      block_header "_" {}
    }
  }

  block_header "file" {
    body {
      attribute "destination" { required = true }
      attribute "source" { at_least_one_of = ["content"] }
      attribute "content" {}
      attribute "when" {}
      attribute "on_failure" {}
      block_header "connection" {}
      block_header "_" {}
    }
  }
}
