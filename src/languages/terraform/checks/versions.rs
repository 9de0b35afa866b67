//! Reports version constraints that exclude each other, or the version in the lock file.
//!
//! Terraform needs one version of itself and of each provider for a module and all that it calls. A
//! conflict is reported in the module that brings its two sides together.
//!
//! ```hcl
//! terraform {
//!   required_version = ">= 1.9"
//! }
//!
//! module "legacy" {
//!   source = "./legacy" # has `required_version = "< 1.0"`
//! }
//! ```
//!
//! A [`VersionDemand`] is one constraint with its provider and its place. Its [`FileAudience`] says which runs read it:
//! for example, only OpenTofu reads a constraint in a `*.tofu` file. Two demands only conflict if the same
//! runs read both.

use super::version_demands::{MAX_DEMANDS, child_modules, direct_demands, is_same_constraint};
use super::{BuiltInChecks, ModuleSpan};
use crate::diagnostic::{Location, Severity};
use crate::id::{FileId, Id};
use crate::languages::terraform::model::{FileAudience, Module, VersionDemand};
use crate::languages::terraform::providers::LockedProviders;
use crate::languages::terraform::purpose::is_root_without_terragrunt;
use crate::messages::invalid_version;
use crate::providers::CORE;
use crate::source::path::is_same_path;
use foldhash::HashSet;

/// A constraint with the place in the module that is responsible for it.
#[derive(Clone, Copy)]
struct DemandSite<'a> {
    demand: &'a VersionDemand,
    /// The constraint itself, or the call of the module that has it.
    position: ModuleSpan,
    /// Whether the constraint is in the module itself, and not in a child module.
    is_direct: bool,
}

impl<'a> DemandSite<'a> {
    /// Returns the site of a constraint in one of the files of `module`.
    fn direct(demand: &'a VersionDemand, module: &Module) -> Option<Self> {
        let index = module.files.iter().position(|file| is_same_path(&file.path, &demand.path))?;
        let position = ModuleSpan { file: FileId::new(index), span: demand.span };
        Some(Self { demand, position, is_direct: true })
    }
}

impl BuiltInChecks<'_> {
    /// Compares the constraints of the module and of all modules below it with each other and with the lock file.
    pub(super) fn check_versions(&mut self) {
        let module = self.module;
        // A module with `*.tofu` files is run with OpenTofu.
        let audience =
            if module.has_tofu_files() { FileAudience::OpenTofu } else { FileAudience::All };
        let mut children = child_modules(module, self.files);
        children.retain(|child| child.audience.includes(audience));

        let direct_sites = direct_demands(module, self.files)
            .filter_map(|demand| DemandSite::direct(demand, module));
        let call_sites = children.iter().flat_map(|child| {
            let position = ModuleSpan { file: child.call.file, span: child.call.header };
            child.demands().iter().map(move |demand| DemandSite {
                demand,
                position,
                is_direct: false,
            })
        });
        let sites =
            direct_sites.chain(call_sites).filter(|site| site.demand.audience.includes(audience));

        let compatible_sites = self.check_conflicts(sites);
        self.check_locks(&compatible_sites);
    }

    /// Reports the first conflict for each provider. Returns the distinct constraints of the providers
    /// without a conflict.
    fn check_conflicts<'d>(
        &mut self,
        sites: impl Iterator<Item = DemandSite<'d>>,
    ) -> Vec<DemandSite<'d>> {
        let mut distinct_sites: Vec<DemandSite<'d>> = Vec::new();
        let mut conflicting_providers = HashSet::default();

        for site in sites {
            if distinct_sites.len() == MAX_DEMANDS {
                break;
            }
            if distinct_sites.iter().any(|earlier| is_same_constraint(earlier.demand, site.demand))
            {
                continue;
            }

            let opposing_site =
                distinct_sites.iter().find(|earlier| earlier.demand.excludes(site.demand));
            let toolchain = &self.queries.analysis().toolchain;
            if let Some(&opposing_site) = opposing_site
                && !toolchain.ignores(site.demand)
                && !toolchain.ignores(opposing_site.demand)
            {
                let is_first_conflict = conflicting_providers.insert(&site.demand.address);
                // If both sides come from the same call, the child module or a module below it reports the conflict.
                if is_first_conflict && opposing_site.position != site.position {
                    self.report_conflict(opposing_site, site);
                }
            }
            distinct_sites.push(site);
        }

        distinct_sites.retain(|site| !conflicting_providers.contains(&site.demand.address));
        distinct_sites
    }

    /// Reports a conflict at the module's own constraint if it has one, and otherwise at the later call.
    fn report_conflict(&mut self, earlier: DemandSite<'_>, later: DemandSite<'_>) {
        let (site, opposing_site) =
            if earlier.is_direct && !later.is_direct { (earlier, later) } else { (later, earlier) };
        let ModuleSpan { file, span } = site.position;

        let address = &site.demand.address;
        let provider = if address == CORE { None } else { Some(address.as_str()) };
        let mut diagnostic = invalid_version::conflict(
            span,
            provider,
            &site.demand.constraint.to_string(),
            &opposing_site.demand.constraint.to_string(),
        );

        // The module's own constraint is already underlined.
        let related_sites: &[DemandSite<'_>] =
            if site.is_direct { &[opposing_site] } else { &[site, opposing_site] };
        for DemandSite { demand, .. } in related_sites {
            let label = format!("requires `{}`", demand.constraint);
            diagnostic = diagnostic.related_at(self.location_of(demand, file), &label);
        }

        // An override file that is not there yet can replace a constraint.
        let is_certain =
            self.module.severity_if_missing("required_providers") == Some(Severity::Error);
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

            let excluding_site = sites.iter().find(|site| {
                site.demand.address == lock.address && !locks.is_allowed_by(site.demand)
            });
            let Some(DemandSite { demand, position, is_direct }) = excluding_site else { continue };

            // Terraform only reads the lock file of a root module. This is tested late, because finding the
            // callers searches the repository.
            if !is_root_without_terragrunt(module, self.files) {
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
