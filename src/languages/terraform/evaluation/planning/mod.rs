//! Evaluates a module's declarations in one scenario, as `terraform plan` would. Start at `planner`.

pub(super) mod arguments;
mod bodies;
pub(super) mod calls;
mod computed_attributes;
mod declarations;
pub(super) mod expression_walk;
pub(super) mod focus;
mod imports;
pub(super) mod instances;
pub(super) mod minimal_call;
mod outputs;
pub(crate) mod planner;
pub(super) mod used_outputs;
pub(super) mod variables;
pub(super) mod visit;
