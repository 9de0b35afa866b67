//! Reports a provider in a unit's lock file whose version the unit's module doesn't allow.
//!
//! Terragrunt copies the lock file into the module, where `init` rejects it. A lock file that is already next to the
//! module is left to Terraform's own check. With `-upgrade`, `init` ignores the locked versions.

use super::unit_code::UnitCode;
use super::{HandoverMistakes, place_of_source};
use crate::languages::terraform::deployment::unit_files::CopiedEntry;
use crate::languages::terraform::providers::LockedProviders;
use crate::languages::terraform::upgrade::is_being_upgraded;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::arguments::upgrades_on_init;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::messages::invalid_version;
use crate::source::file_types::LOCK_FILE;

pub(super) fn check(unit: &TerragruntUnit, code: &UnitCode<'_>, mistakes: &mut HandoverMistakes) {
    let files = code.copy.files;
    let locks = files.get::<LockedProviders>(unit.home());
    if locks.providers.is_empty() || unit.home() == code.copy.module {
        return;
    }

    let is_copy_certain = match code.copy.entry(LOCK_FILE.as_ref()) {
        CopiedEntry::FromUnit(_) => true,
        CopiedEntry::Generated | CopiedEntry::Unknown => false,
        CopiedEntry::FromSource(_) | CopiedEntry::LeftOut(_) | CopiedEntry::Absent => return,
    };

    for lock in locks.providers.iter().filter(|lock| !is_being_upgraded(&lock.address, files)) {
        let Some(demand) = code
            .run()
            .demands()
            .find(|demand| demand.address == lock.address && !locks.is_allowed_by(demand))
        else {
            continue;
        };

        let upgrades = upgrades_on_init(unit, files);
        if upgrades == Some(true) {
            return;
        }
        let is_certain = is_copy_certain && upgrades.is_some() && code.has_known_requirements();

        let (file, span) = place_of_source(unit, files);
        let (version, constraint) = (lock.version.to_string(), demand.constraint.to_string());
        let diagnostic = invalid_version::excluded_lock(span, &lock.address, &version, &constraint)
            .help("run `terragrunt init -upgrade` in the unit, or delete its lock file");
        mistakes.add(ConfigFailure::new(&file, diagnostic), is_certain);
    }
}
