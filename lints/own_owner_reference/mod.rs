//! `own-owner-reference`: an unnecessary dialect name, as in `acme.concept.x` in the dialect
//! `acme`.

use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::rootform::passes::{RootContext, RootPass};
use crate::rootform::root::{Key, Root};
use crate::span::Span;

declare_lint! {
    name: "own-owner-reference",
    group: Pedantic,
    summary: "reference that contains the name of its own dialect",
    languages: [Rootform],
    fix: Safe,
    passes: [RootPass(check)],
}

fn check(root: &Root, _context: &RootContext<'_>, out: &mut Vec<FileDiagnostic>) {
    let Some(own) = root.names.owner.as_deref() else { return };
    for (file, summary) in root.files.iter().enumerate() {
        let named = summary.references().filter(|key| key.owner() == Some(own));
        out.extend(
            named
                .filter_map(|key| Some(FileDiagnostic { file, diagnostic: diagnostic(key, own)? })),
        );
    }
}

fn diagnostic(key: &Key, own: &str) -> Option<Diagnostic> {
    let owner = key.owner.as_ref()?.span;
    // References in the old order, with the kind first, are reported by `legacy-syntax`.
    let between = key.kind_span.start.checked_sub(owner.end)?;
    let short = format!("{}.{}", key.kind.word(), key.name.name);
    let message = format!("unnecessary dialect name `{own}`");
    let diagnostic = Diagnostic::new(NAME, owner, message);
    // If there is more than a dot, it may be a comment.
    Some(if between == 1 {
        let prefix = Span { start: owner.start, end: key.kind_span.start };
        diagnostic.fix(Fix::safe(format!("write `{short}`"), [Edit::delete(prefix)]))
    } else {
        diagnostic.help(format!("write `{short}`"))
    })
}
