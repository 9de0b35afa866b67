//! The size of a project, with which a summary compares the parts that were not checked.

use super::Project;
use crate::diagnostic::omission::Totals;
use crate::languages::FileType;
use crate::terraform::model::FileDefinitions;

impl Project {
    /// Returns the number of resources and of module calls in the checked Terraform files.
    pub(crate) fn totals(&self) -> Totals {
        let files = self.workspace.files();
        let mut totals = Totals::default();

        for file in self.files.iter() {
            if files.file_type(&file.key).language.name != FileType::TERRAFORM.language.name {
                continue;
            }
            for definition in &files.get::<FileDefinitions>(&file.key).definitions {
                totals.resources += usize::from(definition.resource().is_some());
                totals.calls += usize::from(definition.call().is_some());
            }
        }
        totals
    }
}
