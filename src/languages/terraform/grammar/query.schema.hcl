# Query files of Terraform.
# Describes Terraform 1.15.

body {
  block_header "list" {
    description   = "Search for existing objects of a resource type."
    label_names   = ["type", "name"]
    unique_labels = true
    body {
      attribute "provider" {
        description = "Provider configuration to use."
        required    = true
      }
      attribute "count" {
        description    = "Number of instances."
        conflicts_with = ["for_each"]
      }
      attribute "for_each" { description = "Map or set with one element for each instance." }
      attribute "depends_on" { description = "Searches to run first." }
      attribute "include_resource" {
        description = "Whether the results have all attributes."
        type        = bool
      }
      attribute "limit" {
        description = "Maximum number of results."
        type        = number
      }
      block_header "config" {
        description = "Arguments of the provider for the search."
        max_items   = 1
      }
    }
  }

  block_header "provider" {
    description = "Configuration of a provider."
    label_names = ["name"]
  }

  block_header "variable" {
    description   = "Input of the query."
    label_names   = ["name"]
    unique_labels = true
  }

  block_header "locals" { description = "Named values." }
}
