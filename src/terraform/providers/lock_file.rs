//! `.terraform.lock.hcl`: the versions of providers that `init` has selected.

use super::{attribute, blocks};
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_version, missing_attribute};
use crate::providers::address;
use crate::version::{Constraint, Version};
use std::path::Path;

/// The name of the file.
pub(crate) const LOCK_FILE: &str = ".terraform.lock.hcl";

/// The lock file of a directory. It is empty if there is none.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Locks {
    /// The address and the exact version of each provider.
    pub(super) versions: Vec<(String, Constraint)>,
    /// The mistakes for which Terraform rejects the file.
    pub(crate) errors: Vec<Diagnostic>,
    /// Whether the file exists, and cannot be read or has mistakes.
    pub(crate) is_broken: bool,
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
        for block in blocks(document, document.root()) {
            let ("provider", [source]) = (&*block.block_type.text, &block.labels[..]) else {
                continue;
            };
            let Some(version) = attribute(document, block.body, "version") else {
                let missing = missing_attribute::missing(
                    block.header,
                    "version",
                    Some("provider"),
                    "version = …",
                );
                locks.errors.push(Diagnostic { code: None, ..missing });
                continue;
            };
            let text =
                version.value.string(&file.text).map(|string| string.text).unwrap_or_default();
            match Version::parse(&text).and(Constraint::parse(&text).ok()) {
                Some(exact) => locks.versions.push((address(&source.text), exact)),
                None => locks.errors.push(invalid_version::not_exact(version.value.span())),
            }
        }
        locks.is_broken = !locks.errors.is_empty();
        locks
    }
}
