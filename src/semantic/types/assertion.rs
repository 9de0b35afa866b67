//! Branches that fail on purpose, so that the tool shows a message.
//!
//! ```hcl
//! zone = var.zone != "" ? var.zone : tobool("the zone is missing")
//! ```

use crate::syntax::parse::{is_call_of, step_name, unwrapped};
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator};
use hcl_edit::template::Element;
use std::borrow::Cow;

/// The functions that have no use for a sentence, except to fail with it.
const FAILING_FUNCTIONS: [&str; 12] = [
    "element", "file", "index", "one", "lookup", "parseint", "regex", "tobool", "tolist", "tomap",
    "tonumber", "toset",
];

/// Maximum number of local values that are followed from one operand. They can form a cycle.
const MAX_LOCALS: usize = 8;

/// Returns the expression that defines the local value with a name.
pub(crate) type LocalLookup<'a> = &'a dyn Fn(&str) -> Option<Expression>;

/// Checks whether a branch fails on purpose: it has a message, and nothing else to compute a result from. Its operands
/// can be local values, but never inputs.
pub(crate) fn is_assertion(expr: &Expression, locals: LocalLookup<'_>) -> bool {
    let operands: Vec<Cow<'_, Expression>> = match unwrapped(expr) {
        // tobool("no such zone")
        Expression::FuncCall(call) if is_call_of(call, &FAILING_FUNCTIONS) => {
            call.args.iter().map(Cow::Borrowed).collect()
        }
        // {}["no such zone"]
        Expression::Traversal(traversal) => {
            let name = local_name(traversal);
            let step = traversal.operators.get(usize::from(name.is_some())).map(Decorated::value);
            let Some(TraversalOperator::Index(key)) = step else { return false };
            let collection =
                name.and_then(locals).map_or(Cow::Borrowed(&traversal.expr), Cow::Owned);
            vec![collection, Cow::Borrowed(key)]
        }
        _ => return false,
    };

    let operands: Vec<_> = operands.into_iter().map(|it| follow_locals(it, locals)).collect();
    operands.iter().any(|operand| is_message(operand))
        && operands.iter().all(|operand| is_message(operand) || is_filler(operand))
}

fn follow_locals<'e>(
    mut operand: Cow<'e, Expression>,
    locals: LocalLookup<'_>,
) -> Cow<'e, Expression> {
    for _ in 0..MAX_LOCALS {
        let reference = unwrapped(&operand).as_traversal().filter(|it| it.operators.len() == 1);
        let Some(definition) = reference.and_then(local_name).and_then(locals) else { break };
        operand = Cow::Owned(definition);
    }
    operand
}

/// Returns the name of the local value that a `traversal` starts with.
fn local_name(traversal: &Traversal) -> Option<&str> {
    traversal.expr.as_variable().filter(|root| root.as_str() == "local")?;
    step_name(traversal.operators.first()?)
}

/// Checks whether an operand is a string with several words. The space distinguishes a message from a mistyped
/// value or path.
fn is_message(operand: &Expression) -> bool {
    let has_several_words = |text: &str| text.trim().contains(' ');

    match unwrapped(operand) {
        Expression::String(text) => has_several_words(text),
        Expression::StringTemplate(template) => {
            template.iter().filter_map(Element::as_literal).any(|text| has_several_words(text))
        }
        _ => false,
    }
}

/// Checks whether an operand is a literal that only completes the call, such as `{}` in `lookup({}, "no zone")`.
fn is_filler(operand: &Expression) -> bool {
    match unwrapped(operand) {
        Expression::Array(items) => items.is_empty(),
        Expression::Object(items) => items.is_empty(),
        other => other.is_str() || other.is_number(),
    }
}
