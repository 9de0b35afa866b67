//! The releases of Terraform with which a module can be run.

use crate::db::Files;
use crate::terraform::model::{Module, pinned_version};
use crate::terraform::pass::ModuleContext;
use crate::version::{Clause, Operator, Version};
use std::fmt;

/// A version without its patch number, such as 1.5. Patches add no features.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Release {
    major: u64,
    minor: u64,
}

impl Release {
    pub(super) const fn new(major: u64, minor: u64) -> Self {
        Self { major, minor }
    }

    const fn of(version: &Version) -> Self {
        Self::new(version.major, version.minor)
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

/// Checks whether the module, or every root module that runs it, only allows releases before `release`.
pub(super) fn is_ruled_out(release: Release, context: &ModuleContext<'_>) -> bool {
    let files = context.files();
    requires_older(context.module, release)
        || context
            .all_roots(&|root| requires_older(root, release) || pins_older(root, release, files))
}

fn requires_older(module: &Module, release: Release) -> bool {
    module.requirements.required_version().clauses.iter().any(|clause| ends_before(clause, release))
}

/// Checks whether a clause only allows versions before `release`.
fn ends_before(clause: &Clause, release: Release) -> bool {
    let first = Version { major: release.major, minor: release.minor, ..Version::default() };
    match clause.operator {
        Operator::Equal | Operator::LessOrEqual => Release::of(&clause.version) < release,
        Operator::Less => clause.version <= first,
        // Tools disagree about `~> 1`.
        Operator::Pessimistic if clause.precision == 1 => false,
        Operator::Pessimistic => Release::of(&clause.version) < release && !clause.allows(&first),
        Operator::NotEqual | Operator::Greater | Operator::GreaterOrEqual => false,
    }
}

/// Checks whether `.terraform-version` selects a version before `release` for a root module.
fn pins_older(root: &Module, release: Release, files: Files<'_>) -> bool {
    // Terragrunt runs the module in the directory of a unit, where another file may apply.
    if root.is_deployed {
        return false;
    }

    // A version that the module rejects cannot be the one in use.
    pinned_version(&root.directory, files).is_some_and(|pinned| {
        Release::of(&pinned) < release && root.requirements.required_version().allows(&pinned)
    })
}
