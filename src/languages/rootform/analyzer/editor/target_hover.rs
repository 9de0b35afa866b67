//! The hover text for the `target` of a policy: the rules that it selects, and which can't answer the assertion.

use super::last_before_cursor;
use crate::db::ParsedFile;
use crate::languages::interface::editor::EditorCursor;
use crate::languages::rootform::analyzer::link::PackDialects;
use crate::languages::rootform::analyzer::roots::{EnclosingRoot, SourceRoot};
use crate::languages::rootform::analyzer::scope::DialectScope;
use crate::languages::rootform::root::AnsweredQueries;
use crate::quoting::code_span;
use crate::span::Span;
use crate::text::counted;

/// Maximum number of rules that are listed.
const MAX_SHOWN: usize = 50;

/// Describes the `target` block at the cursor.
pub(super) fn hover(cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
    let EditorCursor { path, offset, files, .. } = cursor;
    let file = files.get::<ParsedFile>(path);
    let block = last_before_cursor(cursor, file.document()?.top_level().blocks("policy", 1))?;
    let target =
        block.items().blocks("target", 0).find(|target| target.extent().contains(*offset))?;

    let unit = EnclosingRoot::of_file(path, *files)?;
    let pack = files.get::<SourceRoot>(&unit);
    let (_, policy) = pack.root.all_policies().find(|(file, policy)| {
        pack.paths[*file] == *path
            && block.extent().covers(policy.header)
            && policy.has_valid_target
    })?;

    let dialects = PackDialects::of(&DialectScope::first_of(path, *files), &pack.root, *files);
    let linked = dialects.link(&|_| None);
    let answers = linked.answers(policy).into_iter();
    let mut rules: Vec<_> =
        answers.map(|(rule, answered)| (rule.name().to_string(), answered)).collect();

    // Among the copies of a dialect, the one that answers the most counts.
    rules.sort();
    rules.dedup_by(|(name, _), (earlier, _)| name == earlier);
    rules.sort_by_key(|(_, answered)| *answered);

    (!rules.is_empty()).then(|| (describe(&rules), target.extent()))
}

/// Returns a Markdown list of the `rules`.
fn describe(rules: &[(String, AnsweredQueries)]) -> String {
    let mut lines = vec![format!("Selects {}:\n", counted(rules.len(), "known rule"))];
    for (name, answered) in rules.iter().take(MAX_SHOWN) {
        let mark = match answered {
            AnsweredQueries::All => "",
            AnsweredQueries::Some => " (can't answer some queries)",
            AnsweredQueries::None => " (can't answer the assertion)",
        };
        lines.push(format!("- {}{mark}", code_span(name)));
    }
    if rules.len() > MAX_SHOWN {
        lines.push(format!("- {} more", rules.len() - MAX_SHOWN));
    }
    lines.join("\n")
}
