//! Finds the resources in a repository that built-in rules give a shared concept.
//!
//! ```hcl
//! resource "aws_db_instance" "ledger" {} # `aws.rule.db-instance` makes it an `rf.concept.managed-database`
//! ```

use super::lock_file::{LockFormat, RootformLock};
use crate::db::{Derived, Files, Listing};
use crate::diagnostic::Location;
use crate::diagnostic::omission::{OmissionReason, UnknownDialect};
use crate::languages::interface::DeclaredResource;
use crate::languages::rootform::built_in_dialects::{BUILT_IN_DIALECTS, BuiltInDialect, TableRule};
use crate::languages::rootform::builtins;
use crate::languages::rootform::root::{QualifiedName, Root, RuleMatch, TargetedRule};
use crate::source::file_types::{FileType, Role, Semantics};
use crate::source::path::by_path;
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, LazyLock};

/// The built-in rules that give a shared concept to every resource of their type.
static SHARED_RULES: LazyLock<Vec<(&BuiltInDialect, &TableRule)>> = LazyLock::new(|| {
    let is_shared = |rule: &&TableRule| {
        !rule.is_conditional
            && rule.concept.is_some_and(|concept| concept.owner == Some(builtins::OWNER))
    };
    let rules_of = |dialect: &'static BuiltInDialect| {
        dialect.table().rules.iter().filter(is_shared).map(move |rule| (dialect, rule))
    };
    BUILT_IN_DIALECTS.iter().flat_map(rules_of).collect()
});

/// The resources of a repository. No Terraform file is read before the first call to [`Self::find`].
pub(super) struct RepositoryResources<'a> {
    directories: Vec<PathBuf>,
    modules: OnceCell<Vec<Arc<ModuleResources>>>,
    files: Files<'a>,
}

impl<'a> RepositoryResources<'a> {
    /// Returns the resources around the `pack` in `directory`, unless it needs none or there are no Terraform files.
    /// If it's checked for the project with a `lock`, the modules of other projects don't count.
    pub(super) fn for_pack(
        directory: &Path,
        pack: &Root,
        lock: Option<&Path>,
        files: Files<'a>,
    ) -> Option<Self> {
        if !pack.may_need_resources() {
            return None;
        }

        let ModuleDirectories(by_lock) = &*files.get(&files.repository(directory));
        let mut directories: Vec<PathBuf> = match lock {
            Some(lock) => {
                let groups = [by_lock.get(&None), by_lock.get(&Some(lock.to_owned()))];
                groups.into_iter().flatten().flatten().cloned().collect()
            }
            None => by_lock.values().flatten().cloned().collect(),
        };
        directories.sort_by(|a, b| by_path(a, b));
        (!directories.is_empty()).then(|| Self { directories, modules: OnceCell::new(), files })
    }

    /// Returns the first resource that one of the built-in `rules` matches.
    pub(super) fn find(&self, rules: &[TargetedRule<'_>]) -> Option<RuleMatch> {
        let modules = self.modules.get_or_init(|| self.files.get_all(&self.directories));
        let mut matches = modules
            .iter()
            .flat_map(|module| module.0.iter().flatten())
            .filter(|(name, _)| rules.iter().any(|rule| rule.name() == *name))
            .peekable();
        let (rule, resource) = *matches.peek()?;

        let engine = self.files.engine();
        let mut paths = matches.map(|(_, resource)| &resource.path);
        Some(RuleMatch {
            rule: *rule,
            address: resource.address.clone(),
            location: Location {
                file: Some(self.files.get(&resource.path)),
                span: resource.header,
            },
            changed_file: paths.find(|path| engine.has_changed_inputs(path, self.files)).cloned(),
        })
    }

    /// Returns the first reason why [`Self::find`] had to skip a module.
    pub(super) fn first_gap(&self) -> Option<&OmissionReason> {
        self.modules.get()?.iter().find_map(|module| module.0.as_ref().err())
    }
}

/// Checks whether the file at `path` is of a kind that declares resources.
pub(super) fn may_declare_resources(path: &Path) -> bool {
    FileType::of(path).semantics() == Semantics::Terraform && Role::of_file(path).is_configuration()
}

/// The directories of a repository that have Terraform files, and that are neither ignored nor excluded, by the
/// path of their nearest lock.
#[derive(PartialEq, Eq)]
struct ModuleDirectories(BTreeMap<Option<PathBuf>, Vec<PathBuf>>);

impl Derived for ModuleDirectories {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(repository);
        let modules = tree.directories.iter().filter(|(directory, listing)| {
            terraform_file(listing).is_some() && !files.is_ignored_or_excluded(directory)
        });

        let mut by_lock: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (directory, _) in modules {
            let lock = RootformLock::nearest_path(directory, files);
            by_lock.entry(lock).or_default().push(directory.clone());
        }
        Self(by_lock)
    }
}

/// The first resource in a module for each of the [`SHARED_RULES`] that matches any.
///
/// It doesn't depend on the policies, so all packs share it, and an edit only causes one module to be read again.
#[derive(PartialEq, Eq)]
struct ModuleResources(Result<Vec<MatchedResource>, OmissionReason>);

/// A resource, after the name of the rule that matches it.
type MatchedResource = (QualifiedName<'static>, DeclaredResource);

impl Derived for ModuleResources {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self(match_resources(directory, files))
    }
}

fn match_resources(
    directory: &Path,
    files: Files<'_>,
) -> Result<Vec<MatchedResource>, OmissionReason> {
    let listing = files.get::<Listing>(directory);
    let analyzer = terraform_file(&listing).and_then(|path| files.engine().analyzer(path, files));
    let Some(analyzer) = analyzer else { return Ok(Vec::new()) };

    let type_names: Vec<&str> = SHARED_RULES.iter().map(|(_, rule)| rule.type_name).collect();
    let resources = analyzer.deployed_resources(directory, &type_names, files)?;
    if resources.is_empty() {
        return Ok(Vec::new());
    }

    // In a repository with several projects, the module can have another lock file than the pack.
    let lock = RootformLock::nearest(directory, files);
    if lock.format == LockFormat::Unreadable {
        return Err(UnknownDialect::UnreadableLock.into());
    }

    let first_match = |&(dialect, rule): &(&'static BuiltInDialect, &'static TableRule)| {
        let resource = resources.iter().find(|resource| {
            (resource.block_type, &*resource.type_name) == (rule.kind, rule.type_name)
                && dialect.providers().any(|address| address == resource.provider)
        })?;
        Some((QualifiedName::of_rule(dialect.name, rule.name), resource.clone()))
    };
    let selected = SHARED_RULES.iter().filter(|(dialect, _)| !lock.deselects(dialect.name));
    Ok(selected.filter_map(first_match).collect())
}

/// Returns any of the Terraform files in a directory.
fn terraform_file(listing: &Listing) -> Option<&Path> {
    let sources = listing.entries.iter().filter(|entry| entry.file_type.is_some());
    sources.map(|entry| &*entry.path).find(|path| may_declare_resources(path))
}
