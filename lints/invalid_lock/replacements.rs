//! Compares the `replacements` of a lock with its `dialects`. A dialect that has the name of a built-in one must be in
//! both.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::analyzer::LockContext;
use crate::languages::rootform::built_in_dialects::{BuiltInDialect, as_of_release};

pub(super) fn check(context: &LockContext<'_>, out: &mut Vec<Diagnostic>) {
    let lock = context.lock;
    let is_built_in =
        |name: &str| BuiltInDialect::named(name).is_some() && !lock.excluded.contains_key(name);

    for selection in lock.dialects() {
        let name = &selection.name.text;
        if is_built_in(name) && !lock.replacements.contains_key(name) {
            let message = format!("`{name}` is not in `replacements`, although it is built in");
            let diagnostic = Diagnostic::new(NAME, selection.name.span, message).help(format!(
                "to replace the built-in dialect, add `\"{name}\"` to `replacements`; otherwise, rename yours"
            ));
            out.push(as_of_release(diagnostic));
        }
    }

    for (name, &span) in &lock.replacements {
        if is_built_in(name) && !lock.selected.contains(name) && !lock.is_partial {
            let message =
                format!("`{name}` is replaced, but no dialect with that name is selected");
            let help = "remove this item, or select the dialect with `rootform add dialects PATH --replace`";
            out.push(Diagnostic::new(NAME, span, message).help(help).likely_mistake());
        }
    }
}
