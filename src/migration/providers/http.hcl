release "3.2.0" {
  source = "https://registry.terraform.io/providers/hashicorp/http/3.2.0/docs/data-sources/http"

  migration "response-body" {
    blocks = ["data.http"]
    from   = "body"
    to     = "response_body"
  }
}
