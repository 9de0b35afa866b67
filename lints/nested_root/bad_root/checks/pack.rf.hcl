policy_pack "checks" {
  version = "1.0.0"
}
