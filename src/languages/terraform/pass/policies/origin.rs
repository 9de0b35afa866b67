//! Finds the position of a mistake in a policy that is read from a file, such as a template.
//!
//! ```hcl
//! policy = templatefile("policy.json", { token = var.secret })
//! ```
//!
//! If the policy is secret, a message cannot quote the wrong text. A position in `policy.json` lets users find it.

use super::{ANY, FIELD, IamPolicy, PolicyPlace};
use crate::db::{Derived, Files, SMALL_FILE};
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::id::DeclarationId;
use crate::languages::terraform::evaluation::ScenarioResults;
use crate::languages::terraform::model::{Declaration, SymbolKind, callers, reachable_directories};
use crate::languages::terraform::pass::ModuleContext;
use crate::span::Span;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of declarations whose references are followed in the search for the reader of a policy file.
const MAX_FOLLOWED_DECLARATIONS: usize = 16;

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
        policy: &IamPolicy,
        place: PolicyPlace,
        text: &str,
        mut diagnostic: Diagnostic,
    ) {
        if place.is_secret
            && let Some((file, span)) = self.find_in_policy_files(place, text)
        {
            diagnostic = diagnostic.related_in(file, span, "written here");
        }
        self.report_at_part(policy, place, diagnostic);
    }

    /// Reports a mistake in the part of a policy at `place`.
    pub(crate) fn report_at_part(
        &self,
        policy: &IamPolicy,
        place: PolicyPlace,
        mut diagnostic: Diagnostic,
    ) {
        diagnostic.nest_in_instance(&[place.instance_key()]);
        self.report_in_instance(policy.instance, place.file, diagnostic);
    }

    /// Returns the file and the span of a `text` of the policy at `place`. The text is searched for in the files that
    /// the declaration around `place` reads, and then in the files that the callers of the module read.
    fn find_in_policy_files(
        &self,
        place: PolicyPlace,
        text: &str,
    ) -> Option<(Arc<RelatedFile>, Span)> {
        // The unknown parts of the text cannot be searched for.
        let longest_part = text.split([ANY, FIELD]).max_by_key(|part| part.len())?;
        let files = self.files();

        let possible_readers = self.possible_readers(place);
        for (reader, path) in &self.scenarios().read_files {
            if possible_readers.contains(reader)
                && let Some(origin) = find_in_file(path, longest_part, files)
            {
                return Some(origin);
            }
        }

        // The first directory is the module itself, whose files have been searched above.
        let module_and_callers =
            reachable_directories(&self.module.directory, |child| callers(child, files));
        for caller in module_and_callers.skip(1) {
            for (_, path) in &ScenarioResults::of(&caller, files).read_files {
                if let Some(origin) = find_in_file(path, longest_part, files) {
                    return Some(origin);
                }
            }
        }
        None
    }

    /// Returns the ids of the declarations that may have read the policy at `place` from a file: the
    /// declaration around that place, and the local values that it uses, directly or not.
    fn possible_readers(&self, place: PolicyPlace) -> Vec<DeclarationId> {
        let contains_place = |declaration: &&Declaration| {
            declaration.file == place.file && declaration.span.covers(place.span)
        };
        let Some(owner) = self.module.declarations.iter().find(contains_place) else {
            return Vec::new();
        };

        // `ids` is also the queue of a breadth-first search.
        let mut ids = vec![owner.id];
        for position in 0..MAX_FOLLOWED_DECLARATIONS {
            let Some(&id) = ids.get(position) else { break };
            for target in self.interface().referenced_declarations(&self.module.declarations[id]) {
                if target.symbol.kind == SymbolKind::Local && !ids.contains(&target.id) {
                    ids.push(target.id);
                }
            }
        }
        ids
    }
}

/// Returns the file at `path` with its text hidden, and the span of `search_text` in it.
fn find_in_file(
    path: &Path,
    search_text: &str,
    files: Files<'_>,
) -> Option<(Arc<RelatedFile>, Span)> {
    let HiddenFile(file) = &*files.get::<HiddenFile>(path);
    let span = find_string(&file.text, search_text)?;
    Some((Arc::clone(file), span))
}

/// Returns the span of `search_text` in `content`. An occurrence in quotes is preferred, since it is not a part
/// of a longer text.
fn find_string(content: &str, search_text: &str) -> Option<Span> {
    let span_from = |start: usize| Span::new(start, start + search_text.len());

    if let Some(opening_quote) = content.find(&format!("\"{search_text}\"")) {
        return Some(span_from(opening_quote + 1));
    }
    if let Some(start) = content.find(search_text) {
        return Some(span_from(start));
    }
    find_interpolated_string(content, search_text)
}

/// Finds a string in `content` whose interpolation may give `search_text`, and returns the part before the
/// interpolation. The longest such part is chosen.
///
/// For `arn:aws:s3:::logs`, the result is the text before the `$` in `"arn:aws:s3:::${name}"`.
fn find_interpolated_string(content: &str, search_text: &str) -> Option<Span> {
    content
        .match_indices('"')
        .filter_map(|(quote, _)| prefix_before_interpolation(content, quote + 1, search_text))
        .max_by_key(|span| span.len())
}

/// Returns the span of the prefix that `search_text` shares with `content` from `start` on, if `${` follows that prefix.
fn prefix_before_interpolation(content: &str, start: usize, search_text: &str) -> Option<Span> {
    let rest = &content.as_bytes()[start..];
    let length = rest.iter().zip(search_text.as_bytes()).take_while(|(a, b)| a == b).count();
    if length == 0 || !rest[length..].starts_with(b"${") {
        return None;
    }
    Some(Span::new(start, start + length))
}
