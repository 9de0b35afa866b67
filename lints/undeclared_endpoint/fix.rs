//! The fix that adds the missing blocks to a rule, with the attributes that its links compare.
//!
//! ```hcl
//! as = concept.queue # the blocks are added below this line
//!
//! endpoint {
//!   attributes = ["id"]
//! }
//! ```

use super::LinkedRule;
use crate::diagnostic::edit::{Edit, Fix};
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;
use crate::text::listed;

/// Returns the fix that adds a block of each type in `missing` after the `as` attribute of a rule. `text` is the text
/// of the file that contains the rule.
///
/// The fix is unsafe, since the links may not compare all attributes that identify the resource.
pub(super) fn add_blocks(linked: &LinkedRule<'_>, missing: &[&str], text: &str) -> Option<Fix> {
    // If no link has a `by`, nothing shows which attributes the blocks need.
    if linked.compared_attributes.is_empty() {
        return None;
    }
    let as_attribute = linked.rule.concept_span?;

    let attributes: Vec<&str> = linked.compared_attributes.iter().copied().collect();
    let list = list_of_strings(&attributes);
    let edit = if is_json_property(as_attribute, text) {
        insert_properties(missing, &list, as_attribute)
    } else {
        insert_blocks(missing, &list, as_attribute, text)?
    };

    let title = format!("add {} with {}", listed(missing, "and"), listed(&attributes, "and"));
    Some(Fix::risky(title, [edit]))
}

/// Returns a list such as `["id", "name"]`, which is valid in both syntaxes.
fn list_of_strings(names: &[&str]) -> String {
    let strings: Vec<String> = names.iter().map(|name| format!("\"{name}\"")).collect();
    format!("[{}]", strings.join(", "))
}

/// Checks whether an attribute is written in JSON, the only syntax in which its name has quotes. A source root does
/// not record the syntax of its files.
fn is_json_property(attribute: Span, text: &str) -> bool {
    let tokens = lex(&text[attribute.range()]);
    tokens.first().is_some_and(|token| token.kind == TokenKind::OpenQuote)
}

/// Inserts a property such as `"endpoint": { "attributes": ["id"] }` for each block type, right after `attribute`.
fn insert_properties(block_types: &[&str], list: &str, attribute: Span) -> Edit {
    let properties: Vec<String> = block_types
        .iter()
        .map(|block_type| format!(r#", "{block_type}": {{ "attributes": {list} }}"#))
        .collect();
    Edit::insert(attribute.end as usize, properties.concat())
}

/// Inserts a block of each type below the line of `attribute`, so that a comment on that line stays there.
fn insert_blocks(block_types: &[&str], list: &str, attribute: Span, text: &str) -> Option<Edit> {
    let attribute_end = attribute.end as usize;
    let next_line = attribute_end + text[attribute_end..].find('\n')? + 1;
    let rest_of_line = &text[attribute_end..next_line];

    // The next line is outside of the rule after `rule "a" { as = concept.a }`, and in a comment after an open `/*`.
    if !lex(rest_of_line).iter().all(|token| is_trivia(token.kind)) {
        return None;
    }

    let newline = line_break(rest_of_line);
    let mut blocks = String::new();
    for block_type in block_types {
        let header = format!("  {block_type} {{");
        let attributes = format!("    attributes = {list}");
        for line in ["", &header, &attributes, "  }"] {
            blocks.push_str(line);
            blocks.push_str(newline);
        }
    }
    Some(Edit::insert(next_line, blocks))
}
