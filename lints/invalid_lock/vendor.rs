//! Compares a lock with its vendored copies. If `.rootform/dialects` or `.rootform/policy-packs` exists, Rootform reads
//! nothing else of that kind, and stops at a missing, extra, or changed entry.

use super::{NAME, family, other_version};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::analyzer::{LocalSource, LockContext, Selection, vendor_directory};
use crate::languages::rootform::root::RootKind;
use crate::languages::rootform::value::identifier_fault;
use crate::span::Span;
use crate::syntax::json::Value;
use crate::text::listed;
use foldhash::HashSet;

/// Checks both directories. `top` is the value of the whole lock.
pub(super) fn check(top: &Value, context: &LockContext<'_>, out: &mut Vec<Diagnostic>) {
    for (kind, field) in [(RootKind::Dialect, "dialects"), (RootKind::Pack, "policy_packs")] {
        let Some(mut vendored) = context.vendored_names(kind) else { continue };
        let mut fields = top.as_object().into_iter().flatten();
        let Some(list) = fields.find(|it| it.name.value(context.text) == field) else { continue };

        let selections: Vec<_> =
            context.lock.selections.iter().filter(|selection| selection.kind == kind).collect();
        let mut found: Vec<_> =
            selections.iter().filter_map(|it| check_copy(it, context)).collect();

        // An entry that can't be read has its own diagnostic, and may be meant for any copy.
        let is_read = list.value.as_array().is_some_and(|items| items.len() == selections.len())
            && selections.iter().all(|it| identifier_fault(&it.name.text).is_none());
        let selected: HashSet<_> = selections.iter().map(|it| &it.name.text).collect();
        vendored.retain(|name| !selected.contains(name));
        if is_read && !vendored.is_empty() {
            found.push(extra_copies(list.name.span, kind, &vendored));
        }

        let help = format!("run `rootform vendor {}s` in the directory of the lock", family(kind));
        out.extend(found.into_iter().map(|diagnostic| diagnostic.help(&help).likely_mistake()));
    }
}

/// Reports a selection that has no vendored copy, or one with another version.
fn check_copy(selection: &Selection, context: &LockContext<'_>) -> Option<Diagnostic> {
    let Selection { kind, name, .. } = selection;
    if identifier_fault(&name.text).is_some() {
        return None;
    }

    match context.vendored_copy(selection) {
        LocalSource::Found { version } => other_version(selection, "vendored ", version?),
        LocalSource::Missing => {
            let (noun, directory) = (kind.noun(), vendor_directory(*kind));
            let message = format!("the {noun} `{}` is missing from `{directory}`", name.text);
            let label = "Rootform only reads that directory if it exists";
            Some(Diagnostic::new(NAME, name.span, message).label(label))
        }
    }
}

fn extra_copies(span: Span, kind: RootKind, names: &[String]) -> Diagnostic {
    let message = format!(
        "`{}` has {}, which the lock does not select",
        vendor_directory(kind),
        listed(names, "and")
    );
    Diagnostic::new(NAME, span, message).with_subjects(names)
}
