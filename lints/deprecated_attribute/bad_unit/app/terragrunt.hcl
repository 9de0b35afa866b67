dependency "network" {
  config_path                   = "../network"
  mock_outputs                  = { id = "none" }
  mock_outputs_merge_with_state = true
}
