//! Lints: their groups ([`Group`]), levels ([`Levels`]) and selection ([`Selection`], [`LintSet`]),
//! suppressions ([`Directives`]), and applying fixes ([`fix`]).
//!
//! The lints themselves are in the directory `lints/` ([`crate::lints`]).

mod canceled;
mod constants;
pub(crate) mod custom;
mod declaration;
mod driver_config;
mod file;
mod filter;
pub(crate) mod fix;
mod group;
mod level;
mod mistakes;
mod options;
mod overrides;
mod parentheses;
mod selection;
mod set;
pub(crate) mod settings;
mod suppression;
mod traits;

pub(crate) use canceled::{CanceledEntry, canceled_entries};
pub(crate) use declaration::FixKind;
pub(crate) use declaration::{LintDeclaration, ReportedFor, declare_lint};
pub(crate) use driver_config::DriverConfigCheck;
pub(crate) use file::{FileContext, FilePass, check_file, collect_directives};
pub(crate) use filter::{ReportFilter, add_from_unit};
pub(crate) use group::Group;
pub(crate) use level::is_group;
pub(crate) use level::{LevelError, Levels, known_names};
pub(crate) use mistakes::{
    MISTAKES, is_advice, is_error, is_likely_mistake, is_of_error_lint, is_syntax_error,
};
pub(crate) use options::check_options;
pub(crate) use overrides::LintOverrides;
pub(crate) use parentheses::ParenthesisCheck;
pub(crate) use selection::Selection;
pub(crate) use set::LintSet;
pub(crate) use suppression::{Directives, suppress};
pub(crate) use suppression::{TflintLookup, UnusedSuppression, comment_allows};
pub(crate) use traits::LintTrait;
