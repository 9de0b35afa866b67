//! Adapts diagnostics to how well a schema fits the version of the provider that is in use.
//!
//! A diagnostic gets the name of the schema, such as `(hashicorp/aws 6.46.0)`. It becomes a warning, or
//! is dropped, if the version in use may accept what the schema rejects.

use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::unknown_attribute;
use crate::providers::{CORE, Fit, Kind, Provider, is_misspelled};
use crate::version::Version;
use std::sync::Arc;

/// The paths of the members that Terraform added to its own provider after the built-in schema was made.
const NEWER_IN_CORE: [&[&str]; 1] = [&["terraform_data", "store"]];

/// The provider and the kind of a definition, which determine how mistakes with it are reported.
#[derive(Clone)]
pub(crate) struct Origin {
    pub(super) provider: Arc<Provider>,
    pub(super) kind: Kind,
    /// The oldest version that the constraints of the module itself allow, if they have a lower bound.
    pub(super) oldest: Option<Version>,
}

impl Origin {
    /// Checks whether the version in use can accept what the schema rejects. This is never so for Terraform's
    /// own provider, since Terraform promises to only add names to it.
    pub(crate) fn is_uncertain(&self) -> bool {
        self.provider.fit == Fit::Uncertain && self.provider.address() != CORE
    }

    /// Checks whether every version that the module allows has the member `name` below `parents`.
    pub(super) fn is_in_all_versions(&self, parents: &[&str], name: &str) -> bool {
        let path = [parents, &[name]].concat();
        self.oldest
            .as_ref()
            .is_none_or(|oldest| self.provider.exists_since(oldest, self.kind, &path))
    }

    /// Returns the reason that is shown when an unknown name is left unchecked.
    pub(super) fn may_be_newer(&self) -> String {
        let label = self.provider.label.replace(CORE, "Terraform");
        format!("it is not in {label}, but a newer version may be in use")
    }

    /// Appends the name of the newest schema to a diagnostic that may not apply to older versions.
    pub(super) fn named(&self, diagnostic: Diagnostic) -> Diagnostic {
        with_schema(diagnostic, &self.provider.newest_label())
    }

    /// Appends the name of the schema to a diagnostic. Makes it a warning if the version is uncertain.
    pub(crate) fn mistake(&self, diagnostic: Diagnostic) -> Diagnostic {
        with_schema(diagnostic, &self.provider.label)
            .at_most(Severity::warning_if(self.is_uncertain()))
    }

    /// Like [`Self::mistake`], for a list in place of a string, a block in place of an attribute and the
    /// like. Providers only change these with a major version, so it stays an error even if the version is
    /// uncertain. It is a warning if the provider in use is only a variant of the one in the schema.
    pub(crate) fn wrong_shape(&self, diagnostic: Diagnostic) -> Diagnostic {
        with_schema(diagnostic, &self.provider.label)
            .at_most(Severity::warning_if(self.provider.is_of_variant))
    }

    /// Checks whether the rules of the schema, such as conflicts between arguments, hold for the version in
    /// use. They do if they come from that version, or from both an earlier and a later release.
    pub(crate) fn has_certain_rules(&self) -> bool {
        self.provider.fit <= Fit::Between
    }

    /// Like [`Self::mistake`], for a violated rule. It is a warning unless the rules are certain.
    pub(crate) fn broken_rule(&self, diagnostic: Diagnostic) -> Diagnostic {
        with_schema(diagnostic, &self.provider.label)
            .at_most(Severity::error_if(self.has_certain_rules()))
    }

    /// Completes the diagnostic of the last name in `path`, which is not one of `known`. Returns
    /// `None` if a newer version has probably added it.
    pub(super) fn unknown(
        &self,
        mut diagnostic: Diagnostic,
        path: &[&str],
        known: &[&str],
    ) -> Option<Diagnostic> {
        let name = path.last()?;
        if self.provider.address() == CORE && NEWER_IN_CORE.contains(&path) {
            return None;
        }
        if self.is_uncertain() && self.provider.is_in_next_major(self.kind, path) {
            return None;
        }

        if let Some((major, former)) = self.provider.removed(self.kind, path) {
            diagnostic =
                unknown_attribute::removed(diagnostic, major, former.replacement.as_deref());
        } else if self.provider.fit == Fit::Uncertain
            && !known.iter().any(|known| is_misspelled(name, known))
        {
            // The name is not a typo, so it may be new. It is only reported for Terraform's own provider.
            if self.provider.address() != CORE {
                return None;
            }
            return Some(self.named(diagnostic).warning());
        }

        Some(self.mistake(diagnostic))
    }
}

/// Appends the `label` of a schema to the message, in parentheses.
fn with_schema(diagnostic: Diagnostic, label: &str) -> Diagnostic {
    let label = crate::text::on_one_line(label.replace(CORE, "Terraform"));
    Diagnostic { message: format!("{} ({label})", diagnostic.message), code: None, ..diagnostic }
}
