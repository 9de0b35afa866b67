//! Adding fixes to the diagnostics of a module, in the files that people edit by hand.

use super::{Fixer, ModuleContext};
use crate::diagnostic::edit::Fix;
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::refusal::{OrRefusal, Refusal};
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::Role;
use crate::terraform::purpose::sign_of_publication;

impl ModuleContext<'_> {
    /// Calls `fixer` with the diagnostics of `lint`, if there are any.
    pub(in crate::terraform) fn add_fixes(
        &self,
        lint: &str,
        fixer: Fixer,
        found: &mut [UnitDiagnostic],
    ) {
        let mut own: Vec<_> =
            found.iter_mut().filter(|found| found.diagnostic.lint == lint).collect();
        if !own.is_empty() {
            fixer(self, &mut own);
        }
    }

    /// Gives each diagnostic a fix or a reason. `fix_at` gets its place, and returns the file to edit with the fix.
    pub(crate) fn fix_each(
        &self,
        found: &mut [&mut UnitDiagnostic],
        fix_at: &dyn Fn(FileId, Span) -> OrRefusal<(FileId, Fix)>,
    ) {
        let mut obstacles = vec![None; self.module.files.len()];
        for UnitDiagnostic { file, diagnostic } in found.iter_mut().map(|found| &mut **found) {
            let (edited, fix) = match fix_at(*file, diagnostic.span) {
                Ok(fix_in_file) => fix_in_file,
                Err(refusal) => {
                    diagnostic.refuse_fix(refusal);
                    continue;
                }
            };

            if let Some(refusal) =
                obstacles[edited].get_or_insert_with(|| self.why_not_rewritable(edited))
            {
                diagnostic.refuse_fix(refusal.clone());
            } else if edited == *file {
                diagnostic.set_fix_in(None, fix);
            } else {
                diagnostic.set_fix_in(Some(self.related(edited)), fix);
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

    /// Returns the reason why fixes must not edit a file, if there is one.
    pub(crate) fn why_not_rewritable(&self, index: FileId) -> Option<Refusal> {
        let files = self.files();
        let file = &self.module.files[index];
        let mut words_of_name = file.stem.split(['.', '_', '-']);

        if !file.is_own()
            || words_of_name.any(|word| matches!(word, "gen" | "generated"))
            || !self.sources().valid_document(index).is_some_and(is_written_by_hand)
        {
            Some(Refusal::NotWrittenByHand)
        } else if !file.is_primary() && file.role != Role::Test {
            Some(Refusal::OverrideFile)
        } else if files.aliases(&file.path).len() > 1
            || orchestrator(files).is_template(&file.path, files)
        {
            Some(Refusal::SharedFile)
        } else {
            None
        }
    }
}

/// Checks whether a document is in native syntax, and its first comments do not mark it as generated.
pub(crate) fn is_written_by_hand(document: Document<'_>) -> bool {
    !document.is_json() && !document.is_marked_as_generated()
}
