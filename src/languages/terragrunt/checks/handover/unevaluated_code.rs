//! Finds the generated code that is listed as not checked, since it is never evaluated with the inputs of its unit.
//!
//! ```hcl
//! provider "aws" {
//!   region  = var.region              # works with any input of the right type
//!   profile = var.profiles[var.stage] # fails if the input lacks this key
//! }
//! ```

use crate::db::Files;
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::grammar::find_non_constant;
use crate::languages::terraform::model::{ModuleFile, Reference, SymbolKind, UNKNOWN_NAME};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::Expression;

/// Returns the reasons why a generated file without any diagnostic may still fail.
pub(super) fn reasons_to_list(file: &ModuleFile, files: Files<'_>) -> Vec<UncheckedValues> {
    let parsed = file.parsed(files);
    let Some(document) = parsed.document() else { return Vec::new() };

    let references = file.references(files);
    let may_fail_in_plan = file.definitions.iter().any(|definition| match definition.symbol.kind {
        // The check of the inputs covers it.
        SymbolKind::Variable => false,
        // A local value or a resource that it refers to can fail with the inputs, or make a cycle.
        SymbolKind::Provider => {
            references.references.iter().any(|Reference { symbol, span, .. }| {
                let is_plain_variable =
                    || symbol.kind == SymbolKind::Variable && is_only_passed_on(*span, document);
                definition.span.covers(*span) && !is_plain_variable()
            })
        }
        _ => true,
    });

    let mut reasons = Vec::new();
    if may_fail_in_plan || file.has_other_blocks || !file.check_block_labels.is_empty() {
        reasons.push(UncheckedValues::GeneratedCode);
    }
    if has_computed_backend_setting(document) {
        reasons.push(UncheckedValues::ComputedBackendSetting);
    }
    reasons
}

/// Checks whether the `reference` is the whole value of an argument, or an element of that value.
fn is_only_passed_on(reference: Span, document: Document<'_>) -> bool {
    let Some(tree) = document.attribute_at(reference).and_then(Node::tree) else { return false };

    let mut is_passed_on = true;
    visit_parts(tree.expression(), &mut |part, _| {
        is_passed_on &= match part {
            Expression::Array(_) | Expression::Object(_) => true,
            // `var.region`, without a further step.
            Expression::Traversal(traversal)
                if traversal.expr.is_variable() && traversal.operators.len() == 1 =>
            {
                true
            }
            _ => !tree.span_of(part).covers(reference),
        };
    });
    is_passed_on
}

/// Checks for a setting such as `bucket = var.bucket` in a `backend` block.
fn has_computed_backend_setting(document: Document<'_>) -> bool {
    let backends = document
        .top_level()
        .blocks("terraform", 0)
        .flat_map(|block| block.items().blocks("backend", 1));

    backends.flat_map(|backend| backend.items().iter()).any(|item| {
        item.value().is_some_and(|value| find_non_constant(document, &item.name(), value).is_some())
            && !item.has_name_in_code(UNKNOWN_NAME)
    })
}
