//! Lints: their groups ([`Group`]), levels ([`Levels`]) and selection ([`Selection`], [`LintSet`]),
//! suppressions ([`Directives`]), and applying fixes ([`fix`]).
//!
//! The lints themselves are in the directory `lints/` ([`crate::lints`]).

mod canceled;
pub(crate) mod custom;
mod declaration;
mod expressions;
mod file;
mod filter;
pub mod fix;
mod group;
mod level;
pub(crate) mod migration;
mod mistakes;
mod options;
mod overrides;
mod parentheses;
mod selection;
mod set;
pub(crate) mod settings;
mod suppression;

pub(crate) use canceled::{CanceledEntry, canceled_entries};
pub use declaration::FixKind;
pub(crate) use declaration::{
    LintDeclaration, ReportedFor, declare_lint, is_error, is_of_error_lint, is_syntax_error,
};
pub use expressions::{Visitor, visit_expressions};
pub(crate) use file::{LazyWrapperRules, WrapperPass, check_file, collect_directives};
pub(crate) use filter::{ReportFilter, add_from_unit};
pub use group::Group;
pub(crate) use level::is_group;
pub use level::{LevelError, Levels, known_names};
pub(crate) use mistakes::{MISTAKES, WarningKind, is_likely_mistake};
pub use options::check_options;
pub(crate) use parentheses::ParenthesisCheck;
pub use selection::Selection;
pub use set::LintSet;
pub use suppression::{Directives, suppress};
pub(crate) use suppression::{TflintLookup, UnusedSuppression, comment_allows, suppress_any};

// The public paths of items that are defined elsewhere.
#[expect(deprecated)]
pub use crate::compat::checks::{
    Check, check_document, check_model, check_module, check_presentation, check_root, check_text,
};
pub use crate::compat::lint::{Lint, Scope, find, find_code};
#[expect(deprecated)]
pub use crate::compat::linter::{LintedFile, Linter};
pub use crate::config::{OptionDefault, OptionEntry};
pub use crate::diagnostic::Level;
pub use crate::languages::interface::Options;
pub use crate::languages::rootform::passes::{
    Condition, ConditionKind, Conditions, Context, Source, quote, removal, without_comment,
};
