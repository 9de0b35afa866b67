check "network" {
  data "terraform_remote_state" "network" {
    backend = "local"
  }

  assert {
    condition     = data.terraform_remote_state.network.outputs.is_ready
    error_message = "The network is not ready."
  }
}
