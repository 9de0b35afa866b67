# A target does not read the data source, so it can be outside of the `check` block.
override_data {
  target = data.terraform_remote_state.network
  values = { outputs = { is_ready = true } }
}

run "network" {}
