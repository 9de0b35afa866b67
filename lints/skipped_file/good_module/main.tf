terraform {
  required_version = ">= 1.5"
}

resource "terraform_data" "job" {
  input = "{% if verbose %}verbose{% endif %}"
}
