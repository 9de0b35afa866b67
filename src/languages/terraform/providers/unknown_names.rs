//! Decides how to report a name that the schema of a provider lacks, or that the version in use may lack.
//!
//! ```hcl
//! resource "aws_instance" "web" {
//!   amii = "ami-123" # a typo, a name that was removed, or a name from a newer release?
//! }
//! ```
//!
//! A `path` is the name of a definition, followed by the names of members: `["aws_instance", "amii"]`.

use super::SchemaFit;
use crate::diagnostic::omission::SchemaLimit;
use crate::diagnostic::verdict::Verdict;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::messages::{unknown_attribute, unknown_block};
use crate::providers::{
    CORE, Flags, NameHistory, SchemaMember, is_in_any_release, is_misspelled, is_obvious_typo,
};
use crate::span::{Name, Span};
use std::sync::Arc;

/// The verdict of a schema on a name.
pub(crate) type SchemaVerdict = Verdict<Diagnostic, UncheckedName>;

/// A name that the schema can't judge conclusively.
pub(crate) struct UncheckedName {
    pub(crate) limit: SchemaLimit,
    /// The warning to report if the name is a type, an argument, or a block. Attribute reads and functions get none.
    pub(crate) warning: Option<Diagnostic>,
}

impl From<SchemaLimit> for UncheckedName {
    fn from(limit: SchemaLimit) -> Self {
        Self { limit, warning: None }
    }
}

/// The most likely reason why a schema lacks a name.
enum UnknownNameCause {
    /// A later version is known to have the name, and may be in use.
    AddedLater,
    /// The schema of an earlier major version has the name.
    Removed(MemberRemoval),
    /// A migration shows that an earlier version had the name.
    RemovedBeforeKnownSchemas,
    /// The schema is from CDK bindings, which would not show the name if the provider had it.
    MaybeOmitted,
    /// The schema could omit the name too, but the name is close to a valid name.
    ProbableTypo,
    /// The version in use may have names that the schema lacks, and the name is not close to a valid name.
    MaybeNew,
    /// The name has a kind of typo that no release would choose as a new name.
    ObviousTypo,
    /// The name is a typo, or the version in use is known to lack it.
    Mistake,
}

/// A member that a major version of a provider has removed.
struct MemberRemoval {
    major: u64,
    /// The member as it was before the removal.
    member: Arc<SchemaMember>,
}

impl SchemaFit {
    /// Adjusts the diagnostic for the last name in `path`, which is not one of the `valid_names`. The verdict is
    /// undecided if the version in use probably has the name.
    pub(super) fn adjust_unknown_name(
        &self,
        mut diagnostic: Diagnostic,
        path: &[&str],
        valid_names: &[&str],
    ) -> SchemaVerdict {
        let name = path.last().copied().unwrap_or_default();
        let is_core = self.provider.address() == CORE;
        if is_core {
            diagnostic = diagnostic.given(Assumptions::KNOWN_RELEASE);
        }

        let adjusted = match self.classify_unknown_name(name, path, valid_names) {
            UnknownNameCause::Mistake => self.adjust_error(diagnostic),
            UnknownNameCause::ObviousTypo => self.with_schema(diagnostic, &self.provider.label),
            UnknownNameCause::ProbableTypo => self.adjust_error(diagnostic).likely_mistake(),
            UnknownNameCause::Removed(MemberRemoval { major, member }) => {
                let replacement = self.replacement(path, Some(&member));
                self.adjust_error(unknown_attribute::removed(
                    diagnostic,
                    Some(major),
                    replacement.as_deref(),
                ))
            }
            UnknownNameCause::RemovedBeforeKnownSchemas => {
                let replacement = self.replacement(path, None);
                self.adjust_error(unknown_attribute::removed(
                    diagnostic,
                    None,
                    replacement.as_deref(),
                ))
            }
            // Only Terraform's own provider gets a warning for a name that may be new.
            UnknownNameCause::MaybeNew if is_core => {
                self.with_newest_schema(diagnostic).likely_mistake()
            }
            UnknownNameCause::MaybeNew => {
                let warning = self.warn_of_possibly_new_name(diagnostic, path);
                return Verdict::Undecided(UncheckedName {
                    limit: self.unknown_name_limit(),
                    warning,
                });
            }
            UnknownNameCause::MaybeOmitted | UnknownNameCause::AddedLater => {
                return Verdict::Undecided(self.unknown_name_limit().into());
            }
        };
        Verdict::Failed(adjusted)
    }

    /// Returns the warning for a name that only a release without a schema could have, unless such a release is in use.
    fn warn_of_possibly_new_name(
        &self,
        mut diagnostic: Diagnostic,
        path: &[&str],
    ) -> Option<Diagnostic> {
        diagnostic.replace_fix_with_help();

        Some(match self.provider.history_of(self.kind, path, &self.constraints) {
            NameHistory::Unknown => return None,
            NameHistory::Removed { major, member } => {
                let replacement = self.replacement(path, Some(&member));
                self.adjust_error(unknown_attribute::removed(
                    diagnostic,
                    Some(major),
                    replacement.as_deref(),
                ))
            }
            NameHistory::LackedByNextMajor => {
                diagnostic.help.get_or_insert_with(|| {
                    "remove it: the next major version lacks it too".to_owned()
                });
                self.adjust_error(diagnostic)
            }
            NameHistory::Open => {
                let diagnostic =
                    unknown_attribute::possibly_new(diagnostic, self.provider.newest_release());
                self.adjust_error(diagnostic).caution()
            }
        })
    }

    /// Judges the last name in `path`, which the schema has, but which the version in use may be too old for.
    pub(super) fn judge_known_name(
        &self,
        path: &[&str],
        lint: &'static str,
        span: impl FnOnce() -> Span,
    ) -> SchemaVerdict {
        let provider = &self.provider;
        let [parents @ .., name] = path else { return Verdict::Passed };

        // If the block around the name is new too, it has the verdict.
        let is_new = provider.may_precede(self.kind, path)
            && (parents.is_empty() || !provider.may_precede(self.kind, parents));
        if !is_new {
            return Verdict::Passed;
        }

        let Some(release) = provider.release_in_use() else {
            let schema = provider.newest_label();
            return Verdict::Undecided(SchemaLimit::MaybeTooNew { schema }.into());
        };
        let diagnostic = unknown_attribute::too_new(lint, span(), name);
        Verdict::Failed(self.with_schema(diagnostic, &release))
    }

    /// Judges whether a `member` that the schema accepts as a block can be written as a block.
    pub(super) fn judge_block_syntax(
        &self,
        name: &Name<'_>,
        member: &SchemaMember,
    ) -> SchemaVerdict {
        // Bindings show a list of objects in the same way whether or not it can also be written as blocks.
        let is_only_assumed = member.is(Flags::ATTRIBUTE) && member.is(Flags::NEW);
        if !is_only_assumed {
            return Verdict::Passed;
        }

        if !self.provider.has_no_blocks() {
            let schema = self.provider.label.clone();
            return Verdict::Undecided(SchemaLimit::UncertainBlockSyntax { schema }.into());
        }
        let example = format!("{} = [{{ … }}]", member.name);
        let diagnostic = unknown_block::not_an_attribute(name).help(format!("write `{example}`"));
        Verdict::Failed(self.adjust_shape_error(diagnostic))
    }

    /// Returns why the schema lacks `name`, which is the end of `path`.
    fn classify_unknown_name(
        &self,
        name: &str,
        path: &[&str],
        valid_names: &[&str],
    ) -> UnknownNameCause {
        if self.is_added_later(path) {
            return UnknownNameCause::AddedLater;
        }
        if let Some(removal) = self.find_removal(path) {
            return UnknownNameCause::Removed(removal);
        }

        let is_typo = valid_names.iter().any(|valid_name| is_misspelled(name, valid_name));
        if self.provider.may_omit(self.kind, path) {
            return if is_typo {
                UnknownNameCause::ProbableTypo
            } else {
                UnknownNameCause::MaybeOmitted
            };
        }
        if self.is_old_name_in_migration(path) {
            return UnknownNameCause::RemovedBeforeKnownSchemas;
        }

        if !is_typo && self.provider.may_have_unlisted(self.kind, path) {
            UnknownNameCause::MaybeNew
        } else if self.is_wrong_in_every_release(name, path, valid_names) {
            UnknownNameCause::ObviousTypo
        } else {
            UnknownNameCause::Mistake
        }
    }

    /// Checks whether `name`, the end of `path`, is so clearly a typo that the version in use does not matter.
    fn is_wrong_in_every_release(&self, name: &str, path: &[&str], valid_names: &[&str]) -> bool {
        // We lack the earlier releases of a variant such as `google-beta`.
        !self.provider.is_of_variant
            && valid_names.iter().any(|valid_name| is_obvious_typo(name, valid_name))
            && !is_in_any_release(self.provider.address(), self.kind, path)
    }

    /// Checks whether a later version that may be in use is known to have the name at `path`.
    fn is_added_later(&self, path: &[&str]) -> bool {
        self.is_uncertain()
            && self.provider.may_have_newer_names()
            && self.provider.is_in_next_major(self.kind, path)
    }

    /// Returns the member at `path` in an earlier major version.
    pub(crate) fn former_member(&self, path: &[&str]) -> Option<Arc<SchemaMember>> {
        Some(self.find_removal(path)?.member)
    }

    /// Looks for the name at `path` in the major versions that the code may be written for.
    fn find_removal(&self, path: &[&str]) -> Option<MemberRemoval> {
        let (major, member) = if self.may_have_skipped_major() {
            self.provider.removed_at_any_time(self.kind, path)?
        } else {
            self.provider.removed_member(self.kind, path)?
        };
        Some(MemberRemoval { major, member })
    }

    /// Checks whether the code may be written for a version before the previous major version.
    fn may_have_skipped_major(&self) -> bool {
        // An upgrade can go from version 4 directly to version 6.
        if self.upgrade.is_some() {
            return true;
        }

        // The users of a new major version may not have followed the previous upgrade guide.
        self.provider.is_new_major() && !self.provider.spans_majors()
    }

    /// Checks whether a migration shows that an earlier version had the name at `path`. Only the migrations know
    /// the names of the versions without a schema.
    fn is_old_name_in_migration(&self, path: &[&str]) -> bool {
        // The version in use may be the earlier version.
        if self.is_uncertain() && self.upgrade.is_none() {
            return false;
        }

        let oldest_release = self.provider.oldest_release();
        self.migrations(path).iter().any(|migration| {
            // A migration with `rejects` is about the values of a name, and not about its removal.
            let removes_name = migration.rejects.is_empty();
            removes_name && oldest_release.is_none_or(|oldest| migration.since <= *oldest)
        })
    }
}
