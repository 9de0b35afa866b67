# The option requires a constraint in every module, and this module has one.
terraform {
  required_version = "~> 1.9"
}
