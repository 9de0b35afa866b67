//! Scenarios: the sets of inputs that the repository gives a module, and the mistakes that a plan with
//! them would show.
//!
//! Types flow from child modules to their callers, and scenarios the other way. So the [`Typing`] of a
//! module never depends on its scenarios. The values of outputs come back because the caller evaluates them
//! itself, with the arguments of each call.
//!
//! [`Typing`]: super::typing::Typing
//!
//! # Map
//!
//! | Directory | Job |
//! | --- | --- |
//! | `scenarios/` | Collects a module's inputs from variable files, callers, and Terragrunt units |
//! | `planning/` | Evaluates the declarations in one scenario |
//! | `witnesses/` | Makes up inputs for code that no scenario reaches |
//! | `results/` | Records the values and reports the mistakes |
//! | `causes/` | Traces a mistake back to the input that caused it |
//! | `questions/` | Answers `rf eval` and the editor |
//! | `terraform_tests/` | Evaluates test runs, mocks, and assertions |
//! | `custom_lints/` | Runs custom lints on the values |
//!
//! # Terms
//!
//! `docs/dev/terraform-internals.md` defines scenarios, environments, runs, layers and witnesses.
//!
//! - To *plan* a declaration is to evaluate it in a scenario, as `terraform plan` would.
//! - A declaration is *refined* in a scenario if its value is more precise than without a scenario. With
//!   `size = 2` in `prod.tfvars`, `var.size` is `2`, and not just a number.
//! - The *focus* is the parts of a declaration that refer to refined declarations. Only these parts are
//!   evaluated again.

mod causes;
pub(super) mod custom_lints;
pub(super) mod planning;
pub(crate) mod questions;
mod results;
pub(crate) mod scenarios;
mod terraform_tests;
mod witnesses;

pub(crate) use super::deployment::evaluation_purpose::EvaluationPurpose;
pub(crate) use planning::minimal_call::failures_with_defaults;
pub(crate) use questions::answers::{AnswerValues, values_in_scenarios};
pub(crate) use results::declaration_values::DeclarationValues;
pub(crate) use results::scenario_results::ScenarioResults;
pub(crate) use results::scenario_values::{CauseSearch, ScenarioValues};
pub(crate) use scenarios::callers::evaluated_callers;
pub(crate) use scenarios::declared_environments::add_declared_omissions;
pub(crate) use scenarios::known_inputs::{KnownInputs, known_inputs};
pub(crate) use scenarios::terragrunt_units::copied_variable_files;
pub(crate) use scenarios::unknown_input::UnknownInputReason;
