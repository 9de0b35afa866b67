resource "terraform_data" "zone" {
  for_each = ["a", "b"]
  input    = each.key
}
