//! Reports code that a unit adds to its module, and that Terraform cannot load together with that module.
//!
//! ```hcl
//! generate "provider" {
//!   path      = "provider.tf"
//!   if_exists = "overwrite"
//!   contents  = "provider \"aws\" {}" # fails if `main.tf` has this block too
//! }
//! ```

use super::generated_files::{UNIQUE_BLOCKS, is_certainly_loaded};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, Location};
use crate::messages::{duplicate_definition, invalid_template};
use crate::span::{Name, Span};
use crate::terraform::backend_settings::BackendSchema;
use crate::terraform::deployment::{FileGenerator, GeneratedSource, UNKNOWN_NAME};
use crate::terraform::model::{Module, ModuleFile};
use crate::terraform::unit_files::UnitFiles;
use crate::terragrunt::TerragruntUnit;
use crate::terragrunt::evaluation::ConfigFailure;
use crate::types::Type;

/// Returns the first mistake in the code of a generator, if it has only one possible text.
pub(super) fn check_generated(
    generator: &FileGenerator,
    copy: UnitFiles<'_>,
) -> Option<Diagnostic> {
    let mut sources = copy.unit.generated.iter().filter(|source| generator.writes(source));
    let source = sources.next().filter(|_| sources.next().is_none())?;

    let file = ModuleFile::generated(source, copy.files);
    if file.is_broken() {
        // An unknown part can be what the syntax lacks.
        return (!source.text.contains(UNKNOWN_NAME))
            .then(|| invalid_template::generated_syntax(generator.header));
    }
    find_duplicate(&file, generator.header, copy)
        .or_else(|| find_unknown_setting(source, &file, copy.files))
}

/// Returns the first file of a unit that repeats a part of its module. It is reported at the `source`.
pub(super) fn check_copied(unit: &TerragruntUnit, copy: UnitFiles<'_>) -> Option<ConfigFailure> {
    let (config, span) = unit.source_location.as_ref()?;
    let module = copy.files.get::<Module>(copy.module);

    copy.copied_files().iter().filter(|file| is_certainly_loaded(file, copy)).find_map(|file| {
        let repeated_block = UNIQUE_BLOCKS
            .into_iter()
            .filter(|(_, find)| find(file).is_some())
            .find_map(|(block_type, find)| {
                let other = module
                    .files
                    .iter()
                    .find(|other| find(other).is_some() && is_certainly_loaded(other, copy))?;
                let first =
                    Location { file: Some(copy.files.get(&other.path)), span: find(other)? };
                Some(duplicate_definition::added_by_unit(*span, block_type, first))
            });

        let diagnostic = repeated_block.or_else(|| find_duplicate(file, *span, copy))?;
        let label = format!(
            "`{}` of the unit is copied into this module",
            file.path.file_name()?.display()
        );
        Some(ConfigFailure::new(config, diagnostic.label(label)))
    })
}

/// Returns a diagnostic at `span` if an `added` file defines a name that the module already has.
fn find_duplicate(added: &ModuleFile, span: Span, copy: UnitFiles<'_>) -> Option<Diagnostic> {
    let module = copy.files.get::<Module>(copy.module);

    added.definitions.iter().find_map(|definition| {
        let first = module.symbol(&definition.symbol.address)?;
        let file =
            Some(&module.files[first.file]).filter(|file| is_certainly_loaded(file, copy))?;
        let place = Location { file: Some(copy.files.get(&file.path)), span: first.name };
        Some(duplicate_definition::added_by_unit(span, &definition.symbol.address, place))
    })
}

/// Returns the diagnostic for a generated `backend` block with a setting that its backend lacks.
fn find_unknown_setting(
    source: &GeneratedSource,
    file: &ModuleFile,
    files: Files<'_>,
) -> Option<Diagnostic> {
    file.backend?;
    let parsed = file.parsed(files);
    let block = parsed
        .valid_document()?
        .top_level()
        .blocks("terraform", 0)
        .find_map(|block| block.items().find("backend"))?;
    let backend = block.label()?;
    let schema = BackendSchema::named(&backend.text)?;

    let keys = block.items().iter().map(|item| Name { span: source.header, ..item.key() });
    let mut diagnostic = keys
        .filter(|key| !key.text.contains(UNKNOWN_NAME))
        .find_map(|key| schema.check_setting(&key, &Type::UNKNOWN, &[]))?;
    diagnostic.fix_in_words();
    Some(diagnostic)
}
