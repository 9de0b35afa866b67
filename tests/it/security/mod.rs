//! Tests of the guarantees in `SECURITY.md` about secrets, resources and isolation.

mod costly_inputs;
#[cfg(unix)]
mod isolation;
#[cfg(target_os = "linux")]
mod resource_limits;
mod secrets;
mod secrets_in_use;
mod sensitive_values;
