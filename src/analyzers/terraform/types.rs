//! Diagnostics and fixes that need the types of a module.

use crate::diagnostic::FileDiagnostic;
use crate::lints::legacy_lookup;
use crate::terraform::ModuleFiles;
use crate::terraform::typing::{Analysis, report};
use crate::unit::Files;

pub(super) fn check(module: &ModuleFiles, files: Files<'_>, out: &mut Vec<FileDiagnostic>) {
    let analysis = Analysis::of(module, files);
    report(&analysis, module, files, out);
    // These replace the diagnostics of the single file, whose fixes are not known to be safe.
    for maps in analysis.looked_up_maps().chunk_by(|a, b| a.0 == b.0) {
        let (file, mut found) = (maps[0].0, Vec::new());
        let document = module.files[file].parsed.valid_document();
        if let Some(document) =
            document.filter(|document| !document.is_json() && !module.is_partial)
        {
            let is_map = |span| maps.binary_search(&(file, span)).is_ok();
            legacy_lookup::check_with_maps(document, &is_map, &mut found);
        }
        found.retain(|diagnostic| diagnostic.fix.is_some());
        out.extend(found.into_iter().map(|diagnostic| FileDiagnostic { file, diagnostic }));
    }
}
