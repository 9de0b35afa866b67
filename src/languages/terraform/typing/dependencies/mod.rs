//! Dependencies between a module's declarations: their order and their cycles.

pub(crate) mod cycles;
pub(super) mod local_order;
mod queries;
