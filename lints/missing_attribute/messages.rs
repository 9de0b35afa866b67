//! Messages of `missing-attribute`, and examples of the attributes that Rootform requires.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::text::in_body;

pub(crate) const CODE: &str = "MISSING_ATTRIBUTE";

/// Reports a body at `span` without a required attribute. `example` shows how to write the
/// attribute.
pub(crate) fn missing(span: Span, name: &str, body: Option<&str>, example: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("missing required attribute `{name}` {}", in_body(body)))
        .with_subjects([name])
        .help(format!("add `{example}`"))
}

/// Reports `null` as the value of an attribute that a provider requires.
pub(crate) fn null(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("required attribute `{name}` must not be `null`"))
}

/// Returns the fix that adds an attribute with only one possible value, as in `example`.
pub(crate) fn addition(example: &str, edits: Vec<Edit>) -> Fix {
    Fix::unsafe_edits(format!("add `{example}`"), edits)
}

/// Returns the help for a missing attribute of a Rootform block.
pub(crate) fn rootform_help(block_type: &str, name: &str, is_json: bool) -> Option<String> {
    let (value, meaning) = example(block_type, name)?;

    let attribute = if !is_json {
        format!("{name} = {value}")
    } else if value.starts_with(['"', '[']) {
        // Strings and lists are valid JSON.
        format!("\"{name}\": {value}")
    } else {
        // Any other expression has to be written as `"${…}"` there.
        format!("\"{name}\": \"${{{value}}}\"")
    };
    Some(format!("add `{attribute}`, {meaning}"))
}

/// Returns an example of the value in native syntax, and its meaning.
fn example(block_type: &str, name: &str) -> Option<(&'static str, &'static str)> {
    Some(match (block_type, name) {
        ("dialect", "version") => ("\"0.1.0\"", "the version of the dialect"),
        ("policy_pack", "version") => ("\"0.1.0\"", "the version of the policy pack"),
        ("provider", "version") => ("\">= 5.0.0\"", "the supported versions of the provider"),
        ("match", "type") => ("\"aws_subnet\"", "the resource type to match"),
        ("match", "by") => ("target.id", "the attribute to compare `via` with"),
        ("match", "strategy") => ("\"exact\"", "or use `dot-ancestor` or `last-segment`"),
        ("identity", "attributes") => ("[\"id\"]", "the attributes that identify a resource"),
        ("endpoint", "attributes") => ("[\"address\"]", "the attributes with the address"),
        ("context" | "relation" | "contribution", "to") => {
            ("concept.name", "the kind of resource to link to")
        }
        ("context" | "relation" | "contribution", "via") => {
            ("source.name", "the attribute that identifies the target")
        }
        ("member", "via") => ("source.name", "the attribute that refers to the member"),
        ("policy", "assert") => {
            ("exists(contexts(rf.context.network))", "the condition that must be true")
        }
        ("policy", "message") => ("\"…\"", "the text to show if the policy fails"),
        _ => return None,
    })
}

/// Reports a `remote_state` block whose settings reach no `backend` block.
pub(crate) fn state_without_backend(span: Span, backend: &str) -> Diagnostic {
    let message = format!(
        "`remote_state` needs `generate`, since the module has no `backend \"{backend}\"` block"
    );
    Diagnostic::new(NAME, span, message)
        .help("add `generate = { path = \"backend.tf\", if_exists = \"overwrite_terragrunt\" }`")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::languages::rootform::grammar::STRUCTURE;
    use crate::schema::Item;

    #[test]
    fn json_writes_expressions_in_strings() {
        let by = rootform_help("match", "by", true).unwrap();
        assert!(by.starts_with("add `\"by\": \"${target.id}\"`, "), "{by}");
        let attributes = rootform_help("identity", "attributes", true).unwrap();
        assert!(attributes.starts_with("add `\"attributes\": [\"id\"]`, "), "{attributes}");
    }

    #[test]
    fn every_required_attribute_has_help() {
        let schema = &STRUCTURE.schema;
        let mut pending_bodies = vec![schema.body(STRUCTURE.file)];
        let mut count = 0;
        while let Some(body) = pending_bodies.pop() {
            for item in &body.items {
                let Item::Block(block) = item else { continue };
                let inner = schema.body(block.body);
                pending_bodies.push(inner);
                for item in &inner.items {
                    let Item::Attribute(attribute) = item else { continue };
                    // `missing-null-policy` reports `on_null` and `on_empty`.
                    if attribute.required && !attribute.name.starts_with("on_") {
                        let help = rootform_help(&block.block_type, &attribute.name, false);
                        assert!(help.is_some(), "{}: {}", block.block_type, attribute.name);
                        count += 1;
                    }
                }
            }
        }
        assert!(count > 10);
    }
}
