//! The attributes in a schema that hcl-schema rejects, or reads in another way.

use super::patterns::is_rejected_by_go;
use crate::semantic::types::{Type, infer_constant};
use crate::syntax::document::{BodyItems, Node, ValueRef};
use crate::syntax::lexer::lex;
use crate::syntax::parse::calls_any;
use crate::syntax::token::{Token, TokenKind};

/// The attributes that list the names of other items in the same body.
const SIBLING_LISTS: [&str; 4] =
    ["at_least_one_of", "conflicts_with", "exactly_one_of", "required_with"];

/// The keys that hcl-schema's `god_schema.go` lacks.
const OWN_KEYS: [&str; 4] = ["converted_to", "deprecated_since", "moves_with", "replaced_by"];

/// Returns what hcl-schema does differently with an `attribute` of a `block`, as the end of a sentence. `siblings` are
/// the items of the body that contains the block.
pub(super) fn difference_in(
    attribute: Node<'_>,
    block: Node<'_>,
    block_type: &str,
    siblings: BodyItems<'_>,
) -> Option<&'static str> {
    let value = || infer_constant(attribute).value;

    let difference = match (block_type, &*attribute.name()) {
        ("variant", "description") => "has no `description` for a variant",
        ("attribute" | "block_header", name) if OWN_KEYS.contains(&name) => {
            "rejects this key, which is an extension of `rf`"
        }

        // "condition": "self > 2"
        ("validation", "condition") if attribute.is_json() && !has_interpolation(attribute) => {
            "reads a condition without `${…}` as text"
        }
        // condition = length(self) > 2
        ("validation", "condition") if has_call(attribute) => "has no functions in conditions",

        // type = object({ "cpu" = (number) })
        ("attribute", "type") if has_extra_punctuation(attribute) => {
            "rejects quotes and extra parentheses in a type"
        }
        // required_with = ["route"], next to `block_header "route"`
        ("attribute", name) if SIBLING_LISTS.contains(&name) && lists_block(&value(), siblings) => {
            "only counts attributes here, and no blocks"
        }

        ("block_header", "id") if block.items().find("body").is_none() => {
            "gives an empty body to the `id` of a block without `body`"
        }
        // id = 1
        ("block_header", "id") if is_non_string_constant(&value()) => {
            "requires a name or a string as `id`"
        }
        // ref = "${block_header.route}"
        ("block_header", "ref") if has_interpolation(attribute) => "rejects `${…}` in `ref`",
        ("block_header", "label_names") if reorders_labels(&value(), block) => {
            "matches `label` blocks by their order, and not by their names"
        }

        ("import", "source") if value().as_str().is_some_and(is_http_or_file_url) => {
            "only imports paths and `https` URLs"
        }

        (_, "deprecated") if is_false_or_empty(&value()) => {
            "takes `false` as deprecated, and `\"\"` as not deprecated"
        }
        (_, "pattern") if value().as_str().is_some_and(is_rejected_by_go) => {
            "cannot compile this pattern"
        }

        _ => return None,
    };
    Some(difference)
}

/// Checks whether the value of an attribute has a `${…}`.
fn has_interpolation(attribute: Node<'_>) -> bool {
    match attribute.value() {
        Some(ValueRef::Native(tokens)) => {
            tokens.iter().any(|token| token.kind == TokenKind::OpenInterpolation)
        }
        Some(ValueRef::Json(value)) => value
            .as_string()
            .is_some_and(|string| string.value(attribute.document().text()).contains("${")),
        None => false,
    }
}

fn has_call(attribute: Node<'_>) -> bool {
    let tree = attribute.value().and_then(|value| attribute.document().template_tree(value));
    tree.is_some_and(|tree| calls_any(tree.expression(), &|_function| true))
}

/// Checks whether a `type` has an interpolation, quotes inside of it, or parentheses that do not belong to a call.
fn has_extra_punctuation(attribute: Node<'_>) -> bool {
    if has_interpolation(attribute) {
        return true;
    }

    // In JSON, the type is the content of a string.
    let source = attribute.text(attribute.value_span());
    let tokens = lex(if attribute.is_json() { source.trim_matches('"') } else { source });
    if tokens.first().is_some_and(|token| token.kind == TokenKind::OpenParen) {
        return true;
    }

    tokens.array_windows().any(|&[previous, token]| is_extra_punctuation(token, previous))
}

fn is_extra_punctuation(token: Token, previous: Token) -> bool {
    match token.kind {
        TokenKind::OpenQuote => true,
        TokenKind::OpenParen => previous.kind != TokenKind::Identifier,
        _ => false,
    }
}

/// Checks whether a list of `names` contains the type of a block that one of the `siblings` declares.
fn lists_block(names: &Type, siblings: BodyItems<'_>) -> bool {
    names.parts().filter_map(Type::as_str).any(|name| {
        let mut block_types = siblings.blocks("block_header", 1).filter_map(Node::label);
        block_types.any(|block_type| block_type.text == name)
    })
}

/// Checks whether `label_names` lists the `label` blocks of `block` in another order.
fn reorders_labels(label_names: &Type, block: Node<'_>) -> bool {
    let labels: Vec<_> =
        block.items().blocks("label", 1).filter_map(Node::label).map(|label| label.text).collect();
    let names: Vec<_> = label_names.parts().filter_map(Type::as_str).collect();

    let has_label = |name: &&str| labels.iter().any(|label| label == name);
    !names.is_empty() && names != labels && names.iter().all(has_label)
}

fn is_non_string_constant(value: &Type) -> bool {
    value.is_constant() && value.as_str().is_none()
}

fn is_false_or_empty(value: &Type) -> bool {
    value.as_bool() == Some(false) || value.as_str() == Some("")
}

fn is_http_or_file_url(source: &str) -> bool {
    source.starts_with("http://") || source.starts_with("file://")
}
