//! Chooses the order of each body in every language other than Rootform.
//!
//! The first of these that covers a block applies:
//!
//! | Order | Requires |
//! | --- | --- |
//! | The team's list for its type | `canonical` and `[fmt.attribute-order]` |
//! | Terraform's style guide | `terraform-order` |
//! | The declarations in its schema | `canonical` and a schema |
//! | The usual order | `canonical` |
//!
//! A block keeps the author's order if the team's list is empty, or if it has no list and `tables` exempts it.

use super::tables::{OrderRules, OrderTable, OwnNames, unsorted_block_in};
use super::{BodyOrder, SortedSection, sections};
use crate::config::FmtStyle;
use crate::fmt::document::TokenDocument;
use crate::schema::{BodyId, Schema};

/// The order of one body, and what the bodies inside it depend on.
#[derive(Clone, Copy)]
pub(crate) struct GeneralOrder<'s> {
    style: &'s FmtStyle,
    kind: BodyKind<'s>,
    /// `None` if its items stay where they are. At the top level, that lets Terragrunt's `inputs` be last.
    rules: Option<OrderRules<'s>>,
    is_in_style_guide: bool,
}

#[derive(Clone, Copy)]
enum BodyKind<'s> {
    /// A body that contains resources and module calls.
    TerraformTopLevel,
    Declared(&'s Schema, BodyId),
    /// A resource or data source in which the blocks of this type aren't sorted.
    WithUnsorted(&'static str),
    /// A `dynamic` block whose `content` isn't sorted.
    UnsortedDynamic,
    Other,
}

impl<'s> GeneralOrder<'s> {
    pub(in crate::fmt) const fn of_terraform(style: &'s FmtStyle) -> Self {
        Self { kind: BodyKind::TerraformTopLevel, ..Self::of_other_file(style) }
    }

    pub(in crate::fmt) const fn of_other_file(style: &'s FmtStyle) -> Self {
        Self { style, kind: BodyKind::Other, rules: None, is_in_style_guide: false }
    }

    /// Returns the order of a file whose top level a schema declares in `body`.
    pub(in crate::fmt) fn of_schema(
        style: &'s FmtStyle,
        schema: &'s Schema,
        body: BodyId,
        sorts_top_level: bool,
    ) -> Self {
        Self {
            kind: BodyKind::Declared(schema, body),
            rules: sorts_top_level.then_some(OrderRules {
                table: &OrderTable::DECLARED,
                own_names: OwnNames::Declared(schema, body),
                moves_lifecycle: false,
            }),
            ..Self::of_other_file(style)
        }
    }

    /// Returns the rules of this body if they are the style guide's.
    pub(super) fn style_guide_rules(self) -> Option<OrderRules<'s>> {
        self.rules.filter(|_| self.is_in_style_guide)
    }

    pub(super) const fn is_terraform_top_level(self) -> bool {
        matches!(self.kind, BodyKind::TerraformTopLevel)
    }

    /// Checks whether the team's list for this body names a block that can't move.
    pub(super) fn lists_in_vain(self, block_type: &str) -> bool {
        self.rules.is_some_and(|rules| rules.lists_in_vain(block_type))
    }

    fn kind_inside(self, doc: &TokenDocument, block: usize) -> BodyKind<'s> {
        let first_label = || doc.labels(block).next();

        let kind = match (self.kind, doc.name(block)) {
            // An old name only borrows the rules of its replacement. Its attributes keep their order until the rename.
            (BodyKind::Declared(schema, body), block_type) => schema
                .declared_block(body, block_type)
                .filter(|declared| !declared.inherits_body())
                .map(|declared| BodyKind::Declared(schema, declared.body)),
            (BodyKind::TerraformTopLevel, "resource" | "data") => {
                first_label().and_then(unsorted_block_in).map(BodyKind::WithUnsorted)
            }
            (_, "dynamic") => first_label()
                .filter(|block_type| self.keeps_order_in(block_type))
                .map(|_| BodyKind::UnsortedDynamic),
            _ => None,
        };
        kind.unwrap_or(BodyKind::Other)
    }

    /// Checks whether the items stay where they are in this body's blocks of a type.
    fn keeps_order_in(self, block_type: &str) -> bool {
        match (self.style.attribute_list(block_type), self.kind) {
            (Some(list), _) => list.is_empty(),
            (None, BodyKind::WithUnsorted(unsorted)) => block_type == unsorted,
            (None, BodyKind::UnsortedDynamic) => block_type == "content",
            (None, _) => false,
        }
    }
}

impl BodyOrder for GeneralOrder<'_> {
    fn inside(self, doc: &TokenDocument, block: usize) -> Option<Self> {
        let Self { style, .. } = self;
        let block_type = doc.name(block);
        let is_in_terraform = self.is_terraform_top_level();

        // A `check` block can contain a data source.
        if is_in_terraform && block_type == "check" {
            return Some(self);
        }

        let kind = self.kind_inside(doc, block);
        if self.keeps_order_in(block_type) {
            return Some(Self { kind, ..Self::of_other_file(style) });
        }

        let order = |table, own_names| {
            let rules = OrderRules { table, own_names, moves_lifecycle: is_in_terraform };
            Self { style, kind, rules: Some(rules), is_in_style_guide: false }
        };
        let usual = if is_in_terraform {
            OrderTable::usual_in_terraform(block_type)
        } else {
            &OrderTable::USUAL
        };

        if let Some(list) = style.attribute_list(block_type) {
            return Some(order(usual, OwnNames::Listed(list)));
        }
        if is_in_terraform
            && style.terraform_order
            && let Some(table) = OrderTable::in_style_guide(block_type)
        {
            return Some(Self { is_in_style_guide: true, ..order(table, OwnNames::None) });
        }

        style.has_canonical_order().then(|| match kind {
            BodyKind::Declared(schema, body) => {
                order(&OrderTable::DECLARED, OwnNames::Declared(schema, body))
            }
            _ => order(usual, OwnNames::None),
        })
    }

    fn arrange(self, doc: &TokenDocument, block: Option<usize>) -> Option<Vec<SortedSection>> {
        sections::arrange(doc, block, self.rules?)
    }
}
