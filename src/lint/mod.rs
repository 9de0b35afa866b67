//! Lints: their descriptions ([`Lint`], [`Group`]), levels ([`Levels`]) and selection
//! ([`Selection`], [`LintSet`]), suppressions ([`Directives`]), and applying fixes ([`fix`]).
//!
//! The lints themselves are in the directory `lints/` ([`crate::lints`]).

mod assumptions;
mod condition;
mod explanation;
mod expressions;
mod file;
pub mod fix;
mod group;
mod level;
mod literal_json;
mod one_line;
mod options;
mod registry;
pub mod removal;
mod selection;
mod set;
pub(crate) mod settings;
mod suppression;

pub use crate::config::{OptionDefault, OptionEntry};
pub use crate::diagnostic::Level;
pub use condition::{Condition, ConditionKind, Conditions, quote};
pub use explanation::without_comment;
pub use expressions::{Visitor, visit_expressions};
pub(crate) use file::lint_parsed;
pub use file::{LintedFile, Linter};
pub use group::Group;
pub use level::{LevelError, Levels, known_names};
pub use options::{Options, check_options};
pub(crate) use registry::is_error;
pub use registry::{
    Check, Context, FixKind, Lint, Scope, Source, check_document, check_model, check_module,
    check_presentation, check_root, check_text, find, find_code,
};
pub use selection::Selection;
pub use set::LintSet;
pub(crate) use suppression::TflintComments;
pub use suppression::{Directives, suppress};
