//! Adds fixes to the diagnostics of a module, in the files that people edit by hand.

use super::{ModuleContext, ModuleFixer};
use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::refusal::{OrRefusal, Refusal};
use crate::id::FileId;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::ModuleFile;
use crate::languages::terraform::purpose::sign_of_publication;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::Document;

impl ModuleContext<'_> {
    /// Calls `fixer` with the diagnostics of `lint`, if there are any.
    pub(in crate::languages::terraform) fn add_fixes(
        &self,
        lint: &str,
        fixer: ModuleFixer,
        diagnostics: &mut [UnitDiagnostic],
    ) {
        let mut lint_diagnostics: Vec<_> =
            diagnostics.iter_mut().filter(|candidate| candidate.diagnostic.lint == lint).collect();
        if !lint_diagnostics.is_empty() {
            fixer(self, &mut lint_diagnostics);
        }
    }

    /// Gives each diagnostic a fix, or the reason why it has none. `fix_at` gets the place of a diagnostic, and returns
    /// the file to edit with the fix.
    pub(crate) fn fix_each(
        &self,
        diagnostics: &mut [&mut UnitDiagnostic],
        fix_at: &dyn Fn(FileId, Span) -> OrRefusal<(FileId, Fix)>,
    ) {
        // The result of `why_not_rewritable` for each file, once it is known.
        let mut refusals = vec![None; self.module.files.len()];

        for UnitDiagnostic { file, diagnostic } in diagnostics {
            if diagnostic.is_superseded() {
                continue;
            }

            let (edited_file, fix) = match fix_at(*file, diagnostic.span) {
                Ok(fix_in_file) => fix_in_file,
                Err(refusal) => {
                    diagnostic.refuse_fix(refusal);
                    continue;
                }
            };

            let refusal =
                refusals[edited_file].get_or_insert_with(|| self.why_not_rewritable(edited_file));
            if let Some(refusal) = refusal {
                diagnostic.refuse_fix(refusal.clone());
            } else {
                let other_file = (edited_file != *file).then(|| self.as_related_file(edited_file));
                diagnostic.set_fix(fix.in_file(other_file));
            }
        }
    }

    /// Refuses a fix that could break the callers in other repositories. Searches the repository.
    pub(crate) fn refuse_if_published(&self) -> OrRefusal<()> {
        match sign_of_publication(self.module, self.files()) {
            Some(sign) => Err(Refusal::Published(sign)),
            None => Ok(()),
        }
    }

    /// Refuses a fix that needs all uses of a name, if a `file` has a wrong reference that may be one of them.
    pub(crate) fn refuse_for_wrong_reference(&self, file: Option<FileId>) -> OrRefusal<()> {
        file.map_or(Ok(()), |file| Err(Refusal::WrongReference { path: self.shown_path(file) }))
    }

    /// Returns the path of a file for a reason.
    pub(crate) fn shown_path(&self, file: FileId) -> String {
        self.files().shown_name(&self.module.files[file].path)
    }

    /// Returns the reason why fixes must not edit a file, if there is one.
    pub(crate) fn why_not_rewritable(&self, id: FileId) -> Option<Refusal> {
        let files = self.files();
        let file = &self.module.files[id];

        if !file.is_own() || has_generated_name(file) {
            return Some(Refusal::NotWrittenByHand);
        }
        if !self.sources().valid_document(id).is_some_and(is_written_by_hand) {
            return Some(Refusal::NotWrittenByHand);
        }

        if !file.is_primary() && file.role != Role::Test {
            return Some(Refusal::OverrideFile);
        }

        // An edit would also change the other modules that link the file, or that Terragrunt copies it into.
        let is_linked = files.aliases(&file.path).len() > 1;
        if is_linked || orchestrator(files).is_template(&file.path, files) {
            return Some(Refusal::SharedFile);
        }
        None
    }
}

/// Checks for a name such as `providers.gen.tf` or `generated_backend.tf`. In `pdf-gen.tf`, `gen` means a generator.
fn has_generated_name(file: &ModuleFile) -> bool {
    file.stem.split('.').skip(1).any(|extension| extension == "gen")
        || file.stem.split(['.', '_', '-']).any(|word| word == "generated")
}

/// Checks whether a document is in native syntax, and its first comments do not mark it as generated.
pub(crate) fn is_written_by_hand(document: Document<'_>) -> bool {
    !document.is_json() && !document.is_marked_as_generated()
}
