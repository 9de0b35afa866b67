//! Scenarios: the sets of inputs that the repository gives a module, and the mistakes that a plan with
//! them would show.
//!
//! Types flow from child modules to their callers, and scenarios the other way. So the [`Typing`] of a
//! module never depends on its scenarios. The values of outputs come back because the caller evaluates them
//! itself, with the arguments of each call.
//!
//! [`Typing`]: super::typing::Typing
//!
//! # Terms
//!
//! `docs/architecture.md` defines scenarios, environments, runs, layers and witnesses.
//!
//! - To *plan* a declaration is to evaluate it in a scenario, as `terraform plan` would.
//! - A declaration is *refined* in a scenario if its value is more precise than without a scenario. With
//!   `size = 2` in `prod.tfvars`, `var.size` is `2`, and not just a number.
//! - The *focus* is the parts of a declaration that refer to refined declarations. Only these parts are
//!   evaluated again.

mod answers;
mod arguments;
mod assertions;
mod bodies;
mod callers;
mod calls;
mod causes;
mod completion;
mod custom;
mod custom_decisions;
mod declaration_values;
mod declarations;
mod declared_environments;
pub(super) mod default_tags;
mod defaults;
mod distinct;
mod explanations;
mod expression_file;
mod expression_walk;
mod first_plan;
mod focus;
mod imports;
mod instances;
mod known_inputs;
mod layers;
mod mocks;
mod outputs;
mod places;
pub(super) mod planner;
mod purpose;
pub(crate) mod question;
mod reporting;
pub(crate) mod request;
mod results;
mod run_search;
pub(crate) mod runs;
pub(super) mod scenario;
mod scenario_names;
pub(super) mod sources;
mod test_runs;
mod unit_values;
mod units;
mod unknown_input;
mod used_outputs;
pub(super) mod value_files;
mod values;
mod variables;
mod visit;
mod witnesses;

pub(crate) use answers::{AnswerValues, values_in_scenarios};
pub(crate) use callers::evaluated_callers;
pub(crate) use causes::MistakeCause;
pub(crate) use declaration_values::DeclarationValues;
pub(crate) use declared_environments::{add_declared_omissions, parse_value};
pub(crate) use defaults::failures_with_defaults;
pub(crate) use known_inputs::{KnownInputs, known_inputs};
pub(crate) use purpose::EvaluationPurpose;
pub(crate) use results::ScenarioResults;
pub(crate) use units::copied_variable_files;
pub(crate) use unknown_input::UnknownInputReason;
pub(crate) use values::{CauseSearch, ScenarioValues};

/// Maximum number of scenarios of a module, and of instances of a block, that are evaluated. It bounds their memory;
/// the budget of steps bounds the time.
pub(crate) const MAX_EVALUATIONS: usize = 2048;
