# Build definitions of Docker Bake.
# Describes Buildx 0.34.

body {
  # Each attribute at the top level defines a variable.
  open = true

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

  block_header "function" {
    description = "Function that expressions can call."
    label_names = ["name"]
    body {
      attribute "params" {
        description = "Names of the parameters."
        required    = true
      }
      attribute "variadic_params" { description = "Name for the remaining arguments." }
      attribute "result" {
        description = "Value of a call."
        required    = true
      }
    }
  }

  block_header "group" {
    description = "Targets that are built together."
    label_names = ["name"]
    body {
      attribute "description" {
        description = "Text in the list of targets."
        type        = string
      }
      attribute "targets" {
        description = "Names of targets and groups."
        type        = list(string)
        required    = true
      }
      attribute "name" {
        description = "Name of each combination of the matrix."
        type        = string
      }
      attribute "matrix" { description = "Lists of values, whose combinations each give a copy." }
    }
  }

  block_header "target" {
    description = "One build."
    label_names = ["name"]
    body {
      attribute "description" {
        description = "Text in the list of targets."
        type        = string
      }
      attribute "name" {
        description = "Name of each combination of the matrix."
        type        = string
      }
      attribute "matrix" { description = "Lists of values, whose combinations each give a copy." }
      attribute "inherits" {
        description = "Targets whose settings are copied."
        type        = list(string)
      }
      attribute "annotations" {
        description = "Annotations of the image."
        type        = list(string)
      }
      attribute "args" {
        description = "Values for `ARG` instructions."
        type        = map(string)
      }
      attribute "attest" { description = "Attestations to attach." }
      attribute "cache-from" { description = "Caches to read." }
      attribute "cache-to" { description = "Caches to write." }
      attribute "call" {
        description = "Method of the frontend, such as `check`."
        type        = string
      }
      attribute "context" {
        description = "Directory or URL with the files of the build."
        type        = string
      }
      attribute "contexts" {
        description = "Further contexts by name."
        type        = map(string)
      }
      attribute "dockerfile" {
        description = "Path of the Dockerfile in the context."
        type        = string
      }
      attribute "dockerfile-inline" {
        description = "Text of the Dockerfile."
        type        = string
      }
      attribute "entitlements" {
        description = "Privileges that the build needs."
        type        = list(string)
      }
      attribute "extra-hosts" {
        description = "Addresses of host names."
        type        = map(string)
      }
      attribute "labels" {
        description = "Labels of the image."
        type        = map(string)
      }
      attribute "network" {
        description = "Network of `RUN` instructions."
        type        = string
      }
      attribute "no-cache" {
        description = "Whether the cache is ignored."
        type        = bool
      }
      attribute "no-cache-filter" {
        description = "Stages for which the cache is ignored."
        type        = list(string)
      }
      attribute "output" { description = "Where the result goes." }
      attribute "platforms" {
        description = "Platforms to build for."
        type        = list(string)
      }
      attribute "policy" { description = "Policies that the inputs must meet." }
      attribute "pull" {
        description = "Whether base images are always pulled."
        type        = bool
      }
      attribute "resources" { description = "Limits of memory and processor time." }
      attribute "secret" { description = "Secrets that the build can mount." }
      attribute "shm-size" {
        description = "Size of `/dev/shm`."
        type        = string
      }
      attribute "ssh" { description = "SSH agents and keys that the build can mount." }
      attribute "tags" {
        description = "Names of the image."
        type        = list(string)
      }
      attribute "target" {
        description = "Stage of the Dockerfile to build."
        type        = string
      }
      attribute "ulimits" {
        description = "Limits of processes in the build."
        type        = list(string)
      }
    }
  }
}
