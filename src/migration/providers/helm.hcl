# The other blocks that are attributes in version 3 need no row.

release "3.0.0" {
  source = "https://registry.terraform.io/providers/hashicorp/helm/3.0.0/docs/guides/v3-upgrade-guide"

  migration "values" {
    blocks = ["resource.helm_release", "data.helm_template"]
    from   = ["set", "set_sensitive"]
    unique = "name"
    help   = "write a list of objects; of entries with the same `name`, the last one now wins"
  }

  migration "registries" {
    blocks = ["provider.helm"]
    from   = "registry"
    to     = "registries"
  }

  migration "string-values" {
    blocks  = ["data.helm_template"]
    from    = "set_string"
    to      = "set"
    by_hand = "add the entries to `set`, with `type = \"string\"`"
  }
}
