//! The edges of the graph of a repository (`project/graph`), as each language states them.

use crate::semantic::types::{is_gap, may_equal};
use std::path::{Path, PathBuf};

/// A dependency of a unit on another unit, a file or a directory.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct UnitEdge {
    /// The target. It need not exist, and has a [gap](crate::semantic::types::partial) for each part that is not known.
    pub(crate) to: PathBuf,
    pub(crate) reason: EdgeReason,
    /// Whether the unit certainly depends on the target.
    pub(crate) is_certain: bool,
}

/// The reason why an [`UnitEdge`] exists.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum EdgeReason {
    /// The target is run as a root module, with the inputs of the unit.
    Runs,
    /// A `module` block has the target as its source.
    Calls,
    /// The unit is checked against the target, but gives it nothing, as a policy pack with a dialect.
    Uses,
    /// The unit includes or reads a configuration, which is then checked in the context of the unit.
    Includes,
    /// The unit is compared with the target, which changes nothing for its own users: a dialect with another
    /// dialect or with the selections of a `rootform.lock`, or such a lock with a selected source root.
    Overlaps,
    /// Some environments load this variable file.
    Loads,
    /// A function such as `file` reads the target.
    Reads,
    /// `fileset` or an archive takes all files that fit the target.
    Lists,
    /// A string names the target, so a provider may read it.
    Names,
    /// Code that `rf` cannot see, such as that of `run_cmd`, may read the files in this directory.
    Searches,
}

impl UnitEdge {
    pub(crate) fn new(reason: EdgeReason, to: impl Into<PathBuf>) -> Self {
        let to = to.into();
        let is_guess = matches!(reason, EdgeReason::Names | EdgeReason::Searches);
        let is_certain = !is_guess && !to.to_string_lossy().contains(is_gap);
        Self { to, reason, is_certain }
    }

    /// Returns an edge to each of the targets.
    pub(crate) fn all(
        reason: EdgeReason,
        targets: impl IntoIterator<Item: Into<PathBuf>>,
    ) -> Vec<Self> {
        targets.into_iter().map(|to| Self::new(reason, to)).collect()
    }

    /// Marks the edge as uncertain.
    pub(crate) fn possible(self) -> Self {
        Self { is_certain: false, ..self }
    }

    /// Checks whether the target is a module that gets its inputs from the unit.
    pub(crate) const fn passes_inputs(&self) -> bool {
        matches!(self.reason, EdgeReason::Runs | EdgeReason::Calls)
    }

    /// Checks whether the target is `path`, or can be if its gaps are filled.
    pub(crate) fn fits(&self, path: &Path) -> bool {
        let target = self.to.to_string_lossy();
        let path = path.to_string_lossy();
        target == path || (target.contains(is_gap) && may_equal(&target, &path))
    }
}
