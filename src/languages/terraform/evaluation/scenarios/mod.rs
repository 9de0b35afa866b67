//! Where a module's inputs come from, and how they combine into scenarios. Start at `sources`.

pub(super) mod callers;
pub(super) mod declared_environments;
pub(crate) mod dependence;
pub(super) mod distinct;
pub(super) mod known_inputs;
pub(super) mod layers;
pub(super) mod names;
pub(super) mod run_search;
pub(crate) mod runs;
pub(crate) mod scenario;
pub(crate) mod sources;
pub(super) mod terragrunt_units;
pub(super) mod unknown_input;
pub(crate) mod variable_files;
