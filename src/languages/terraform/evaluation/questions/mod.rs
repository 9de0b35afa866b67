//! Computes the values that a user asks for, with `rf eval` or in an editor. Start at `question`.

pub(super) mod answers;
mod explanations;
mod expression_file;
pub(crate) mod question;
mod terragrunt_unit;
