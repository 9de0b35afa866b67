//! What `rf upgrade` learns between its checks.
//!
//! A module only reads the part for its own directory and for its roots, so that news about one root don't cause a new
//! check of every module.

use super::ModuleProvider;
use crate::db::{Derived, Files};
use crate::diagnostic::refusal::WaitReason;
use crate::providers::ProviderUpgrade;
use crate::version::Version;
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// The findings of the earlier checks, as an option of the workspace.
#[derive(Clone, Default)]
pub(crate) struct UpgradeProgress {
    /// For each module and provider, the first release that the module works with after its fixes. It is recorded
    /// because the fixed code no longer shows it.
    pub(crate) needed_releases: HashMap<ModuleProvider, Version>,
    /// The requested roots that keep their constraints, since one of their modules is not fully migrated.
    pub(crate) waiting_roots: HashMap<PathBuf, WaitReason>,
    /// The modules that keep their constraints until a person has fixed some code, each with the path of such code.
    pub(crate) held_modules: HashMap<PathBuf, String>,
}

/// The entry of a directory in [`UpgradeProgress::held_modules`].
#[derive(PartialEq)]
struct ModuleHold(Option<String>);

impl Derived for ModuleHold {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let progress = files.option::<UpgradeProgress>();
        Self(progress.and_then(|progress| progress.held_modules.get(directory).cloned()))
    }
}

/// The entry of a directory in [`UpgradeProgress::waiting_roots`].
#[derive(PartialEq)]
struct RootWait(Option<WaitReason>);

impl Derived for RootWait {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let progress = files.option::<UpgradeProgress>();
        Self(progress.and_then(|progress| progress.waiting_roots.get(directory).cloned()))
    }
}

/// The entries of a directory in [`UpgradeProgress::needed_releases`], by the addresses of the providers.
#[derive(PartialEq)]
struct NeededReleases(HashMap<String, Version>);

impl Derived for NeededReleases {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let needed = |ProviderUpgrade { address, .. }: &ProviderUpgrade| {
            let key = (directory.to_owned(), address.clone());
            let release = files.option::<UpgradeProgress>()?.needed_releases.get(&key)?;
            Some((address.clone(), release.clone()))
        };
        Self(super::upgrades(files).iter().filter_map(needed).collect())
    }
}

/// Returns why the root in a `directory` keeps its constraints, if it does.
pub(super) fn wait_reason(directory: &Path, files: Files<'_>) -> Option<WaitReason> {
    files.get::<RootWait>(directory).0.clone()
}

/// Returns the path of the unfinished code for which the module in a `directory` keeps its constraints, if it does.
pub(crate) fn holding_file(directory: &Path, files: Files<'_>) -> Option<String> {
    files.get::<ModuleHold>(directory).0.clone()
}

/// Returns the release of a provider that earlier checks have found the module in a `directory` to need.
pub(super) fn recorded_need(directory: &Path, address: &str, files: Files<'_>) -> Option<Version> {
    files.get::<NeededReleases>(directory).0.get(address).cloned()
}
