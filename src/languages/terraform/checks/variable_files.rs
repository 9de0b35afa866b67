//! Checks the values in the variable files of a module, such as `terraform.tfvars`.

use super::BuiltInChecks;
use crate::diagnostic::Severity;
use crate::id::{FileId, Id};
use crate::languages::terraform::grammar::find_non_constant;
use crate::languages::terraform::model::SymbolKind;
use crate::source::file_types::Role;

impl BuiltInChecks<'_> {
    /// Reports values that are not constant, or that do not fit a module in another directory.
    pub(super) fn check_variable_files(&mut self) {
        for (file_id, file) in FileId::enumerate(&self.module.files) {
            if file.role != Role::Values || file.is_broken() {
                continue;
            }

            for diagnostic in self.queries.analysis().variable_file_mistakes(file) {
                self.report(file_id, diagnostic);
            }
            self.check_constant_values(file_id);
        }
    }

    /// Reports a value with a reference or a function call, such as `region = var.default_region`.
    fn check_constant_values(&mut self, file: FileId) {
        for attribute in self.sources.top_level(file) {
            let name = attribute.name();
            let Some(value) = attribute.value() else { continue };
            let Some(diagnostic) = find_non_constant(attribute.document(), &name, value) else {
                continue;
            };

            // Terraform does not read the value of an undeclared variable.
            let is_declared = self.module.find_by_names(SymbolKind::Variable, &[&name]).is_some();
            self.report(file, diagnostic.at_most(Severity::error_if(is_declared)));
        }
    }
}
