//! `unportable-schema`: a part of a schema that hcl-schema rejects, or reads in another way.
//!
//! Source: `pkg/hclschema` in the repository `avestura/hcl-schema`, at commit `9b9102d`.

mod patterns;

use crate::analysis::DocumentPass;
use crate::diagnostic::Diagnostic;
use crate::languages::{Language, Semantics};
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::{Document, Items, Node};
use crate::syntax::lexer::lex;
use crate::syntax::parse::calls_any;
use crate::syntax::token::{Token, TokenKind};
use crate::types::{Type, infer_constant};

declare_lint! {
    name: "unportable-schema",
    group: Pedantic,
    summary: "schema that only `rf` accepts",
    languages: [WithSchema],
    passes: [DocumentPass(check)],
}

/// The types of the blocks in a schema, with their numbers of labels.
const BLOCKS: [(&str, usize); 8] = [
    ("attribute", 1),
    ("block_header", 1),
    ("body", 0),
    ("import", 1),
    ("label", 1),
    ("one_of", 0),
    ("validation", 0),
    ("variant", 1),
];

const SIBLING_LISTS: [&str; 4] =
    ["at_least_one_of", "conflicts_with", "exactly_one_of", "required_with"];

fn check(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    if language.semantics != Semantics::Schema {
        return;
    }

    let top_level = document.top_level();
    let start = top_level.iter().next().map_or(Span::at(0), Node::name_span);
    for name in ["__schema", "__id"].into_iter().filter(|name| top_level.find(name).is_none()) {
        out.push(
            Diagnostic::new(NAME, start, format!("hcl-schema requires `{name}`"))
                .help("add it at the start of the file"),
        );
    }

    let mut report = |span: Span, difference: &str| {
        out.push(Diagnostic::new(NAME, span, format!("hcl-schema {difference}")));
    };
    let mut pending = vec![(top_level, false)];
    while let Some((items, is_in_variant)) = pending.pop() {
        check_alternatives(items, is_in_variant, &mut report);
        for (block_type, label_count) in BLOCKS {
            for block in items.blocks(block_type, label_count) {
                for attribute in block.items().iter() {
                    if let Some(difference) = difference_in(block_type, block, attribute, items) {
                        report(attribute.extent(), difference);
                    }
                }
                pending.push((
                    block.items(),
                    block_type == "variant" || (is_in_variant && block_type == "body"),
                ));
            }
        }
    }
}

fn check_alternatives(body: Items<'_>, is_in_variant: bool, report: &mut impl FnMut(Span, &str)) {
    for (index, one_of) in body.blocks("one_of", 0).enumerate() {
        if is_in_variant {
            report(one_of.header(), "ignores a `one_of` in a variant");
        } else if index > 0 {
            report(one_of.header(), "joins the variants of all `one_of` blocks in a body");
        } else if one_of.items().blocks("variant", 1).count() == 1 {
            report(one_of.header(), "requires two variants");
        }
    }
}

/// Returns what hcl-schema does differently with an `attribute` of a `block`, which is among some `siblings`.
fn difference_in(
    block_type: &str,
    block: Node<'_>,
    attribute: Node<'_>,
    siblings: Items<'_>,
) -> Option<&'static str> {
    let value = || infer_constant(attribute).of;
    let written = attribute.text(attribute.value_span());

    let (applies, difference) = match (block_type, &*attribute.name()) {
        ("variant", "description") => (true, "has no `description` for a variant"),
        ("validation", "condition") if attribute.is_json() && !written.contains("${") => {
            (true, "reads a condition without `${…}` as text")
        }
        ("validation", "condition") => (has_call(attribute), "has no functions in conditions"),
        ("attribute", "type") => {
            (has_extra_punctuation(attribute), "rejects quotes and extra parentheses in a type")
        }
        ("block_header", "id") if block.items().find("body").is_none() => {
            (true, "gives an empty body to the `id` of a block without `body`")
        }
        ("block_header", "id") => (
            value().is_constant() && value().as_str().is_none(),
            "requires a name or a string as `id`",
        ),
        ("block_header", "ref") => (written.contains("${"), "rejects `${…}` in `ref`"),
        ("block_header", "label_names") => (
            reorders_labels(block, &value()),
            "matches `label` blocks by their order, and not by their names",
        ),
        ("attribute", name) if SIBLING_LISTS.contains(&name) => {
            let is_block = |name: &str| {
                siblings
                    .blocks("block_header", 1)
                    .any(|other| other.label().is_some_and(|label| label.text == name))
            };
            (
                value().parts().filter_map(Type::as_str).any(is_block),
                "only counts attributes here, and no blocks",
            )
        }
        (_, "deprecated") => (
            value().as_bool() == Some(false) || value().as_str() == Some(""),
            "takes `false` as deprecated, and `\"\"` as not deprecated",
        ),
        (_, "pattern") => (
            value().as_str().is_some_and(patterns::is_rejected_by_go),
            "cannot compile this pattern",
        ),
        ("import", "source") => (
            value()
                .as_str()
                .is_some_and(|url| url.starts_with("http://") || url.starts_with("file://")),
            "only imports paths and `https` URLs",
        ),
        _ => return None,
    };
    applies.then_some(difference)
}

fn has_call(attribute: Node<'_>) -> bool {
    let tree = attribute.value().and_then(|value| attribute.document().template_tree(value));
    tree.is_some_and(|tree| calls_any(tree.expression(), &|_| true))
}

/// Checks whether a `type` has quotes, or parentheses that are not those of a call.
fn has_extra_punctuation(attribute: Node<'_>) -> bool {
    let written = attribute.text(attribute.value_span());
    let code = if attribute.is_json() { written.trim_matches('"') } else { written };

    let is_grouping = |pair: &[Token]| {
        pair[0].kind != TokenKind::Identifier && pair[1].kind == TokenKind::OpenParen
    };
    code.starts_with('(')
        || code.contains("${")
        || lex(code)
            .windows(2)
            .any(|pair| is_grouping(pair) || pair[1].kind == TokenKind::OpenQuote)
}

/// Checks whether `names` are those of the `label` blocks in a block, in another order.
fn reorders_labels(block: Node<'_>, names: &Type) -> bool {
    let labels: Vec<_> =
        block.items().blocks("label", 1).filter_map(Node::label).map(|label| label.text).collect();
    let names: Vec<_> = names.parts().filter_map(Type::as_str).collect();
    !names.is_empty()
        && names != labels
        && names.iter().all(|name| labels.iter().any(|label| label == name))
}
