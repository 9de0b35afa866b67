//! Collects the version constraints of a module, and of all modules that it calls directly or indirectly.

use crate::db::{Derived, Files};
use crate::languages::terraform::model::{
    Declaration, FileAudience, Module, SymbolKind, VersionDemand, has_finite_calls,
};
use crate::languages::terraform::upgrade::is_being_upgraded;
use foldhash::HashSet;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of different constraints that are compared for a module.
pub(super) const MAX_DEMANDS: usize = 256;

/// The distinct constraints of a module and of all modules below it.
struct TransitiveDemands {
    demands: Vec<VersionDemand>,
}

impl Derived for TransitiveDemands {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let mut demands: Vec<VersionDemand> = direct_demands(&module, files).cloned().collect();

        for child in child_modules(&module, files) {
            for demand in child.demands() {
                // A run only reads the constraint if it also reads the file with the call.
                let audience = demand.audience.intersection(child.audience);
                let is_repeated = |earlier: &VersionDemand| {
                    is_same_constraint(earlier, demand) && earlier.audience.includes(audience)
                };
                if demands.len() < MAX_DEMANDS && !demands.iter().any(is_repeated) {
                    demands.push(VersionDemand { audience, ..demand.clone() });
                }
            }
        }
        Self { demands }
    }
}

/// Returns the constraints in the files of a module that can conflict. It leaves out those that `rf upgrade` is about
/// to change, since that has diagnostics of its own for them.
pub(super) fn direct_demands<'a>(
    module: &'a Module,
    files: Files<'a>,
) -> impl Iterator<Item = &'a VersionDemand> {
    let demands = module.requirements.demands.iter().take(MAX_DEMANDS);
    demands
        .filter(move |demand| demand.can_conflict() && !is_being_upgraded(&demand.address, files))
}

/// A module that is called, with its constraints.
pub(super) struct ChildModule<'a> {
    /// The first call of the module.
    pub(super) call: &'a Declaration,
    /// The runs that read the file with the call.
    pub(super) audience: FileAudience,
    transitive: Arc<TransitiveDemands>,
}

impl ChildModule<'_> {
    /// Returns the constraints of the child module and of all modules below it.
    pub(super) fn demands(&self) -> &[VersionDemand] {
        &self.transitive.demands
    }
}

/// Returns the modules that `module` calls directly, once for each audience.
pub(super) fn child_modules<'a>(module: &'a Module, files: Files<'_>) -> Vec<ChildModule<'a>> {
    let mut seen = HashSet::default();
    let mut children = Vec::new();

    for call in module.symbols(SymbolKind::Module) {
        let Ok(directory) = module.call_directory(call, files) else { continue };
        let audience = module.files[call.file].audience();

        // In a cycle of calls, `TransitiveDemands` would wait for itself.
        if !has_finite_calls(&directory, files) {
            continue;
        }
        if seen.insert((directory.clone(), audience)) {
            children.push(ChildModule { call, audience, transitive: files.get(&directory) });
        }
    }
    children
}

pub(super) fn is_same_constraint(a: &VersionDemand, b: &VersionDemand) -> bool {
    a.address == b.address && a.constraint == b.constraint
}
