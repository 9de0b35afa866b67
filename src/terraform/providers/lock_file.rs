//! Reads `.terraform.lock.hcl`, which has the versions of providers that `init` has selected.

use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_version, missing_attribute};
use crate::providers::address;
use crate::syntax::document::Node;
use crate::version::{Constraint, Version};
use std::path::Path;

/// The name of the file.
pub(crate) const LOCK_FILE: &str = ".terraform.lock.hcl";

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

        let mut locks = Self::default();
        for block in document.top_level().blocks("provider", 1) {
            locks.add(block);
        }
        locks.is_broken = !locks.errors.is_empty();
        locks
    }
}

impl Locks {
    /// Adds the version in a `provider` block, or an error if it has no exact version.
    fn add(&mut self, block: Node<'_>) {
        let [source] = &block.labels()[..] else { return };
        let Some(attribute) = block.attribute("version") else {
            let missing = missing_attribute::missing(
                block.header(),
                "version",
                Some("provider"),
                "version = …",
            );
            self.errors.push(Diagnostic { code: None, ..missing });
            return;
        };

        let text = attribute.literal().map(|literal| literal.text).unwrap_or_default();
        if let Some(version) = Version::parse(&text)
            && let Ok(exact) = Constraint::parse(&text)
        {
            self.providers.push(Lock { address: address(&source.text), version, exact });
        } else {
            self.errors.push(invalid_version::not_exact(attribute.value_span()));
        }
    }
}
