resource "terraform_data" "zone" {
  for_each = toset(["a", "b"])
  input    = each.key
}
