//! Finds the position of a mistake in a policy that is read from a file, such as a template.

use super::{ANY, FIELD, Place, Policy};
use crate::db::{Derived, Files, SMALL_FILE};
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::id::DeclarationId;
use crate::span::Span;
use crate::terraform::evaluation::ScenarioResults;
use crate::terraform::model::{Declaration, SymbolKind, callers, reachable};
use crate::terraform::pass::ModuleContext;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of declarations whose files are searched.
const MAX_DECLARATIONS: usize = 16;

/// A file whose whole text is hidden, so that a diagnostic only shows positions in it.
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
    /// Reports a mistake in the `text` of a policy. The message cannot quote a secret text, so if the text
    /// comes from a file, the diagnostic points to its position in that file.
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

    /// Returns the file and the span of a `text` of the policy at `place`. It is searched in the files that
    /// the declaration around that place reads, and then in those that the calls of the module read.
    fn origin(&self, place: Place, text: &str) -> Option<(Arc<RelatedFile>, Span)> {
        // The unknown parts of the text cannot be searched for.
        let longest_part = text.split([ANY, FIELD]).max_by_key(|part| part.len())?;
        let search = |path: &Path| {
            let HiddenFile(file) = &*self.files().get::<HiddenFile>(path);
            Some((Arc::clone(file), find_string(&file.text, longest_part)?))
        };

        let (readers, scenarios) = (self.readers(place), self.scenarios());
        let own = scenarios.read_files.iter();
        own.filter(|(reader, _)| readers.contains(reader))
            .find_map(|(_, path)| search(path))
            .or_else(|| {
                let files = self.files();
                let mut above =
                    reachable(&self.module.directory, |called| callers(called, files)).skip(1);
                above.find_map(|caller| {
                    ScenarioResults::of(&caller, files)
                        .read_files
                        .iter()
                        .find_map(|(_, path)| search(path))
                })
            })
    }

    /// Returns the ids of the declarations that may have read the policy at `place` from a file: the
    /// declaration around that place, and the local values that it uses, directly or not.
    fn readers(&self, place: Place) -> Vec<DeclarationId> {
        let is_around =
            |found: &&Declaration| found.file == place.file && found.span.covers(place.span);
        let Some(owner) = self.module.declarations.iter().find(is_around) else {
            return Vec::new();
        };

        // `ids` is also the queue of a breadth-first search.
        let mut ids = vec![owner.id];
        for position in 0..MAX_DECLARATIONS {
            let Some(&id) = ids.get(position) else { break };
            for used in self.interface().referenced_by(&self.module.declarations[id]) {
                if used.symbol.kind == SymbolKind::Local && !ids.contains(&used.id) {
                    ids.push(used.id);
                }
            }
        }
        ids
    }
}

/// Returns the span of `wanted` in `content`. An occurrence in quotes is preferred, since it is not a part
/// of a longer text.
fn find_string(content: &str, wanted: &str) -> Option<Span> {
    let start = match content.find(&format!("\"{wanted}\"")) {
        Some(quote) => quote + 1,
        None => match content.find(wanted) {
            Some(start) => start,
            None => return find_interpolated_string(content, wanted),
        },
    };
    Some(Span::new(start, start + wanted.len()))
}

/// Returns the longest start of a string in `content` that is followed by an interpolation, and with which
/// `wanted` starts. For `arn:aws:s3:::logs`, that is the text before the `$` in `"arn:aws:s3:::${name}"`.
fn find_interpolated_string(content: &str, wanted: &str) -> Option<Span> {
    let starts = content.match_indices('"').filter_map(|(quote, _)| {
        let rest = &content[quote + 1..];
        let length = rest.bytes().zip(wanted.bytes()).take_while(|(a, b)| a == b).count();
        let is_interpolated = length > 0 && rest.as_bytes()[length..].starts_with(b"${");
        is_interpolated.then(|| Span::new(quote + 1, quote + 1 + length))
    });
    starts.max_by_key(|span| span.len())
}
