//! The tool that runs a module, Terraform or OpenTofu, and the releases that it can have.

mod opentofu;

use super::analyzer::Roots;
use super::model::{Module, pinned_version};
use crate::db::Files;
use crate::providers::CORE;
use crate::span::Span;
use crate::terraform::model::{Demand, Requirements, callers, reachable};
use crate::version::{Clause, Constraint, Operator, Release};
use std::cell::OnceCell;
use std::path::PathBuf;

/// The newest release that the tables of the language describe. It is one of Terraform, which is ahead of OpenTofu.
const NEWEST: Release = Release::new(1, 17);

/// What the repository says about the tool of a module. Each answer may need a search of the repository.
pub(crate) struct Toolchain<'a> {
    module: &'a Module,
    files: Files<'a>,
    roots: Roots<'a>,
    is_opentofu: OnceCell<bool>,
}

impl<'a> Toolchain<'a> {
    pub(crate) fn of(module: &'a Module, files: Files<'a>) -> Self {
        Self { module, files, roots: Roots::of(module, files), is_opentofu: OnceCell::new() }
    }

    /// Checks whether there is evidence of OpenTofu. Without it, the tool can be either.
    pub(crate) fn is_opentofu(&self) -> bool {
        *self.is_opentofu.get_or_init(|| opentofu::runs(self.module, self.files))
    }

    /// Checks whether only releases before `release` are allowed.
    pub(crate) fn is_before(&self, release: Release) -> bool {
        self.requires(|versions| versions.is_before(release))
    }

    /// Returns a constraint or a version file that rules out `release`, if the tool [is before](Self::is_before) it.
    pub(crate) fn limit(&self, release: Release) -> Option<(PathBuf, Span)> {
        let files = self.files;
        let users = || reachable(&self.module.directory, |called| callers(called, files));
        for directory in users() {
            let is_limit =
                |demand: &&Demand| demand.address == CORE && demand.constraint.is_before(release);
            if let Some(demand) =
                files.get::<Requirements>(&directory).demands.iter().find(is_limit)
            {
                return Some((demand.path.clone(), demand.span));
            }
        }

        let root = users().find(|directory| self.roots.root(directory.clone()).is_some())?;
        pinned_version(&root, files)?;
        let path =
            files.ancestors(&root).find_map(|above| files.file(above, ".terraform-version"))?;
        let length = files.text(&path)?.trim_end().len();
        Some((path, Span::new(0, length)))
    }

    /// Checks whether only `release` and later ones are allowed.
    pub(crate) fn is_at_least(&self, release: Release) -> bool {
        self.requires(|versions| versions.is_at_least(release))
    }

    pub(crate) fn is_newer_than_tables(&self) -> bool {
        self.is_at_least(NEWEST.next())
    }

    /// Checks whether the versions that the module allows pass the test, or those of every root that runs it.
    fn requires(&self, test: impl Fn(&Constraint) -> bool) -> bool {
        test(&self.module.requirements.required_version())
            || self.roots.all(&|root| test(&self.versions_of(root)))
    }

    /// Returns the versions that a root module allows, narrowed to that of its version file.
    fn versions_of(&self, root: &Module) -> Constraint {
        let mut versions = root.requirements.required_version();

        // Terragrunt runs the module in the directory of a unit, where another file may apply. And a version
        // that the module rejects cannot be the one in use.
        if !root.is_deployed
            && let Some(version) = pinned_version(&root.directory, self.files)
            && versions.allows(&version)
        {
            versions.clauses.push(Clause { operator: Operator::Equal, version, precision: 3 });
        }
        versions
    }
}
