//! Reports version constraints that exclude each other, or the version in the lock file.
//!
//! Terraform needs one version of itself and of each provider for a module and all that it calls. A
//! conflict is reported in the module that brings its two sides together.
//!
//! A [`VersionDemand`] is one constraint with its provider and its place. Its [`FileAudience`] says which runs read it:
//! for example, only OpenTofu reads a constraint in a `*.tofu` file. Two demands only conflict if the same
//! runs read both.

use super::{BuiltInChecks, ModuleSpan};
use crate::db::{Derived, Files};
use crate::diagnostic::{Location, Severity};
use crate::id::{FileId, Id};
use crate::messages::invalid_version;
use crate::path::is_same_path;
use crate::providers::CORE;
use crate::terraform::model::{
    Declaration, FileAudience, Module, SymbolKind, VersionDemand, callers, has_finite_calls,
};
use crate::terraform::providers::LockedProviders;
use crate::terraform::upgrade::{UpgradeRun, upgrades};
use crate::version::{VersionConstraint, VersionOperator};
use foldhash::HashSet;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of different constraints that are compared for a module.
const MAX_DEMANDS: usize = 256;

/// A constraint with the place in the module that is responsible for it.
#[derive(Clone, Copy)]
struct DemandSite<'a> {
    demand: &'a VersionDemand,
    /// The constraint itself, or the call of the module that has it.
    position: ModuleSpan,
    /// Whether the constraint is in the module itself, and not in a called module.
    is_direct: bool,
}

impl BuiltInChecks<'_> {
    /// Compares the constraints of the module and of all modules below it with each other and with the lock file.
    pub(super) fn check_versions(&mut self) {
        let module = self.module;
        // A module with `*.tofu` files is run with OpenTofu.
        let audience =
            if module.has_tofu_files() { FileAudience::OpenTofu } else { FileAudience::All };
        let mut called = called_modules(module, self.files);
        called.retain(|called| called.audience >= audience);

        let direct = direct_demands(module, self.files).filter_map(|demand| {
            let index =
                module.files.iter().position(|file| is_same_path(&file.path, &demand.path))?;
            let position = ModuleSpan { file: FileId::new(index), span: demand.span };
            Some(DemandSite { demand, position, is_direct: true })
        });
        let from_calls = called.iter().flat_map(|CalledModule { call, demands, .. }| {
            let position = ModuleSpan { file: call.file, span: call.header };
            demands.0.iter().map(move |demand| DemandSite { demand, position, is_direct: false })
        });
        let sites = direct.chain(from_calls).filter(|site| site.demand.audience >= audience);

        let compatible = self.check_conflicts(sites);
        self.check_locks(&compatible);
    }

    /// Reports the first conflict for each provider. Returns the distinct constraints of the providers
    /// without a conflict.
    fn check_conflicts<'d>(
        &mut self,
        sites: impl Iterator<Item = DemandSite<'d>>,
    ) -> Vec<DemandSite<'d>> {
        let mut distinct: Vec<DemandSite<'d>> = Vec::new();
        let mut conflicting_providers = HashSet::default();

        for site in sites {
            if distinct.len() == MAX_DEMANDS
                || distinct.iter().any(|earlier| is_same_constraint(earlier.demand, site.demand))
            {
                continue;
            }

            let opposed =
                distinct.iter().find(|earlier| exclude_each_other(earlier.demand, site.demand));
            if let Some(&opposed) = opposed {
                let is_first_conflict = conflicting_providers.insert(&site.demand.address);
                // If both sides come from the same call, the conflict is reported below that call.
                if is_first_conflict && opposed.position != site.position {
                    self.report_conflict(opposed, site);
                }
            }
            distinct.push(site);
        }

        distinct.retain(|site| !conflicting_providers.contains(&site.demand.address));
        distinct
    }

    /// Reports a conflict at the module's own constraint if it has one, and otherwise at the later call.
    fn report_conflict(&mut self, earlier: DemandSite<'_>, later: DemandSite<'_>) {
        let (site, opposed) =
            if earlier.is_direct && !later.is_direct { (earlier, later) } else { (later, earlier) };
        let ModuleSpan { file, span } = site.position;

        let address = &site.demand.address;
        let provider = if address == CORE { None } else { Some(address.as_str()) };
        let mut diagnostic = invalid_version::conflict(
            span,
            provider,
            &site.demand.constraint.to_string(),
            &opposed.demand.constraint.to_string(),
        );

        // The module's own constraint is already underlined.
        let related: &[DemandSite<'_>] = if site.is_direct { &[opposed] } else { &[site, opposed] };
        for DemandSite { demand, .. } in related {
            let label = format!("requires `{}`", demand.constraint);
            diagnostic = diagnostic.related_at(self.location_of(demand, file), &label);
        }

        // An override file that is not there yet can replace a constraint.
        let is_certain = self.module.lacks("required_providers") == Some(Severity::Error);
        self.report(file, diagnostic.at_most(Severity::error_if(is_certain)));
    }

    /// Reports, for each provider in the lock file, the first constraint that excludes its locked version.
    fn check_locks(&mut self, sites: &[DemandSite<'_>]) {
        let module = self.module;
        let locks = self.files.get::<LockedProviders>(&module.directory);
        let mut seen_addresses = HashSet::default();

        for lock in &locks.providers {
            if !seen_addresses.insert(&lock.address) {
                continue;
            }

            let excluding = sites.iter().find(|site| {
                site.demand.address == lock.address && !allows_locked_version(site.demand, &locks)
            });
            let Some(DemandSite { demand, position, is_direct }) = excluding else { continue };

            // Terraform only reads the lock file of a root module. This is tested late, because finding the
            // callers searches the repository.
            if !module.has_backend() && !callers(&module.directory, self.files).is_empty() {
                return;
            }

            let version = lock.version.to_string();
            let constraint = demand.constraint.to_string();
            let mut diagnostic =
                invalid_version::excluded_lock(position.span, &lock.address, &version, &constraint);
            if !is_direct {
                diagnostic =
                    diagnostic.related_at(self.location_of(demand, position.file), "required here");
            }
            self.report(position.file, diagnostic);
        }
    }

    /// Returns the place of a constraint, for a diagnostic in the file `from`.
    fn location_of(&self, demand: &VersionDemand, from: FileId) -> Location {
        let is_same_file = self.module.files[from].path == demand.path;
        let file = if is_same_file { None } else { Some(self.files.get(&demand.path)) };
        Location { file, span: demand.span }
    }
}

/// The distinct constraints of a module and of all modules below it.
struct TransitiveDemands(Vec<VersionDemand>);

impl Derived for TransitiveDemands {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let mut demands: Vec<VersionDemand> = direct_demands(&module, files).cloned().collect();

        for called in called_modules(&module, files) {
            for demand in &called.demands.0 {
                // A run only reads the constraint if it also reads the file with the call.
                let audience = demand.audience.min(called.audience);
                let is_repeated = |earlier: &VersionDemand| {
                    is_same_constraint(earlier, demand) && earlier.audience >= audience
                };
                if demands.len() < MAX_DEMANDS && !demands.iter().any(is_repeated) {
                    demands.push(VersionDemand { audience, ..demand.clone() });
                }
            }
        }
        Self(demands)
    }
}

/// Returns the constraints in the files of a module. A constraint is left out if:
///
/// - its provider is not known, so that its address is empty;
/// - it is contradictory, which the grammar reports;
/// - `rf upgrade` is about to change it, and has diagnostics of its own for it.
fn direct_demands<'a>(
    module: &'a Module,
    files: Files<'a>,
) -> impl Iterator<Item = &'a VersionDemand> {
    let upgrades = if files.option::<UpgradeRun>().is_some() { upgrades(files) } else { &[] };
    module.requirements.demands.iter().take(MAX_DEMANDS).filter(move |demand| {
        !demand.address.is_empty()
            && !demand.constraint.is_contradictory()
            && upgrades.iter().all(|upgrade| upgrade.address != demand.address)
    })
}

/// A called module with its constraints.
struct CalledModule<'a> {
    /// The first call of the module.
    call: &'a Declaration,
    /// The runs that read the file with the call.
    audience: FileAudience,
    demands: Arc<TransitiveDemands>,
}

/// Returns the modules that `module` calls directly, once for each audience.
fn called_modules<'a>(module: &'a Module, files: Files<'_>) -> Vec<CalledModule<'a>> {
    let mut seen = HashSet::default();
    let mut called = Vec::new();

    for call in module.symbols(SymbolKind::Module) {
        let Ok(directory) = module.target(call, files) else { continue };
        let audience = module.files[call.file].audience();

        // In a cycle of calls, `TransitiveDemands` would wait for itself.
        if has_finite_calls(&directory, files) && seen.insert((directory.clone(), audience)) {
            called.push(CalledModule { call, audience, demands: files.get(&directory) });
        }
    }
    called
}

/// Checks whether a constraint allows a locked version of its provider. A lock file can have an entry for each of the
/// two public registries.
fn allows_locked_version(demand: &VersionDemand, locks: &LockedProviders) -> bool {
    let mut entries = locks.providers.iter().filter(|lock| lock.address == demand.address);
    entries.any(|lock| demand.constraint.allows(&lock.version))
}

fn is_same_constraint(a: &VersionDemand, b: &VersionDemand) -> bool {
    a.address == b.address && a.constraint == b.constraint
}

/// Checks whether two constraints are for the same provider, and no version satisfies both.
fn exclude_each_other(a: &VersionDemand, b: &VersionDemand) -> bool {
    if a.address != b.address || a.constraint == b.constraint {
        return false;
    }

    let mut clauses = [&a.constraint.clauses[..], &b.constraint.clauses].concat();
    // `is_contradictory` gives up on `~> 5`, because tools disagree about its meaning. For a provider, it
    // certainly means `~> 5.0`.
    if a.address != CORE {
        for clause in &mut clauses {
            if clause.operator == VersionOperator::Pessimistic {
                clause.precision = clause.precision.max(2);
            }
        }
    }
    VersionConstraint { clauses }.is_contradictory()
}
