//! Updates the code that names a setting, when a migration changes that setting.
//!
//! ```hcl
//! value          = aws_db_instance.main.name # a reference
//! ignore_changes = [name]                    # an entry in `lifecycle`
//! defaults       = { name = "shop" }         # a mock in a test
//! ```

use super::patch::EditsByFile;
use super::use_index::check_module_readable;
use super::{FixTarget, MigrationFixer};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::MigrationRefusal;
use crate::languages::lint_files::migrations::Migration;
use crate::migration::error::{MigrationError, MigrationResult};

impl<'a> MigrationFixer<'a> {
    /// Returns the edits of the references, mocks and entries of `ignore_changes` that name a setting. Refuses if
    /// something reads the setting, and would not get the same value any more.
    pub(super) fn edits_of_uses(
        &self,
        target: &FixTarget<'a>,
        migration: &Migration,
    ) -> MigrationResult<EditsByFile> {
        let Some(resource) = target.resource() else {
            check_module_readable(self.context.module)?;
            return Ok(EditsByFile::new());
        };

        let old_name = target.name();
        let new_name = migration.change.sibling(old_name);

        // A reference still gets the same value only if nothing but the name changes.
        let is_plain_rename = new_name.is_some() && migration.change.keeps_value();
        if !is_plain_rename {
            self.check_not_read(resource, &target.path)?;
        } else if new_name == Some(old_name) {
            return Ok(EditsByFile::new());
        }
        for derived in &migration.derived {
            self.check_attribute_not_read(resource, derived)?;
        }

        // Without a plain rename, these edits only show whether a mock sets the attribute.
        let mut edits =
            self.rename_in_mocks(resource, &target.path, new_name.unwrap_or_default())?;
        if !is_plain_rename && !edits.is_empty() {
            let refusal = MigrationRefusal::SetByMock { name: old_name.to_owned() };
            return Err(MigrationError::new(refusal));
        }

        let mut places = self.attribute_references(resource, &target.path)?;
        places.extend(self.ignore_changes_entries(resource, &target.path));
        for (file, span) in places {
            // Without a new name, a reference is refused above, so this place is in `ignore_changes`.
            let Some(new_name) = new_name else {
                let refusal = MigrationRefusal::InIgnoreChanges { name: old_name.to_owned() };
                return Err(MigrationError::at(file, span, refusal));
            };
            self.add_edits(&mut edits, file, [Edit::replace(span, new_name)])?;
        }
        Ok(edits)
    }
}
