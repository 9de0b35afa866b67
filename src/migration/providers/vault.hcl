release "5.8.0" {
  source = "https://github.com/hashicorp/terraform-provider-vault/blob/main/CHANGELOG.md"

  migration "okta-organization" {
    blocks = ["resource.vault_okta_auth_backend"]
    from   = "organization"
    to     = "org_name"
  }

  migration "okta-token" {
    blocks = ["resource.vault_okta_auth_backend"]
    from   = "token"
    to     = "api_token"
  }
}
