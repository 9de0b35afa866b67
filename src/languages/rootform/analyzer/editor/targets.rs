//! Finds the rules and concepts that fit the `via` of the link at the cursor.

use super::{dialect_files, label_of, last_before_cursor, without_dialect};
use crate::db::ParsedFile;
use crate::languages::interface::editor::EditorCursor;
use crate::languages::rootform::builtins::OWNER;
use crate::languages::rootform::passes::link_names::{TargetWords, last_name, subject_of};
use crate::languages::rootform::typing::SymbolKind;
use crate::syntax::document::Node;
use foldhash::HashSet;

/// Returns the references for `to` that fit the link's `via`, if it has one yet.
pub(super) fn fitting_references(cursor: &EditorCursor<'_>) -> Option<HashSet<String>> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let rule = last_before_cursor(cursor, file.document()?.top_level().blocks("rule", 1))?;
    let via = last_before_cursor(cursor, rule.items().iter())?.attribute("via")?;
    let subject = subject_of(last_name(via.word()))?;

    let mut fitting = HashSet::default();
    let mut add_if_fitting = |reference: String, type_name: Option<&str>| {
        if TargetWords::new(last_name(&reference), type_name).fit(subject) {
            fitting.insert(reference);
        }
    };

    for name in SymbolKind::Concept.built_in() {
        add_if_fitting(format!("{OWNER}.concept.{name}"), None);
    }
    for path in dialect_files(cursor) {
        let file = cursor.files.get::<ParsedFile>(&path);
        let Some(document) = file.document() else { continue };

        for name in document.top_level().blocks("concept", 1).filter_map(label_of) {
            add_if_fitting(format!("concept.{name}"), None);
        }
        for rule in document.top_level().blocks("rule", 1) {
            let type_name = matched_type(rule);
            let by_name = label_of(rule).map(|name| format!("rule.{name}"));
            let by_concept = rule.attribute("as").map(|it| without_dialect(it.word()).to_owned());
            for reference in by_name.into_iter().chain(by_concept) {
                add_if_fitting(reference, type_name.as_deref());
            }
        }
    }
    Some(fitting)
}

fn matched_type(rule: Node<'_>) -> Option<String> {
    let attribute = rule.items().blocks("match", 0).next()?.attribute("type")?;
    Some(attribute.literal()?.text.into_owned())
}
