//! The names that completion offers in strings. In the examples, `|` is the cursor.

use super::{MatchTarget, dialect_files, dialect_providers, enclosing_member, match_target};
use crate::languages::interface::editor::{EditorCursor, LanguageEditor};
use crate::languages::interface::symbols::{Occurrence, occurrences};
use crate::languages::rootform::analyzer::Rootform;
use crate::languages::rootform::analyzer::dialects::DialectSet;
use crate::languages::rootform::analyzer::scope::DialectScope;
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use std::collections::BTreeSet;

/// Completes `type = "|"` in the `match` block of a rule or a member.
pub(super) fn type_names(cursor: &EditorCursor<'_>) -> Option<BTreeSet<String>> {
    let providers = dialect_providers(cursor)?;
    let MatchTarget { kind, .. } = match_target(cursor, enclosing_member(cursor))?;
    Some(
        providers
            .with_schema
            .iter()
            .flat_map(|provider| provider.names(kind))
            .map(str::to_owned)
            .collect(),
    )
}

/// Completes `attributes = ["|"]`, and the last name in `attributes = ["metadata[0].|"]`.
pub(super) fn attribute_names(cursor: &EditorCursor<'_>) -> Option<BTreeSet<String>> {
    let text = cursor.files.text(&cursor.path)?;
    let typed = text.get(..cursor.offset)?.rsplit(['"', ' ', '\n']).next()?;
    let (outer_path, _) = typed.rsplit_once('.').unwrap_or_default();

    let object = Rootform.type_of(cursor, &format!("source.{outer_path}"))?;
    Some(object.names().into_iter().map(str::to_owned).collect())
}

/// Completes `dialects = ["|"]` with the dialects that the project can use.
pub(super) fn dialect_names(cursor: &EditorCursor<'_>) -> BTreeSet<String> {
    let deselected =
        DialectScope::first_of(&cursor.path, cursor.files).lock().deselected_dialects();
    let built_in = BUILT_IN_DIALECTS
        .iter()
        .map(|dialect| dialect.name)
        .filter(|name| !deselected.contains(*name));

    let available = DialectSet::available(&cursor.path, cursor.files);
    let mut names: BTreeSet<String> = built_in.map(str::to_owned).collect();
    names.extend(available.named_roots().map(|(name, _)| name.to_owned()));
    names
}

/// Completes `context "|"` and `relation "|"` in a rule, with the names of that `kind` that the dialect defines.
pub(super) fn link_labels(cursor: &EditorCursor<'_>, kind: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for path in dialect_files(cursor) {
        for Occurrence { symbol, name, role } in occurrences(&path, cursor.files) {
            let is_being_written = path == cursor.path && name.reaches(cursor.offset);
            if symbol.kind == kind && role.definition().is_some() && !is_being_written {
                names.insert(symbol.name);
            }
        }
    }
    names
}
