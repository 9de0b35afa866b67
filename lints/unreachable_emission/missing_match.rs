//! The only link to a target that has no `match` block, which was probably lost when the link was copied.
//!
//! ```hcl
//! context "home" {
//!   to  = concept.barn # the other links to this concept have `match { by = target.id … }`
//!   via = source.barn_id
//! }
//! ```

use super::{NAME, is_via_read_only};
use crate::diagnostic::edit::Fix;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::rootform::passes::link_names::last_name;
use crate::languages::rootform::passes::{RootContext, locate};
use crate::languages::rootform::root::{Emitted, Link, LinkTarget, RuleIndex};
use crate::syntax::document::Document;
use crate::syntax::edit::{NewItems, Position, Spacing, block_around};

pub(super) fn check(target: &LinkTarget<'_>, context: &RootContext<'_>) -> Option<UnitDiagnostic> {
    let (others, unmatched): (Vec<&Emitted<'_>>, Vec<_>) =
        target.links.iter().partition(|emitted| emitted.link.by.is_some());
    let (&[&Emitted { file, rule, link, to }], [example, ..]) = (&unmatched[..], &others[..])
    else {
        return None;
    };

    // The other checks of this lint report these.
    if target.is_unreachable(link) || is_via_read_only(rule, link, context.providers) {
        return None;
    }
    // A `prefix` needs a `match`, which has its own error, and a provider's setting can't have one.
    if link.may_have_prefix || link.via.is_none() {
        return None;
    }

    let message =
        format!("this is the only link to {} `{}` without `match`", to.kind.word(), to.name.name);
    let other_link = locate(example.file, example.link.header, file, context.texts);
    let parsed = (context.parsed)(file);
    let document = parsed.document().filter(|_| holds_same_identifier(link, &others, target));
    let diagnostic = Diagnostic::new(NAME, link.header, message)
        .label("only resolves from a saved plan")
        .related_at(other_link, "this link has one")
        .help("add a `match` block, so that it also resolves from a state or a literal value")
        .fix_if_any(document.and_then(|document| copy_match(link, &others, document)))
        .caution();
    Some(UnitDiagnostic::new(file, diagnostic))
}

/// Checks whether the `via` of a `link` probably holds the same attribute of its `target` as those of the `others`: the
/// target has no other, or the names end in the same word.
fn holds_same_identifier(link: &Link, others: &[&Emitted<'_>], target: &LinkTarget<'_>) -> bool {
    fn last_word(link: &Link) -> Option<&str> {
        let word = last_name(&link.via.as_ref()?.name).rsplit('_').next()?;
        Some(word.trim_suffix('s'))
    }

    let has_one_identifier = |(_, rule): &(_, &RuleIndex)| {
        rule.identity.as_ref().is_some_and(|(_, paths)| matches!(paths.as_deref(), Some([_])))
    };
    target.rules.iter().all(has_one_identifier)
        || others.iter().any(|other| last_word(other.link) == last_word(link))
}

/// Returns the fix that gives a `link` the `match` block of the `others`, if they all have the same.
fn copy_match(link: &Link, others: &[&Emitted<'_>], document: Document<'_>) -> Option<Fix> {
    let paths_of = |emitted: &Emitted<'_>| -> Vec<String> {
        emitted.link.compared_paths().iter().map(|path| format!("target.{}", path.name)).collect()
    };
    let paths = paths_of(others[0]);
    let agrees = |other: &&Emitted<'_>| {
        other.link.is_exact && !other.link.may_have_prefix && paths_of(other) == paths
    };
    if !others.iter().all(agrees) {
        return None;
    }

    let block = if document.is_json() {
        let by = one_or_list(paths.iter().map(|path| format!("\"${{{path}}}\"")).collect())?;
        document.block_code("match", &format!("\"by\": {by}, \"strategy\": \"exact\""))
    } else {
        block_around("match", &format!("by       = {}\nstrategy = \"exact\"", one_or_list(paths)?))
    };
    let edits = document
        .edit(link.span)
        .insert(NewItems::new([block], Spacing::BlankLine), Position::Last)?;
    Some(Fix::unsafe_edits("add the `match` block that the other links have", edits))
}

fn one_or_list(mut items: Vec<String>) -> Option<String> {
    if items.len() > 1 { Some(format!("[{}]", items.join(", "))) } else { items.pop() }
}
