//! `unportable-schema`: a part of a schema that hcl-schema rejects, or reads in another way.
//!
//! ```hcl
//! attribute "name" {
//!   type = (string) # extra parentheses
//!
//!   validation {
//!     condition = length(self) > 2 # a function
//!   }
//! }
//! ```
//!
//! Source: `pkg/hclschema` in the repository `avestura/hcl-schema`, at commit `9b9102d`.
//!
//! The pass checks one document. Mixed drafts are reported by:
//!
//! - `src/schema/load/imports.rs`

mod attributes;
pub(crate) mod messages;
mod patterns;

use crate::diagnostic::Diagnostic;
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::source::file_types::Semantics;
use crate::span::Span;
use crate::syntax::document::{BodyItems, Node};
use attributes::difference_in;

declare_lint! {
    name: "unportable-schema",
    group: Pedantic,
    summary: "schema that only works with `rf`",
    languages: [WithSchema],
    reported_for: File,
    passes: [FilePass(check)],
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

fn check(context: &FileContext<'_>) {
    if context.file_type().semantics() != Semantics::Schema {
        return;
    }

    let top_level = context.document().top_level();
    check_required_attributes(top_level, context);

    let mut pending = vec![PendingBody { items: top_level, is_in_variant: false }];
    while let Some(body) = pending.pop() {
        check_one_of_blocks(&body, context);

        for (block_type, label_count) in BLOCKS {
            let is_in_variant =
                block_type == "variant" || (body.is_in_variant && block_type == "body");

            for block in body.items.blocks(block_type, label_count) {
                for attribute in block.items().iter() {
                    if let Some(difference) =
                        difference_in(attribute, block, block_type, body.items)
                    {
                        context.report(unportable(attribute.extent(), difference));
                    }
                }
                pending.push(PendingBody { items: block.items(), is_in_variant });
            }
        }
    }
}

/// A body whose blocks have not been checked yet.
struct PendingBody<'t> {
    items: BodyItems<'t>,
    /// Whether the items are those of a `variant` block, or of its `body` block.
    is_in_variant: bool,
}

/// Reports a missing `__schema` or `__id` at the first item of the file.
fn check_required_attributes(top_level: BodyItems<'_>, context: &FileContext<'_>) {
    let start = top_level.iter().next().map_or(Span::at(0), Node::name_span);

    for name in ["__schema", "__id"] {
        if top_level.find(name).is_none() {
            let diagnostic = unportable(start, &format!("requires `{name}`")).with_subjects([name]);
            context.report(diagnostic.help("add it at the start of the file"));
        }
    }
}

fn check_one_of_blocks(body: &PendingBody<'_>, context: &FileContext<'_>) {
    for (position, one_of) in body.items.blocks("one_of", 0).enumerate() {
        let difference = if body.is_in_variant {
            "ignores a `one_of` in a variant"
        } else if position > 0 {
            "joins the variants of all `one_of` blocks in a body"
        } else if one_of.items().blocks("variant", 1).count() == 1 {
            "requires two variants"
        } else {
            continue;
        };
        context.report(unportable(one_of.header(), difference));
    }
}

/// Creates a diagnostic. `difference` completes a sentence about hcl-schema.
fn unportable(span: Span, difference: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("hcl-schema {difference}"))
}
