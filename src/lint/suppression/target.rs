//! The lints that the names in an `allow` comment refer to.

use crate::diagnostic::lint_aliases;
use crate::languages::lint_files::custom::CustomLint;
use crate::lint::{Group, LintDeclaration};
use crate::lints;

/// The lints that a name in an `allow` refers to.
#[derive(Clone, Copy, Debug)]
pub(super) enum AllowTarget {
    /// One lint.
    Lint(&'static LintDeclaration),
    /// The lints of a group.
    Group(Group),
    /// The lints of a rule of `tflint`.
    TflintRule(&'static str),
    /// The custom lint with this name. [`CustomLint::GROUP`] refers to all custom lints.
    Custom(&'static str),
}

impl AllowTarget {
    /// Returns the name of the lint, group or rule.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Lint(lint) => lint.name,
            Self::Group(group) => group.name(),
            Self::TflintRule(name) | Self::Custom(name) => name,
        }
    }

    /// Returns the names of the lints that it refers to, except for lints that cannot be allowed.
    pub(super) fn lints(self) -> impl Iterator<Item = &'static str> {
        let built_in = lints::CATALOG.iter().filter(move |lint| self.includes_built_in(lint));
        let custom = if let Self::Custom(name) = self { Some(name) } else { None };
        built_in.map(|lint| lint.name).chain(custom)
    }

    /// Checks whether the lint with this name is one of its lints and can be allowed.
    pub(super) fn includes(self, name: &str) -> bool {
        match self {
            // Every lint that is not built in is a custom lint.
            Self::Custom(CustomLint::GROUP) => LintDeclaration::named(name).is_none(),
            Self::Custom(custom_name) => custom_name == name,
            _ => LintDeclaration::named(name).is_some_and(|lint| self.includes_built_in(lint)),
        }
    }

    fn includes_built_in(self, lint: &LintDeclaration) -> bool {
        if lint.fixed_level {
            return false;
        }

        lints::split::with_origin(lint).any(|lint| match self {
            Self::TflintRule(rule) => lint_aliases::refers_to(rule, lint.name),
            Self::Lint(target) => target.name == lint.name,
            Self::Group(group) => group == lint.group,
            Self::Custom(_) => false,
        })
    }
}
