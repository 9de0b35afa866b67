# The lock file of Terraform and OpenTofu.

body {
  block_header "provider" {
    label_names   = ["address"]
    unique_labels = true
    body {
      attribute "version" { required = true }
      attribute "constraints" { type = string }
      attribute "hashes" {}
    }
  }

  block_header "module" { label_names = ["path"] }
}
