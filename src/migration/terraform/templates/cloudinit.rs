//! Renames `template_cloudinit_config` to `cloudinit_config`, which renders the same bytes.

use super::refusal_at;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{MigrationRefusal, TemplateProblem};
use crate::id::FileId;
use crate::languages::terraform::constructs::nested_blocks::attributes_at;
use crate::languages::terraform::model::{Declaration, ModuleFile};
use crate::migration::error::{MigrationError, MigrationResult, OrUnusualForm};
use crate::migration::terraform::MigrationFixer;
use crate::migration::terraform::patch::{EditsByFile, MigrationPatch};
use crate::syntax::document::Node;

const NEW_TYPE: &str = "cloudinit_config";

impl MigrationFixer<'_> {
    pub(super) fn patch_cloudinit_config(
        &self,
        data_source: &Declaration,
        block: Node<'_>,
    ) -> MigrationResult<MigrationPatch> {
        for content_type in attributes_at(block.items().iter().collect(), "part.content_type") {
            if self.context.value_of(content_type).as_str().is_none_or(str::is_empty) {
                return Err(refusal_at(content_type, TemplateProblem::EmptyContentType));
            }
        }

        let mut edits = EditsByFile::new();
        if let Some((file, requirement)) = self.require_cloudinit()? {
            self.add_edits(&mut edits, file, requirement)?;
        }
        self.rename_type(data_source, block, NEW_TYPE, edits)
    }

    /// Returns the edits that require the new provider, if the module requires the old one and not yet the new.
    fn require_cloudinit(&self) -> MigrationResult<Option<(FileId, Vec<Edit>)>> {
        let requirements = &self.context.module.requirements;
        if requirements.address("cloudinit") != "hashicorp/cloudinit" {
            return Err(MigrationError::new(MigrationRefusal::MissingInProvider {
                name: NEW_TYPE.to_owned(),
            }));
        }
        if requirements.provider_addresses.contains_key("cloudinit") {
            return Ok(None);
        }

        let settings = self.context.sources().blocks("terraform", ModuleFile::is_primary);
        let items = settings.iter().flat_map(|block| block.items().iter()).collect();
        let Some(old) = attributes_at(items, "required_providers.template").pop() else {
            return Ok(None);
        };

        // Another module may have locked 2.3 already, which renders the same from 2.3.2 on. A module with the short form
        // may be for Terraform 0.12, which has no other.
        let entry = if old.literal().is_some() {
            r#"cloudinit = ">= 2.3.2, < 3.0.0""#
        } else {
            "cloudinit = {\n  source  = \"hashicorp/cloudinit\"\n  version = \">= 2.3.2, < 3.0.0\"\n}"
        };
        Ok(Some((old.file, old.edit().insert_before(entry).or_unusual_form(old)?)))
    }
}
