# Stacks of Terragrunt.
# Describes Terragrunt 1.3.

body {
  block_header "locals" {
    description = "Named values of this file, used as `local.NAME`."
    max_items   = 1
  }

  block_header "include" {
    description = "File with further units and stacks."
    label_names = ["name"]
    body {
      attribute "path" {
        description = "Path of the file."
        type        = string
        required    = true
      }
    }
  }

  # It accepts any content, and a run lists it as not checked.
  block_header "values" { description = "The values that an outer stack passes to this one." }

  block_header "unit" {
    description   = "Unit to generate."
    label_names   = ["name"]
    unique_labels = true
    id            = "unit"
    body {
      tolerates = ["unknown_items"] # Terragrunt ignores them.
      attribute "source" {
        description = "Location of the files to copy."
        type        = string
        required    = true
      }
      attribute "path" {
        description = "Directory that gets the copy."
        type        = string
        required    = true
      }
      attribute "values" { description = "What the copy reads as `values`." }
      attribute "enabled" {
        description = "Whether it is generated."
        type        = bool
      }
      attribute "no_dot_terragrunt_stack" {
        description = "Whether the copy is outside of `.terragrunt-stack`."
        type        = bool
      }
      attribute "no_validation" {
        description = "Whether the copy is not checked."
        type        = bool
      }
      attribute "update_source_with_cas" {
        description = "Whether the source is rewritten to the content store."
        type        = bool
      }
      attribute "mutable" {
        description = "Whether the files may be changed afterwards."
        type        = bool
      }
      block_header "autoinclude" {
        description = "Configuration that is merged into the copy."
        max_items   = 1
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

  block_header "stack" {
    description   = "Nested stack to generate."
    label_names   = ["name"]
    unique_labels = true
    ref           = block_header.unit
  }
}
