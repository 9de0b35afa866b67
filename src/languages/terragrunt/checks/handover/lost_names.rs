//! Reports a name that a module still uses, although a unit replaces the file that defines it.
//!
//! ```text
//! modules/app/locals.tf   defines `local.zone`
//! modules/app/main.tf     uses `local.zone`
//! live/app/locals.tf      replaces the first file, and defines other names
//! ```

use super::unit_code::UnitCode;
use super::{HandoverMistakes, place_of_source};
use crate::diagnostic::Location;
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::model::{Module, Reference};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::messages::unknown_symbol;

/// Reports the references of the module to definitions in the files that the unit replaces or leaves out.
pub(super) fn check(unit: &TerragruntUnit, code: &UnitCode<'_>, mistakes: &mut HandoverMistakes) {
    let copy = code.copy;
    let module = copy.files.get::<Module>(copy.module);

    // Terragrunt stops if no code is left.
    if code.files.is_empty() {
        mistakes.omissions.push(UncheckedValues::UncertainFileInCopy);
    }

    // Fast path: most replaced files are the committed output of an earlier run, and are written again.
    if module.declarations.iter().all(|declaration| code.defines(&declaration.symbol)) {
        return;
    }

    for file in code.files.iter().filter(|file| !file.is_added()) {
        let user = &file.versions[0];
        for Reference { symbol, span, .. } in code.undefined_references(user) {
            // The check of the module reports a name that it never had.
            let Some(declaration) = module.symbol(&symbol.address) else { continue };

            let (config, source) = place_of_source(unit, copy.files);
            let lost_file = module.files[declaration.file].name();
            let diagnostic = unknown_symbol::lost_in_unit(source, &symbol.address, &lost_file)
                .related_at(
                    Location { file: Some(copy.files.get(&user.path)), span },
                    "needed here",
                );

            let is_certain = file.is_certainly_loaded(copy)
                && code.certainly_lacks(&symbol)
                && code.is_evaluated(user, span);
            mistakes.add(ConfigFailure::new(&config, diagnostic), is_certain);
        }
    }
}
