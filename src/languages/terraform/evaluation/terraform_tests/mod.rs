//! Evaluates the `run` blocks of `*.tftest.hcl` files, including their mocks and assertions.

pub(super) mod assertions;
mod first_plan;
mod mocks;
pub(super) mod test_runs;
