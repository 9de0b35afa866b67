# Custom lints and migrations of rf.

body {
  block_header "lint" {
    description = "Rule of a team for some blocks."
    label_names = ["name"]
    body {
      attribute "blocks" {
        description = "Paths of block types and labels, such as `resource.aws_sqs_*`."
        type        = list(string)
        required    = true
        min         = 1
      }
      attribute "languages" {
        description = "Languages whose files are checked. The default is all."
        type        = list(string)
        min         = 1
      }
      attribute "condition" {
        description = "Expression with `self` and `labels` that must be true."
        required    = true
      }
      attribute "message" {
        description = "Message if the condition is false or fails."
        type        = string
        required    = true
      }
      attribute "level" {
        description = "Level, unless the configuration sets another."
        type        = string
        enum        = ["allow", "warn", "deny", "forbid"]
        default     = "warn"
      }
      attribute "help" {
        description = "Advice below the message, and the page of `rf explain`."
        type        = string
      }
    }
  }

  block_header "migration" {
    description = "Replacement of an attribute or a block."
    label_names = ["name"]
    body {
      attribute "blocks" {
        description = "Paths of the blocks that contain it, such as `module.*`. The default is the top level of a file, outside Terraform."
        type        = list(string)
        min         = 1
      }
      attribute "languages" {
        description = "Languages whose files are checked. The default is all."
        type        = list(string)
        min         = 1
      }
      attribute "where" {
        description   = "Expression with `self` and `labels` that must be known to be true."
        required_with = ["blocks"]
      }
      attribute "from" {
        description = "Name of the old attribute or block."
        type        = string
        required    = true
      }
      attribute "to" {
        description = "Its new name, a path such as `cpu.count`, or `null` to remove it."
        required    = true
      }
      attribute "value" {
        description = "New expression, in which `old` stands for the written one."
      }
    }
  }
}
