//! Modules for versions of Terraform before 1.0, which have other rules.

use super::Analysis;
use super::declarations::Declarations;
use crate::db::Files;
use crate::messages::unknown_function;
use crate::terraform::{Callers, pinned_version};
use crate::version::Operator;
use foldhash::HashSet;

impl Analysis {
    /// Checks whether the module is written for such a version. It is if it or a caller allows or
    /// selects no other, or if it names one and uses a function that 0.15 has removed.
    pub(super) fn is_legacy(&self, files: Files<'_>) -> bool {
        let uses_removed = self.diagnostics.iter().any(|found| {
            let name = self.module.files[found.file].parsed.text.get(found.diagnostic.span.range());
            found.diagnostic.lint == unknown_function::NAME && matches!(name, Some("list" | "map"))
        });
        let is_old = |declarations: &Declarations| {
            declarations.versions.clauses.iter().filter(|it| it.version.major == 0).any(|it| {
                match it.operator {
                    Operator::NotEqual => false,
                    Operator::Greater | Operator::GreaterOrEqual => {
                        uses_removed && it.version.minor < 15
                    }
                    _ => true,
                }
            })
        };
        let (mut left, mut seen) = (vec![self.module.directory.clone()], HashSet::default());
        while let Some(directory) = left.pop() {
            let is_pinned =
                pinned_version(&directory, files).is_some_and(|pinned| pinned.major == 0);
            if is_pinned || is_old(&self.declarations) || is_old(&files.get(&directory)) {
                return true;
            }
            left.extend(
                files
                    .get::<Callers>(&directory)
                    .0
                    .iter()
                    .filter(|it| seen.insert((*it).clone()))
                    .cloned(),
            );
        }
        false
    }
}
