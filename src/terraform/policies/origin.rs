//! The position of a part of a policy in the file that it is read from.

use super::{ANY, FIELD, Place, Policy};
use crate::db::{Derived, Files, SMALL_FILE};
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::span::Span;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::ModuleContext;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of declarations whose files are searched.
const MAX_DECLARATIONS: usize = 16;

/// A file of which a diagnostic only shows positions.
struct HiddenFile(Arc<RelatedFile>);

impl Derived for HiddenFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let text = files.text_up_to(path, SMALL_FILE).unwrap_or_default();
        let file = RelatedFile::new(files.shown(path), &*text);
        file.hide(vec![Span::new(0, text.len())]);
        Self(Arc::new(file))
    }
}

impl ModuleContext<'_> {
    /// Reports a mistake in the `text` of a policy. If the message cannot quote that because it is read from
    /// a file, its position there is added.
    pub(crate) fn report_in_policy(
        &self,
        policy: &Policy,
        place: Place,
        text: &str,
        mut diagnostic: Diagnostic,
    ) {
        if place.is_secret
            && let Some((file, span)) = self.origin(place, text)
        {
            diagnostic = diagnostic.related_in(file, span, "written here");
        }
        self.report_in(policy.instance, place.file, diagnostic);
    }

    /// Searches the files that the declaration around a place reads for a text.
    fn origin(&self, place: Place, text: &str) -> Option<(Arc<RelatedFile>, Span)> {
        let longest_part = text.split([ANY, FIELD]).max_by_key(|part| part.len())?;
        let readers = self.readers(place);
        let read = self.typing().read_files.iter().filter(|(id, _)| readers.contains(id));

        read.map(|(_, path)| self.files().get::<HiddenFile>(path)).find_map(|file| {
            let content = &file.0.text;
            // In quotes, it is not the start of a longer text.
            let quoted = content.find(&format!("\"{longest_part}\"")).map(|quote| quote + 1);
            let start = quoted.or_else(|| content.find(longest_part))?;
            Some((Arc::clone(&file.0), Span::new(start, start + longest_part.len())))
        })
    }

    /// Returns the ids of the declaration around a place, and of the local values that it uses.
    fn readers(&self, place: Place) -> Vec<usize> {
        let is_around =
            |found: &&Declaration| found.file == place.file && found.span.covers(place.span);
        let mut ids =
            Vec::from_iter(self.module.declarations.iter().find(is_around).map(|own| own.id));

        let mut visited = 0;
        while let Some(&id) = ids.get(visited).filter(|_| visited < MAX_DECLARATIONS) {
            for used in self.interface().referenced_by(&self.module.declarations[id]) {
                if used.symbol.kind == SymbolKind::Local && !ids.contains(&used.id) {
                    ids.push(used.id);
                }
            }
            visited += 1;
        }
        ids
    }
}
