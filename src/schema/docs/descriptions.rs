//! The rules for an attribute or a block as sentences in Markdown, for the reference and for editors.

use super::markup::{escape_angle_brackets, sentence};
use crate::diagnostic::HIDDEN;
use crate::quoting::{code_list, code_span};
use crate::schema::Block;
use crate::schema::body::with_replacement;
use crate::schema::bundle::literal;
use crate::schema::rules::{AttributeRules, LabelRule, Located};
use crate::schema::types::SchemaType;

/// Returns the description of an attribute and the rules for its value.
pub(crate) fn describe_attribute(rules: &AttributeRules) -> String {
    let replacement = rules.replacement.as_ref().map(|replacement| &*replacement.name);
    let deprecation =
        rules.deprecated.as_ref().map(|message| with_replacement(&message.value, replacement));
    let mut sentences = introduction(deprecation.as_deref(), rules.description.as_deref());

    if let Some(default) = &rules.default {
        let default = if rules.sensitive { HIDDEN } else { default };
        sentences.push(format!("Default: {}.", code_span(default)));
    }
    if let Some(permitted) = &rules.permitted
        && !rules.sensitive
    {
        sentences.push(format!("One of {}.", code_list(permitted.value.iter().map(literal))));
    }
    if let Some(pattern) = &rules.pattern {
        sentences.push(format!("Matches {}.", code_span(&pattern.value.source)));
    }
    sentences.extend(describe_bounds(rules));
    sentences.extend(rules.validations.iter().map(|validation| sentence(&validation.message)));

    if !rules.conflicts_with.is_empty() {
        sentences.push(format!("Not beside {}.", sibling_list(&rules.conflicts_with)));
    }
    if !rules.required_with.is_empty() {
        sentences.push(format!("Together with {}.", sibling_list(&rules.required_with)));
    }
    if rules.sensitive {
        sentences.push("Sensitive.".to_owned());
    }

    sentences.join(" ")
}

/// Returns the description of a block and the rules for its labels, as sentences.
pub(crate) fn block_sentences(block: &Block) -> Vec<String> {
    let Some(rules) = block.rules.as_deref() else { return Vec::new() };

    let deprecation = rules.deprecated.as_ref();
    let deprecation =
        deprecation.map(|message| with_replacement(&message.value, block.replacement()));
    let mut sentences = introduction(deprecation.as_deref(), rules.description.as_deref());
    sentences.extend(rules.labels.iter().filter_map(describe_label));
    if rules.unique_labels.is_some() {
        sentences.push("No two have the same labels.".to_owned());
    }
    sentences
}

/// Returns the sentences that the author of the schema has written about an item.
fn introduction(deprecation: Option<&str>, description: Option<&str>) -> Vec<String> {
    let mut sentences = Vec::new();
    match deprecation.map(str::trim) {
        None => {}
        Some("") => sentences.push("**Deprecated**.".to_owned()),
        Some(message) => sentences.push(format!("**Deprecated**: {}", sentence(message))),
    }
    if let Some(description) = description {
        sentences.push(sentence(description));
    }
    sentences
}

/// Describes `min` and `max`, as in "From 1 to 63 characters."
fn describe_bounds(rules: &AttributeRules) -> Option<String> {
    let min = rules.min.as_ref().and_then(|min| min.value.text());
    let max = rules.max.as_ref().and_then(|max| max.value.text());

    match (min, max) {
        (Some(min), Some(max)) => Some(format!("From {min} to {}.", with_unit(&max, &rules.of))),
        (Some(min), None) => Some(format!("At least {}.", with_unit(&min, &rules.of))),
        (None, Some(max)) => Some(format!("At most {}.", with_unit(&max, &rules.of))),
        (None, None) => None,
    }
}

/// Returns a limit with the unit that it has for values of a type, such as "63 characters".
fn with_unit(limit: &str, value_type: &SchemaType) -> String {
    let unit = match value_type {
        SchemaType::String => "character",
        SchemaType::List(_)
        | SchemaType::Set(_)
        | SchemaType::Map(_)
        | SchemaType::Tuple(_)
        | SchemaType::Object(_) => "element",
        SchemaType::Any | SchemaType::Number | SchemaType::Bool => return limit.to_owned(),
    };
    let plural = if limit == "1" { "" } else { "s" };
    format!("{limit} {unit}{plural}")
}

fn sibling_list(siblings: &[Located<String>]) -> String {
    code_list(siblings.iter().map(|sibling| &sibling.value))
}

/// Describes a label, unless it only has a name.
fn describe_label(label: &LabelRule) -> Option<String> {
    let mut clauses = Vec::new();
    if let Some(description) = &label.description {
        clauses.push(escape_angle_brackets(description.trim().trim_end_matches('.')));
    }
    if let Some(permitted) = &label.permitted {
        clauses.push(format!("one of {}", code_list(&permitted.value)));
    }
    if let Some(pattern) = &label.pattern {
        clauses.push(format!("matches {}", code_span(&pattern.value.source)));
    }

    if clauses.is_empty() {
        return None;
    }
    Some(format!("{}: {}.", code_span(&label.name), clauses.join("; ")))
}
