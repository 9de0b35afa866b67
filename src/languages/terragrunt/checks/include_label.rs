//! The fix for an `include` block without a label, which is deprecated.
//!
//! `include {` becomes `include "root" {`, and `include.locals` becomes `include.root.locals`.

use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::table_checker::TableItem;
use crate::languages::terragrunt::model::evaluation::takes_include_label;
use crate::span::Span;
use crate::syntax::document::{Document, Node, PlainText};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator};

/// The labels that the fix can give to an `include`. It takes the first label that is still free.
const LABELS: [&str; 4] = ["root", "parent", "base", "common"];

/// Checks whether an `item` is an `include` block without a label.
pub(super) fn is_missing(item: TableItem<'_>) -> bool {
    item.is_block && item.name() == "include" && item.labels().is_empty()
}

/// Returns the fix that adds a label to an `include` and to the references to it.
pub(super) fn fix(include: TableItem<'_>) -> Option<Fix> {
    let document = include.node.document();
    let labels: Vec<_> = document.top_level().blocks("include", 1).map(Node::label).collect();

    // With several blocks without a label, it is not known which block a reference means.
    let unlabeled_count = labels.iter().filter(|label| label.is_none()).count();
    if unlabeled_count > 1 {
        return None;
    }

    let is_free =
        |label: &&str| labels.iter().flatten().all(|other_label| other_label.text != *label);
    let label = LABELS.into_iter().find(is_free)?;

    let syntax = if labels.len() == 1 { IncludeSyntax::Bare } else { IncludeSyntax::EmptyIndex };
    let mut edits = vec![Edit::insert(include.key().span.end as usize, format!(" \"{label}\""))];
    edits.extend(reference_edits(document, label, syntax)?);
    Some(Fix::unsafe_edits(format!("add the label `{label}`"), edits))
}

/// Returns the edits that add `label` to the references to the unlabeled `include`, or `None` if a use of
/// the block cannot be rewritten.
fn reference_edits(
    document: Document<'_>,
    label: &str,
    syntax: IncludeSyntax,
) -> Option<Vec<Edit>> {
    // This search only skips the values that cannot use the block.
    let may_use_include =
        |source: &str| source.contains("include") || source.contains("get_parent");

    let mut edits = Vec::new();
    let mut is_unfixable = false;
    document.expressions(PlainText::None).visit_trees(may_use_include, |tree| {
        let mut uses = IncludeUses { syntax, label_spans: Vec::new(), is_unfixable: false };
        visit_parts(tree.expression(), &mut |part, _| uses.add(part));

        is_unfixable |= uses.is_unfixable;
        for span in uses.label_spans {
            edits.push(Edit::replace(tree.span_in_file(span), format!(".{label}")));
        }
    });

    if is_unfixable { None } else { Some(edits) }
}

/// How references select an `include` without a label.
#[derive(Clone, Copy, PartialEq, Eq)]
enum IncludeSyntax {
    /// `include.locals`, if the file has no other `include` block.
    Bare,
    /// `include[""].locals`
    EmptyIndex,
}

/// The uses of the `include` without a label in an expression.
struct IncludeUses {
    syntax: IncludeSyntax,
    /// The spans that `.label` replaces: each `[""]`, or the empty span after `include`.
    label_spans: Vec<Span>,
    /// Whether there is a use that these replacements would miss or break.
    is_unfixable: bool,
}

impl IncludeUses {
    fn add(&mut self, expression: &Expression) {
        match expression {
            Expression::Variable(_)
                if self.syntax == IncludeSyntax::Bare && is_include(expression) =>
            {
                self.label_spans.extend(expression.span().map(|range| Span::at(range.end)));
            }
            Expression::Traversal(traversal) => self.add_index(traversal),
            // `path_relative_to_include("")` selects the block by its empty label.
            Expression::FuncCall(call) if takes_include_label(call) => {
                self.is_unfixable |=
                    call.args.iter().any(|label| unwrapped(label).as_str() == Some(""));
            }
            // `[for include in list : include.name]` shadows the block.
            Expression::ForExpr(for_expr) => {
                let intro = &for_expr.intro;
                let mut variables = intro.key_var.iter().chain([&intro.value_var]);
                self.is_unfixable |= variables.any(|name| name.as_str() == "include");
            }
            _ => {}
        }
    }

    /// Adds a traversal if it starts with `include[key]`.
    fn add_index(&mut self, traversal: &Traversal) {
        if !is_include(unwrapped(&traversal.expr)) {
            return;
        }
        let Some(step) = traversal.operators.first() else { return };
        let TraversalOperator::Index(key) = step.value() else { return };

        match unwrapped(key).as_str() {
            Some("") => self.label_spans.extend(step.span().map(Span::from)),
            Some(_) => {}
            // A computed key may be the empty label.
            None => self.is_unfixable = true,
        }
    }
}

fn is_include(expression: &Expression) -> bool {
    expression.as_variable().is_some_and(|name| name.as_str() == "include")
}
