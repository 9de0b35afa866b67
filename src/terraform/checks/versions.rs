//! Reports version constraints that exclude each other, or the version in the lock file.
//!
//! Terraform needs one version of itself and of each provider for a module and all that it calls. A
//! conflict is reported in the module that brings its two sides together.
//!
//! A [`Demand`] is one constraint with its provider and its place. Its [`Audience`] says which runs read it:
//! for example, only OpenTofu reads a constraint in a `*.tofu` file. Two demands only conflict if the same
//! runs read both.

use super::{Checker, Position};
use crate::db::{Derived, Files};
use crate::diagnostic::{Location, Severity};
use crate::id::{FileId, Id};
use crate::messages::invalid_version;
use crate::path::is_same_path;
use crate::providers::CORE;
use crate::terraform::model::{
    Audience, Declaration, Demand, Module, SymbolKind, callers, has_finite_calls,
};
use crate::terraform::providers::Locks;
use crate::terraform::upgrade::{UpgradeRun, upgrades};
use crate::version::{Constraint, Operator};
use foldhash::HashSet;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of different constraints that are compared for a module.
const MAX_DEMANDS: usize = 256;

/// The distinct constraints of a module and of all modules below it.
struct TransitiveDemands(Vec<Demand>);

impl Derived for TransitiveDemands {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let mut demands: Vec<Demand> = direct_demands(&module, files).cloned().collect();

        for called in called_modules(&module, files) {
            for demand in &called.demands.0 {
                // A run only reads the constraint if it also reads the file with the call.
                let audience = demand.audience.min(called.audience);
                let is_known = |known: &Demand| {
                    is_same_constraint(known, demand) && known.audience >= audience
                };
                if demands.len() < MAX_DEMANDS && !demands.iter().any(is_known) {
                    demands.push(Demand { audience, ..demand.clone() });
                }
            }
        }
        Self(demands)
    }
}

/// Returns the constraints in the files of a module. Those for an unknown provider, whose address is empty,
/// are left out. So are contradictory ones, since the grammar reports them, and those that `rf upgrade` is about to
/// change, since it has reports of its own.
fn direct_demands<'a>(module: &'a Module, files: Files<'a>) -> impl Iterator<Item = &'a Demand> {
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
    audience: Audience,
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

fn is_same_constraint(a: &Demand, b: &Demand) -> bool {
    a.address == b.address && a.constraint == b.constraint
}

/// Checks whether two constraints are for the same provider, and no version satisfies both.
fn exclude_each_other(a: &Demand, b: &Demand) -> bool {
    if a.address != b.address || a.constraint == b.constraint {
        return false;
    }

    let mut clauses = [&a.constraint.clauses[..], &b.constraint.clauses].concat();
    // `is_contradictory` gives up on `~> 5`, because tools disagree about its meaning. For a provider, it
    // certainly means `~> 5.0`.
    if a.address != CORE {
        for clause in &mut clauses {
            if clause.operator == Operator::Pessimistic {
                clause.precision = clause.precision.max(2);
            }
        }
    }
    Constraint { clauses }.is_contradictory()
}

/// One side of a possible conflict: a constraint, and the place in the module that is responsible for it.
#[derive(Clone, Copy)]
struct Side<'a> {
    demand: &'a Demand,
    /// The constraint itself, or the call of the module that has it.
    position: Position,
    /// Whether the constraint is in the module itself, and not in a called one.
    is_direct: bool,
}

impl Checker<'_> {
    pub(super) fn check_versions(&mut self) {
        let module = self.module;
        // A module with `*.tofu` files is run with OpenTofu.
        let audience = if module.has_tofu_files() { Audience::OpenTofu } else { Audience::All };
        let mut called = called_modules(module, self.files);
        called.retain(|called| called.audience >= audience);

        let direct = direct_demands(module, self.files).filter_map(|demand| {
            let file =
                module.files.iter().position(|file| is_same_path(&file.path, &demand.path))?;
            Some(Side {
                demand,
                position: Position { file: FileId::new(file), span: demand.span },
                is_direct: true,
            })
        });
        let from_calls = called.iter().flat_map(|CalledModule { call, demands, .. }| {
            let position = Position { file: call.file, span: call.header };
            demands.0.iter().map(move |demand| Side { demand, position, is_direct: false })
        });
        let sides = direct.chain(from_calls).filter(|side| side.demand.audience >= audience);

        let compatible = self.check_conflicts(sides);
        self.check_locks(&compatible);
    }

    /// Reports the first conflict for each provider. Returns the distinct constraints of the providers
    /// without a conflict.
    fn check_conflicts<'d>(&mut self, sides: impl Iterator<Item = Side<'d>>) -> Vec<Side<'d>> {
        let mut earlier: Vec<Side<'d>> = Vec::new();
        let mut conflicting_providers = HashSet::default();

        for side in sides {
            if earlier.len() == MAX_DEMANDS
                || earlier.iter().any(|other| is_same_constraint(other.demand, side.demand))
            {
                continue;
            }

            let opposed =
                earlier.iter().find(|other| exclude_each_other(other.demand, side.demand));
            if let Some(other) = opposed {
                let is_first_conflict = conflicting_providers.insert(&side.demand.address);
                // If both sides come from the same call, the conflict is reported below that call.
                if is_first_conflict && other.position != side.position {
                    self.report_conflict(*other, side);
                }
            }
            earlier.push(side);
        }

        earlier.retain(|side| !conflicting_providers.contains(&side.demand.address));
        earlier
    }

    /// Reports a conflict at the module's own constraint if there is one, and otherwise at the later call.
    fn report_conflict(&mut self, earlier: Side<'_>, later: Side<'_>) {
        let (side, other) =
            if earlier.is_direct && !later.is_direct { (earlier, later) } else { (later, earlier) };
        let Position { file, span } = side.position;

        let address = &side.demand.address;
        let provider = if address == CORE { None } else { Some(address.as_str()) };
        let mut diagnostic = invalid_version::conflict(
            span,
            provider,
            &side.demand.constraint.to_string(),
            &other.demand.constraint.to_string(),
        );

        // The module's own constraint is already underlined.
        let related: &[Side<'_>] = if side.is_direct { &[other] } else { &[side, other] };
        for Side { demand, .. } in related {
            let label = format!("requires `{}`", demand.constraint);
            diagnostic = diagnostic.related_at(self.location_of(demand, file), &label);
        }

        // An override file that is not there yet can replace a constraint.
        self.report(
            file,
            diagnostic.at_most(Severity::error_if(
                self.module.lacks("required_providers") == Some(Severity::Error),
            )),
        );
    }

    /// Reports, for each provider in the lock file, the first constraint that excludes its locked version.
    fn check_locks(&mut self, sides: &[Side<'_>]) {
        let module = self.module;
        let locks = self.files.get::<Locks>(&module.directory);
        let mut seen = HashSet::default();

        for lock in locks.providers.iter().filter(|lock| seen.insert(&lock.address)) {
            // There can be an entry for each of the two public registries.
            let entries = || locks.providers.iter().filter(|entry| entry.address == lock.address);
            let excludes_all = |Side { demand, .. }: &&Side<'_>| {
                demand.address == lock.address
                    && !entries().any(|entry| demand.constraint.allows(&entry.version))
            };
            let Some(Side { demand, position, is_direct }) = sides.iter().find(excludes_all) else {
                continue;
            };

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
    fn location_of(&self, demand: &Demand, from: FileId) -> Location {
        let is_same_file = self.module.files[from].path == demand.path;
        let file = if is_same_file { None } else { Some(self.files.get(&demand.path)) };
        Location { file, span: demand.span }
    }
}
