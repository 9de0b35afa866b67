//! Finds the arguments with which a query such as `contexts(…)` can find a link of the target of its policy.

use super::known_rules::KnownRule;
use super::last_before_cursor;
use crate::db::ParsedFile;
use crate::languages::interface::editor::{CursorArgument, EditorCursor};
use crate::languages::rootform::model::EmissionKind;
use crate::syntax::document::Node;
use foldhash::HashSet;

/// Returns the references for an `argument` that the rules of the target have links for.
pub(super) fn linked_references(
    cursor: &EditorCursor<'_>,
    argument: CursorArgument<'_>,
) -> Option<HashSet<String>> {
    // `contexts` finds the links of the kind `context`.
    let kind = EmissionKind::from_word(argument.function.strip_suffix('s')?)?;

    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let policy = last_before_cursor(cursor, file.document()?.top_level().blocks("policy", 1))?;
    let target = policy.items().blocks("target", 0).next()?;

    let rules = KnownRule::all(cursor);
    let targeted_rules = rules.iter().filter(|rule| is_selected(rule, target));

    // A contribution is declared by the rule at its other end.
    if kind == EmissionKind::Contribution {
        let ends: Vec<&KnownRule> = targeted_rules.collect();
        let contributes = |rule: &&KnownRule| ends.iter().any(|end| rule.contributes_to(end));
        return Some(
            rules.iter().filter(contributes).flat_map(KnownRule::selectors).cloned().collect(),
        );
    }

    let links = targeted_rules.flat_map(|rule| &rule.links).filter(|link| link.kind == kind);
    Some(if argument.index == 0 {
        links.filter_map(|link| link.symbol.clone()).collect()
    } else {
        let links = links.filter(|link| link.symbol.as_deref() == Some(argument.first));
        links.map(|link| link.to.clone()).collect()
    })
}

/// Checks whether a rule passes each filter in a `target` block.
fn is_selected(rule: &KnownRule, target: Node<'_>) -> bool {
    let passes = |filter: &str, name: Option<&str>| {
        let Some(attribute) = target.attribute(filter) else { return true };
        let is_in_name = |c: char| c.is_alphanumeric() || matches!(c, '.' | '-');
        attribute
            .text(attribute.value_span())
            .split(|c| !is_in_name(c))
            .any(|word| Some(word) == name)
    };

    passes("concept", rule.concept.as_deref())
        && passes("rules", Some(&rule.name))
        && passes("dialects", Some(&rule.dialect))
}
