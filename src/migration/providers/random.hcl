release "3.4.3" {
  source = "https://github.com/hashicorp/terraform-provider-random/blob/main/CHANGELOG.md"

  # Earlier releases with `numeric` have bugs in planning and in upgrading the state.
  migration "numeric" {
    blocks = ["resource.random_password", "resource.random_string"]
    from   = "number"
    to     = "numeric"
  }
}
