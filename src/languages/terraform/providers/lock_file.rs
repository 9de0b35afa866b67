//! Reads `.terraform.lock.hcl`, which has the versions of providers that `init` has selected.
//!
//! ```hcl
//! provider "registry.terraform.io/hashicorp/aws" {
//!   version     = "6.46.0"
//!   constraints = "~> 6.0"
//!   hashes      = ["h1:…"]
//! }
//! ```

use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::terraform::model::VersionDemand;
use crate::messages::{duplicate_attribute, invalid_source, invalid_value, invalid_version};
use crate::providers::address;
use crate::schema::built_in::BuiltIn;
use crate::source::file_types::LOCK_FILE;
use crate::syntax::document::{Node, ValueRef};
use crate::version::{Version, VersionClause, VersionConstraint, VersionOperator};
use std::path::Path;

static LOCK_GRAMMAR: BuiltIn = BuiltIn::new(include_str!("../grammar/lock.schema.hcl"));

/// The lock file of a directory. It is empty if there is none.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct LockedProviders {
    pub(crate) providers: Vec<ProviderLock>,
    /// The mistakes for which Terraform rejects the file.
    pub(crate) errors: Vec<Diagnostic>,
    /// Whether the file exists, and cannot be read or has mistakes.
    pub(crate) is_broken: bool,
}

/// The selected version of a provider.
#[derive(PartialEq, Eq)]
pub(crate) struct ProviderLock {
    pub(crate) address: String,
    pub(crate) version: Version,
    /// The constraint that only allows this version.
    pub(super) exact: VersionConstraint,
}

impl LockedProviders {
    /// Checks whether a constraint allows a locked version of its provider. A lock file can have an entry for each of
    /// the two public registries.
    pub(crate) fn is_allowed_by(&self, demand: &VersionDemand) -> bool {
        let mut entries = self.providers.iter().filter(|lock| lock.address == demand.address);
        entries.any(|lock| demand.constraint.allows(&lock.version))
    }
}

impl Derived for LockedProviders {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let Some(path) = files.file(directory, LOCK_FILE) else { return Self::default() };
        let file = files.get::<ParsedFile>(&path);
        let Some(document) = file.valid_document() else {
            return Self {
                errors: file.errors().cloned().collect(),
                is_broken: true,
                ..Self::default()
            };
        };

        // The warnings of the grammar are about names that a newer release may write.
        let mut errors = LOCK_GRAMMAR.check(document, &|_, _| {});
        errors.retain(|diagnostic| diagnostic.severity == Severity::Error);

        let duplicates = file
            .diagnostics
            .iter()
            .filter(|diagnostic| diagnostic.lint == duplicate_attribute::NAME);
        errors.extend(duplicates.cloned());

        let mut locks = Self { errors, ..Self::default() };
        for block in document.top_level().blocks("provider", 1) {
            locks.add_provider(block);
        }
        locks.is_broken = !locks.errors.is_empty();
        locks
    }
}

impl LockedProviders {
    /// Adds the version in a `provider` block, and the mistakes in its values.
    fn add_provider(&mut self, block: Node<'_>) {
        let [source] = &block.labels()[..] else { return };

        // provider "registry.terraform.io/hashicorp/aws"
        let has_three_parts = source.text.matches('/').count() == 2;
        if !has_three_parts || source.text.contains(char::is_uppercase) {
            let reason = "a lock file needs `host/namespace/type`, in lower case";
            self.errors.push(invalid_source::provider(source.span, reason));
        }

        self.errors.extend(block.attribute("constraints").and_then(check_constraints));
        self.errors.extend(block.attribute("hashes").and_then(check_hashes));

        let Some(attribute) = block.attribute("version") else { return };
        let text = attribute.literal().map_or_default(|literal| literal.text);
        if let Some(version) = Version::parse(&text)
            && let Ok(exact) = VersionConstraint::parse(&text)
        {
            self.errors.extend(check_normalized(attribute, &text, &version.to_string()));
            self.providers.push(ProviderLock { address: address(&source.text), version, exact });
        } else {
            self.errors.push(invalid_version::not_exact(attribute.value_span()));
        }
    }
}

/// Returns the diagnostic for a value whose `text` is not written as Terraform writes it.
fn check_normalized(attribute: Node<'_>, text: &str, normalized: &str) -> Option<Diagnostic> {
    // Parsing changes a pre-release or a build, so the normalized form of such a version is not known.
    let has_suffix = text.contains(['-', '+']);
    if has_suffix || text == normalized {
        return None;
    }
    Some(invalid_version::not_normalized(attribute.value_span(), normalized))
}

/// Returns the diagnostic for a `constraints` attribute that is malformed or not normalized.
fn check_constraints(attribute: Node<'_>) -> Option<Diagnostic> {
    let text = attribute.literal()?.text;
    if text.is_empty() {
        return None;
    }

    match VersionConstraint::parse(&text) {
        Ok(constraint) => check_normalized(attribute, &text, &normalize(constraint.clauses)),
        Err(clause) => Some(invalid_version::malformed_constraint(attribute.value_span(), clause)),
    }
}

/// Returns a constraint as Terraform writes it: sorted, with all numbers, and without duplicates or `=`. For example,
/// `< 7, >= 6.1` becomes `>= 6.1.0, < 7.0.0`.
fn normalize(mut clauses: Vec<VersionClause>) -> String {
    // Only `~> 1.2` keeps two numbers, since `~> 1.2.0` has a different meaning.
    for clause in &mut clauses {
        let keeps_two_numbers =
            clause.operator == VersionOperator::Pessimistic && clause.precision < 3;
        clause.precision = if keeps_two_numbers { 2 } else { 3 };
    }

    clauses.sort_by_key(|clause| (clause.version.clone(), clause.operator, clause.precision == 2));
    clauses.dedup();

    let text = VersionConstraint { clauses }.to_string();
    text.trim_start_matches("= ").replace(", = ", ", ")
}

/// Returns the diagnostic for a value that is not a list with at least one hash, or for its first invalid hash.
fn check_hashes(attribute: Node<'_>) -> Option<Diagnostic> {
    let text = attribute.document().text();
    let span = match attribute.elements() {
        Some(hashes) if !hashes.is_empty() => {
            hashes.into_iter().find(|hash| lacks_scheme(*hash, text))?.span()
        }
        _ => attribute.value_span(),
    };
    Some(invalid_value::expected(span, "hashes", "a list of hashes, such as `[\"h1:…\"]`"))
}

/// Checks whether a hash in the file `text` is a string that does not start with a scheme such as `h1:`.
fn lacks_scheme(hash: ValueRef<'_>, text: &str) -> bool {
    hash.string(text).is_some_and(|hash| matches!(hash.text.find(':'), None | Some(0)))
}
