//! `redundant-default`: an attribute that is set to its default.
//!
//! ```hcl
//! match {
//!   kind = "resource" # the default
//!   type = "acme_subnet"
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::languages::rootform::bodies::SourceBody;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::languages::rootform::typing::{Report, static_json, static_native};
use crate::lint::declare_lint;
use crate::syntax::document::ValueRef;
use crate::syntax::edit::Comments;

declare_lint! {
    name: "redundant-default",
    group: Pedantic,
    summary: "attribute explicitly set to its default",
    languages: [Rootform],
    fix: Safe,
    no_fix: "the attribute has a comment, which would be lost",
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for body in source.bodies() {
        for (attribute, _) in body.attributes() {
            let name = &*attribute.name.text;
            let Some(default) = STRUCTURE.traits_of(name).default else { continue };

            // If the attribute is set twice, the other value may be different.
            if !is_set_once(name, body) {
                continue;
            }
            if constant_string(attribute.value, source).as_deref() != Some(default) {
                continue;
            }

            let message = format!("`{name} = \"{default}\"` is the default");
            let diagnostic = Diagnostic::new(NAME, attribute.span, message);
            out.push(match source.document.edit(attribute.span).remove(Comments::Refuse) {
                Some(edit) => diagnostic.fix(Fix::safe("remove the attribute", [edit])),
                None => diagnostic.help("remove the attribute and update the comments near it"),
            });
        }
    }
}

fn is_set_once(name: &str, body: &SourceBody<'_>) -> bool {
    body.attributes().filter(|(attribute, _)| attribute.name.text == name).count() == 1
}

/// Evaluates a value, if it is a constant string.
fn constant_string(value: ValueRef<'_>, source: &Source<'_, '_>) -> Option<String> {
    let text = source.document.text();

    // The errors in the value were reported when the file was decoded.
    let mut discarded = Report { text, diagnostics: &mut Vec::new() };
    let string = match value {
        ValueRef::Native(tokens) => static_native(text, tokens, format_args!(""), &mut discarded),
        ValueRef::Json(value) => static_json(text, value, format_args!(""), &mut discarded),
    };
    Some(string?.value.into_owned())
}
