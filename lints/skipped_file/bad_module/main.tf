resource "terraform_data" "job" {
{% if verbose %}
  input = "verbose"
{% endif %}
}
