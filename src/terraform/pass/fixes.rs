//! Adding fixes to the diagnostics of a module, in the files that people edit by hand.

use super::{Fixer, ModuleContext};
use crate::diagnostic::edit::Fix;
use crate::diagnostic::full::UnitDiagnostic;
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::Role;
use crate::terraform::purpose::sign_of_publication;
use std::borrow::Cow;

/// The reason why a file that is not [written by hand](is_written_by_hand) gets no fix.
pub(crate) const NOT_BY_HAND: &str = "the file is generated, or is in JSON";

/// The reason why a file gets no fix that is only known to be right for one module.
pub(crate) const SHARED_FILE: &str = "other modules share the file";

/// The reason why a module gets no fix that needs to know all of its code.
pub(crate) const UNREAD_CODE: &str = "a part of the module cannot be read";

/// The result of a step towards a fix, or the reason why there is no fix. That follows "because".
pub(crate) type OrReason<T> = Result<T, Cow<'static, str>>;

pub(crate) fn refuse_if(is_obstacle: bool, reason: &'static str) -> OrReason<()> {
    if is_obstacle { Err(reason.into()) } else { Ok(()) }
}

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
        fix_at: &dyn Fn(FileId, Span) -> OrReason<(FileId, Fix)>,
    ) {
        let mut obstacles = vec![None; self.module.files.len()];
        for UnitDiagnostic { file, diagnostic } in found.iter_mut().map(|found| &mut **found) {
            match fix_at(*file, diagnostic.span) {
                Ok((edited, fix)) => {
                    match *obstacles[edited].get_or_insert_with(|| self.why_not_rewritable(edited))
                    {
                        Some(reason) => diagnostic.refuse_fix(reason),
                        None => diagnostic
                            .set_fix_in((edited != *file).then(|| self.related(edited)), fix),
                    }
                }
                Err(reason) => diagnostic.refuse_fix(&reason),
            }
        }
    }

    /// Refuses a fix that could break the callers in other repositories. Searches the repository.
    pub(crate) fn refuse_if_published(&self) -> OrReason<()> {
        let sign = sign_of_publication(self.module, self.files());
        sign.map_or(Ok(()), |sign| {
            Err(format!("the module may have callers elsewhere: {sign}").into())
        })
    }

    /// Returns the reason why fixes must not edit a file, if there is one.
    pub(crate) fn why_not_rewritable(&self, index: FileId) -> Option<&'static str> {
        let files = self.files();
        let file = &self.module.files[index];
        let mut words_of_name = file.stem.split(['.', '_', '-']);

        if !file.is_own()
            || words_of_name.any(|word| matches!(word, "gen" | "generated"))
            || !self.sources().valid_document(index).is_some_and(is_written_by_hand)
        {
            Some(NOT_BY_HAND)
        } else if !file.is_primary() && file.role != Role::Test {
            Some("the file overrides or replaces other files")
        } else if files.aliases(&file.path).len() > 1
            || orchestrator(files).is_template(&file.path, files)
        {
            Some(SHARED_FILE)
        } else {
            None
        }
    }
}

/// Checks whether a document is in native syntax, and its first comments do not mark it as generated.
pub(crate) fn is_written_by_hand(document: Document<'_>) -> bool {
    !document.is_json() && !document.is_marked_as_generated()
}
