//! Diagnostics and fixes that need the types of a module.

use crate::db::Files;
use crate::diagnostic::FileDiagnostic;
use crate::lints::legacy_lookup;
use crate::messages::empty_collection_comparison;
use crate::omission::Omissions;
use crate::terraform::ModuleFiles;
use crate::terraform::typing::{Analysis, report};
use foldhash::HashMap;

pub(crate) fn check(
    module: &ModuleFiles,
    files: Files<'_>,
    out: &mut Vec<FileDiagnostic>,
    omissions: &mut Omissions,
) {
    let analysis = Analysis::of(module, files);
    omissions.extend(&analysis.omissions);
    keep_null_comparisons(&analysis, module, files, out);
    report(&analysis, module, files, out);
    // These replace the diagnostics of the single file, whose fixes are not known to be safe.
    for maps in analysis.looked_up_maps().chunk_by(|a, b| a.0 == b.0) {
        let (file, mut found) = (maps[0].0, Vec::new());
        let document = module.files[file].parsed.valid_document();
        if let Some(document) =
            document.filter(|document| !document.is_json() && !module.is_partial())
        {
            let is_map = |span| maps.binary_search(&(file, span)).is_ok();
            legacy_lookup::check_with_maps(document, &is_map, &mut found);
        }
        found.retain(|diagnostic| diagnostic.fix.is_some());
        out.extend(found.into_iter().map(|diagnostic| FileDiagnostic { file, diagnostic }));
    }
}

/// Removes the fix that calls `length` with a variable, which fails if that is `null`.
fn keep_null_comparisons(
    analysis: &Analysis,
    module: &ModuleFiles,
    files: Files<'_>,
    found: &mut [FileDiagnostic],
) {
    let mut nullable = HashMap::default();
    for found in
        found.iter_mut().filter(|found| found.diagnostic.lint == empty_collection_comparison::NAME)
    {
        let comparisons = &module.files[found.file].index.names.comparisons;
        let comparison =
            comparisons.iter().find(|comparison| comparison.literal == found.diagnostic.span);
        if let Some(name) =
            comparison.and_then(|comparison| comparison.variable.strip_prefix("var."))
            && *nullable.entry(name).or_insert_with(|| analysis.may_be_null(name, files))
        {
            empty_collection_comparison::may_be_null(&mut found.diagnostic);
        }
    }
}
