//! `${…}` in a static string of a Rootform source in JSON, where it is plain text.
//!
//! ```json
//! { "concept": { "queue": { "description": "A ${kind} queue." } } }
//! ```

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::languages::rootform::passes::Source;
use crate::messages::invalid_policy;
use crate::syntax::document::ValueRef;

pub(super) fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    if !source.document.is_json() {
        return;
    }

    for body in source.bodies() {
        for (attribute, _) in body.attributes() {
            let name = &*attribute.name.text;
            if STRUCTURE.traits_of(name).is_free_text
                && let ValueRef::Json(value) = attribute.value
                && let Some(string) = value.as_string()
                && let Some((_, rest)) = string.value(source.document.text()).split_once("${")
                && rest.contains('}')
            {
                let message = format!("`${{…}}` in `{name}` is not evaluated");
                let help = match name {
                    "message" => invalid_policy::CONSTANT_MESSAGE_HELP,
                    _ => "write the resulting text",
                };
                out.push(
                    Diagnostic::new(NAME, value.span, message)
                        .label("in JSON, this is plain text")
                        .help(help),
                );
            }
        }
    }
}
