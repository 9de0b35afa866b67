//! `own-owner-reference`: a reference that contains the name of its own dialect.
//!
//! In the dialect `acme`:
//!
//! ```hcl
//! as = acme.concept.zone
//! as = concept.zone # fixed
//! ```

use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::rootform::passes::{RootContext, RootPass};
use crate::languages::rootform::root::{Key, Root};
use crate::lint::declare_lint;
use crate::span::Span;

declare_lint! {
    name: "own-owner-reference",
    group: Pedantic,
    summary: "reference needlessly prefixed with its own dialect",
    languages: [Rootform],
    fix: Safe,
    passes: [RootPass(check)],
}

fn check(root: &Root, _context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    let Some(dialect) = root.names.owner.as_deref() else { return };

    for (file, index) in FileId::enumerate(&root.files) {
        for reference in index.references() {
            if let Some(diagnostic) = check_reference(reference, dialect) {
                out.push(UnitDiagnostic::new(file, diagnostic));
            }
        }
    }
}

/// Returns a diagnostic if a reference starts with the name of the `dialect` that contains it.
fn check_reference(reference: &Key, dialect: &str) -> Option<Diagnostic> {
    let owner = reference.owner.as_ref()?;
    if &*owner.name != dialect {
        return None;
    }

    // `legacy-syntax` reports the old order, `concept.acme.zone`.
    let kind_start = reference.kind_span.start;
    if kind_start < owner.span.end {
        return None;
    }

    let message = format!("unnecessary dialect name `{dialect}`");
    let diagnostic = Diagnostic::new(NAME, owner.span, message);
    let advice = format!("write `{}.{}`", reference.kind.word(), reference.name.name);

    // If more than a dot follows the name, the fix could remove a comment.
    if kind_start != owner.span.end + 1 {
        return Some(diagnostic.help(advice));
    }

    let prefix = Span { start: owner.span.start, end: kind_start };
    Some(diagnostic.fix(Fix::safe(advice, [Edit::delete(prefix)])))
}
