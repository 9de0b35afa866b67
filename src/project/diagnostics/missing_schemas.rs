//! Finds the plain HCL files that were probably meant to have a schema. Without one, they pass almost unchecked.

use crate::db::{ParsedFile, Storage, parent};
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason};
use crate::lint::custom::lint_file_grammar;
use crate::project::Project;
use crate::project::file::ProjectFile;
use crate::schema::find::may_be_schema;
use crate::source::file_types::{FileType, Semantics, is_backend_file};
use crate::source::path::relative_path;
use crate::text::PathText;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns an omission for each plain file, if it's standard input or the run has a schema that nothing uses.
pub(super) fn find_missing_schemas(project: &Project) -> Vec<(PathBuf, Omission)> {
    let mut plain_files: Vec<&ProjectFile> =
        project.files.requested().filter(|file| lacks_schema(file)).collect();
    let omission_for = |file: &ProjectFile, reason| {
        (file.entry.path.clone(), Omission::new(OmissionKind::Schema, reason))
    };

    if project.workspace.storage == Storage::Excerpt {
        return plain_files
            .iter()
            .map(|file| omission_for(file, OmissionReason::PlainStdin))
            .collect();
    }

    // A list of changes rarely includes the files that use a schema.
    if plain_files.is_empty() || project.scope.is_list_of_changes() {
        return Vec::new();
    }

    let is_schema = |file: &&ProjectFile| {
        file.entry.file_type.semantics() == Semantics::Schema || has_content_of_schema(file)
    };
    let schemas: Vec<&ProjectFile> = project.files.requested().filter(is_schema).collect();
    let schema_paths: HashSet<&Path> = schemas.iter().map(|schema| &*schema.key).collect();
    plain_files.retain(|file| !schema_paths.contains(&*file.key));

    let unused = unused_schemas(schemas, project);
    let mut omissions = Vec::new();
    for file in plain_files {
        let Some(schema) = nearest_to(file, &unused) else { break };
        let link = relative_path(parent(&file.key), &schema.key).with_slashes();
        let schema = schema.entry.path.with_slashes();
        let reason = if file.entry.file_type.is_json {
            OmissionReason::UnlinkedSchemaOfJson { schema }
        } else {
            OmissionReason::UnlinkedSchema { schema, link }
        };
        omissions.push(omission_for(file, reason));
    }
    omissions
}

/// Checks whether a file is valid HCL that neither a language nor a schema describes.
fn lacks_schema(file: &ProjectFile) -> bool {
    let Some(check) = file.checked().map(|checked| &checked.file_check) else { return false };

    check.analyzer.is_none()
        && !check.report.has_schema
        && [FileType::HCL, FileType::HCL_JSON].contains(&check.report.file_type)
        && !file.state.is_broken()
        && !is_backend_file(&file.key)
        && lint_file_grammar(&file.key).is_none()
}

/// Checks whether a plain file, like `schema.hcl`, has a top-level `body` that declares attributes or blocks.
fn has_content_of_schema(file: &ProjectFile) -> bool {
    let Some(report) = file.checked().map(|checked| &checked.file_check.report) else {
        return false;
    };
    if !may_be_schema(report.file_type, &report.text) {
        return false;
    }

    ParsedFile::read_once(Arc::clone(&report.text), report.file_type, |parsed| {
        let bodies = parsed
            .document()
            .into_iter()
            .flat_map(|document| document.top_level().blocks("body", 0));
        bodies.filter(|body| body.labels().is_empty()).any(|body| {
            ["attribute", "block_header"]
                .iter()
                .any(|kind| body.items().blocks(kind, 1).any(|item| item.label().is_some()))
        })
    })
}

/// Returns those of the `schemas` that no other file in the run uses or imports.
fn unused_schemas<'p>(
    mut schemas: Vec<&'p ProjectFile>,
    project: &Project,
) -> Vec<&'p ProjectFile> {
    if schemas.is_empty() {
        return schemas;
    }

    let mut used = HashSet::default();
    for file in project.files.requested() {
        let Some(report) = file.checked().map(|checked| &checked.file_check.report) else {
            continue;
        };
        if report.has_schema || file.state.is_broken() {
            let subject = file.subject(&project.workspace.schemas);
            let paths =
                ParsedFile::read_once(Arc::clone(&report.text), report.file_type, |parsed| {
                    parsed.document().map(|document| subject.schema_files(document))
                });
            used.extend(paths.into_iter().flatten());
        }
    }

    let used: HashSet<PathBuf> = used.iter().map(|path| project.workspace.key(path)).collect();
    schemas.retain(|schema| !used.contains(&*schema.key));
    schemas
}

/// Returns the schema whose path has the longest prefix in common with that of `file`. It only serves as an example.
fn nearest_to<'p>(file: &ProjectFile, schemas: &[&'p ProjectFile]) -> Option<&'p ProjectFile> {
    let path = file.key.as_os_str().as_encoded_bytes();
    schemas.iter().copied().max_by_key(|schema| {
        let pairs = schema.key.as_os_str().as_encoded_bytes().iter().zip(path);
        pairs.take_while(|(left, right)| left == right).count()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project::Overrides;

    fn reasons_in_memory(files: &[(&str, &str)]) -> Vec<OmissionReason> {
        let texts = files.iter().map(|&(path, text)| (path.into(), text.to_owned()));
        let mut project = Project::in_memory(texts, Overrides::default()).unwrap();
        project.check();
        find_missing_schemas(&project).into_iter().map(|(_, omission)| omission.reason).collect()
    }

    #[test]
    fn files_in_memory_are_not_standard_input() {
        let plain = ("app.hcl", "port = 80\n");
        assert_eq!(reasons_in_memory(&[plain]), []);

        let schema = "app.schema.hcl";
        assert_eq!(
            reasons_in_memory(&[plain, (schema, "body {}\n")]),
            [OmissionReason::UnlinkedSchema { schema: schema.into(), link: schema.into() }]
        );
    }
}
