//! Recognizes Nomad packs. Their jobs are Go templates, which are only HCL once `nomad-pack` has rendered them.

use crate::db::{AllEntries, Files, ParsedFile, parent};
use std::path::{Path, PathBuf};

/// Returns the job templates of a pack, if `path` is its `metadata.hcl`.
pub(crate) fn job_templates(path: &Path, files: Files<'_>) -> Vec<PathBuf> {
    if !path.ends_with("metadata.hcl") {
        return Vec::new();
    }

    let file = files.get::<ParsedFile>(path);
    let is_pack =
        file.document().is_some_and(|document| document.top_level().find("pack").is_some());
    let Some(directory) = files.directory(parent(path), "templates").filter(|_| is_pack) else {
        return Vec::new();
    };

    let AllEntries(entries) = &*files.get(&directory);
    let names = entries.keys().filter(|name| name.as_encoded_bytes().ends_with(b".nomad.tpl"));
    names.map(|name| directory.join(name)).filter(|path| !files.is_excluded(path)).collect()
}
