//! The engine of the commands that only work on Terraform and Terragrunt: `rf environments`, `rf eval`, `rf providers`,
//! `rf upgrade`, and the conversion of tflint's configuration in `rf init`. Also the hint of `rf lint` about copied files.

pub(crate) mod affected_roots;
pub(super) mod copied_files;
pub(crate) mod environments;
pub(crate) mod evaluation;
pub(crate) mod providers;
pub(crate) mod tflint;
pub(crate) mod upgrade;
