//! `redundant-default`: an attribute that is set to its default.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::lint::declare_lint;
use crate::rootform::passes::{Source, SourcePass};
use crate::rootform::typing::{Report, static_json, static_native};
use crate::schema::removal::removal;
use crate::syntax::document::ValueRef;

declare_lint! {
    name: "redundant-default",
    group: Pedantic,
    summary: "attribute that is set to its default value",
    languages: [Rootform],
    fix: Safe,
    no_fix: "a comment belongs to it",
    passes: [SourcePass(check)],
}

/// Attributes with a default, and its value.
const DEFAULTS: [(&str, &str); 4] =
    [("kind", "resource"), ("scope", "provider"), ("external", "deny"), ("disclose", "none")];

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for body in source.bodies() {
        for (attribute, _) in body.attributes() {
            let name = &*attribute.name.text;
            let Some((_, default)) = DEFAULTS.iter().find(|(named, _)| *named == name) else {
                continue;
            };
            // If the attribute is set twice, the other value may be different.
            let alone = body.attributes().filter(|(other, _)| other.name.text == name).count() == 1;
            if !alone || value(source, attribute.value).as_deref() != Some(*default) {
                continue;
            }
            let message = format!("`{name} = \"{default}\"` is the default");
            let diagnostic = Diagnostic::new(NAME, attribute.span, message);
            out.push(match removal(source.document, attribute.span) {
                Some(edit) => diagnostic.fix(Fix::safe("remove the attribute", [edit])),
                None => diagnostic.help("remove the attribute and update the comments near it"),
            });
        }
    }
}

/// Returns the constant string of a value.
fn value(source: &Source<'_, '_>, value: ValueRef<'_>) -> Option<String> {
    let text = source.document.text();
    let mut report = Report { text, diagnostics: &mut Vec::new() };
    let found = match value {
        ValueRef::Native(tokens) => static_native(text, tokens, format_args!(""), &mut report),
        ValueRef::Json(value) => static_json(text, value, format_args!(""), &mut report),
    };
    Some(found?.value.into_owned())
}
