//! Reads `.terraform.lock.hcl`, which has the versions of providers that `init` has selected.

use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{duplicate_attribute, invalid_source, invalid_value, invalid_version};
use crate::providers::address;
use crate::schema::built_in::BuiltIn;
use crate::sort;
use crate::syntax::document::{Node, ValueRef};
use crate::version::{Clause, Constraint, Operator, Version};
use std::path::Path;

/// The name of the file.
pub(crate) const LOCK_FILE: &str = ".terraform.lock.hcl";

static GRAMMAR: BuiltIn = BuiltIn::new(include_str!("../grammar/lock.schema.hcl"));

/// The lock file of a directory. It is empty if there is none.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Locks {
    pub(crate) providers: Vec<Lock>,
    /// The mistakes for which Terraform rejects the file.
    pub(crate) errors: Vec<Diagnostic>,
    /// Whether the file exists, and cannot be read or has mistakes.
    pub(crate) is_broken: bool,
}

/// The selected version of a provider.
#[derive(PartialEq, Eq)]
pub(crate) struct Lock {
    pub(crate) address: String,
    pub(crate) version: Version,
    /// The constraint that only allows this version.
    pub(super) exact: Constraint,
}

impl Derived for Locks {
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

        let mut locks = Self { errors: GRAMMAR.check(document, &|_, _| {}), ..Self::default() };
        // The warnings are about names that a newer release may write.
        locks.errors.retain(|found| found.severity() == Severity::Error);
        let repeated =
            file.diagnostics.iter().filter(|found| found.lint == duplicate_attribute::NAME);
        locks.errors.extend(repeated.cloned());

        for block in document.top_level().blocks("provider", 1) {
            locks.add(block);
        }
        locks.is_broken = !locks.errors.is_empty();
        locks
    }
}

impl Locks {
    /// Adds the version in a `provider` block, and the mistakes in its values.
    fn add(&mut self, block: Node<'_>) {
        let [source] = &block.labels()[..] else { return };
        if source.text.matches('/').count() != 2 || source.text.contains(char::is_uppercase) {
            let reason = "a lock file needs `host/namespace/type`, in lower case";
            self.errors.push(invalid_source::provider(source.span, reason));
        }
        self.errors.extend(block.attribute("constraints").and_then(check_constraints));
        self.errors.extend(block.attribute("hashes").and_then(check_hashes));

        let Some(attribute) = block.attribute("version") else { return };
        let text = attribute.literal().map(|literal| literal.text).unwrap_or_default();
        if let Some(version) = Version::parse(&text)
            && let Ok(exact) = Constraint::parse(&text)
        {
            self.errors.extend(check_form(attribute, &text, &version.to_string()));
            self.providers.push(Lock { address: address(&source.text), version, exact });
        } else {
            self.errors.push(invalid_version::not_exact(attribute.value_span()));
        }
    }
}

/// Compares a value with its normalized form. Pre-releases and builds are skipped, since parsing changes them.
fn check_form(attribute: Node<'_>, text: &str, normalized: &str) -> Option<Diagnostic> {
    (text != normalized && !text.contains(['-', '+']))
        .then(|| invalid_version::not_normalized(attribute.value_span(), normalized))
}

fn check_constraints(attribute: Node<'_>) -> Option<Diagnostic> {
    let text = attribute.literal().filter(|literal| !literal.text.is_empty())?.text;
    match Constraint::parse(&text) {
        Ok(constraint) => check_form(attribute, &text, &normalize(constraint.clauses)),
        Err(clause) => Some(invalid_version::invalid(attribute.value_span(), clause)),
    }
}

/// Returns a constraint as Terraform writes it: sorted, with all numbers, and without duplicates or `=`.
fn normalize(mut clauses: Vec<Clause>) -> String {
    for clause in &mut clauses {
        let is_short = clause.operator == Operator::Pessimistic && clause.precision < 3;
        clause.precision = if is_short { 2 } else { 3 };
    }
    sort::by_key(&mut clauses, |clause| {
        (clause.version.clone(), clause.operator, clause.precision == 2)
    });
    clauses.dedup();

    let text = Constraint { clauses }.to_string();
    text.trim_start_matches("= ").replace(", = ", ", ")
}

fn check_hashes(attribute: Node<'_>) -> Option<Diagnostic> {
    let lacks_scheme = |hash: &&ValueRef<'_>| {
        hash.string(attribute.document().text())
            .is_some_and(|hash| matches!(hash.text.find(':'), None | Some(0)))
    };
    let span = match attribute.elements() {
        Some(hashes) if !hashes.is_empty() => hashes.iter().find(lacks_scheme)?.span(),
        _ => attribute.value_span(),
    };
    Some(invalid_value::expected(span, "hashes", "a list of hashes, such as `[\"h1:…\"]`"))
}
