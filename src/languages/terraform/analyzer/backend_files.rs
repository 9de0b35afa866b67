//! The analyzer of files such as `prod.s3.tfbackend`, which `terraform init -backend-config` reads.

use super::secrets::secrets_in_other_file;
use crate::db::{Files, ParsedFile, parent};
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::languages::interface::symbols::{Occurrence, Symbol, SymbolResolver};
use crate::languages::interface::{Analyzer, UnitEdge, UnitReport};
use crate::languages::table_checker::has_placeholder;
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::grammar::backend_settings::BackendSchema;
use crate::languages::terraform::grammar::find_non_constant;
use crate::languages::terraform::model::{Module, is_backend_setting};
use crate::languages::terraform::pass::deprecations::deprecating_release;
use crate::languages::terraform::tool::Toolchain;
use crate::semantic::types::{Type, infer_constant};
use crate::source::file_types::{FileType, is_backend_file};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Checks each `*.tfbackend` file on its own, against the backend in its name.
#[derive(Default)]
pub(crate) struct BackendFiles;

// The settings are constants, so there are no symbols.
impl SymbolResolver for BackendFiles {
    fn occurrences(&self, _: &Path, _: &Arc<ParsedFile>, _: Files<'_>) -> Vec<Occurrence> {
        Vec::new()
    }

    fn home(&self, _: &Path, _: &Symbol, _: Files<'_>) -> Option<PathBuf> {
        None
    }
}

impl Analyzer for BackendFiles {
    fn handles(&self, path: &Path, _: FileType, _: Files<'_>) -> bool {
        is_backend_file(path)
    }

    fn unit_of(&self, path: &Path, _: Files<'_>) -> Option<PathBuf> {
        Some(path.to_owned())
    }

    fn members(&self, unit: &Path, _: Files<'_>) -> Vec<PathBuf> {
        vec![unit.to_owned()]
    }

    fn edges(&self, _: &Path, _: Files<'_>) -> Vec<UnitEdge> {
        Vec::new()
    }

    fn secrets(&self, path: &Path, files: Files<'_>) -> Vec<Span> {
        secrets_in_other_file(path, files)
    }

    fn report(&self, unit: &Path, files: Files<'_>) -> Arc<UnitReport> {
        UnitReport::of::<Self>(unit, files)
    }

    fn check(&self, path: &Path, files: Files<'_>) -> UnitReport {
        let mut report = UnitReport::default();
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else { return report };
        let Some(schema) = backend_in_name(path, document) else {
            report.omissions.add(OmissionKind::Values, UncheckedValues::UnnamedBackend, None);
            return report;
        };

        let module =
            files.get::<Module>(nearest_module(path, files).as_deref().unwrap_or(parent(path)));
        let toolchain = Toolchain::of(&module, files);
        for item in document.top_level().iter().filter(|item| !item.is_block()) {
            // OpenTofu evaluates `var.stage` here, and a script may fill in `${STAGE}`. A lone word only lacks its quotes.
            if let Some(diagnostic) =
                item.value().and_then(|value| find_non_constant(document, &item.name(), value))
            {
                if item.text(item.value_span()).contains(['.', '(', '$']) {
                    report.omissions.add(
                        OmissionKind::Values,
                        UncheckedValues::ComputedBackendSetting,
                        None,
                    );
                } else {
                    report.add(path, diagnostic.likely_mistake());
                }
            }

            // Another program replaces a placeholder, whatever the type of its setting is.
            let value = infer_constant(item).value;
            let value =
                if value.as_str().is_some_and(has_placeholder) { Type::UNKNOWN } else { value };

            let diagnostic = schema.check_setting(&item.key(), &value, &[]).or_else(|| {
                schema.check_deprecation(&item.key(), &|deprecation| {
                    deprecating_release(deprecation, &toolchain).is_some()
                })
            });
            if let Some(diagnostic) = diagnostic {
                report.add(path, diagnostic);
            }
        }
        report
    }
}

/// Returns the backend that the name of a file shows, as `prod.s3.tfbackend` does.
fn backend_in_name<'p>(path: &'p Path, document: Document<'_>) -> Option<BackendSchema<'p>> {
    let name = path.file_stem()?.to_str()?.rsplit('.').next()?;
    let schema = BackendSchema::named(name)?;

    // These words also say where a file is used, as in `dev.local.tfbackend` with the settings of another backend.
    let is_foreign = |item: Node<'_>| {
        is_backend_setting(&item.name())
            && schema.check_setting(&item.key(), &Type::UNKNOWN, &[]).is_some()
    };
    if matches!(name, "local" | "remote") && document.top_level().iter().any(is_foreign) {
        return None;
    }
    Some(schema)
}
