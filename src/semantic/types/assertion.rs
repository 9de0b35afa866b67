//! Branches that fail on purpose, so that the tool shows a message.
//!
//! ```hcl
//! zone = var.zone != "" ? var.zone : tobool("the zone is missing")
//! ```

use crate::syntax::parse::{is_call_of, unwrapped};
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, TraversalOperator};
use hcl_edit::template::Element;

/// The functions that have no use for a sentence, except to fail with it.
const FAILING_FUNCTIONS: [&str; 12] = [
    "element", "file", "index", "one", "lookup", "parseint", "regex", "tobool", "tolist", "tomap",
    "tonumber", "toset",
];

/// Checks whether a branch fails on purpose: it has a message, and nothing else to compute a result from.
pub(crate) fn is_assertion(expr: &Expression) -> bool {
    let operands: Vec<&Expression> = match unwrapped(expr) {
        // tobool("no such zone")
        Expression::FuncCall(call) if is_call_of(call, &FAILING_FUNCTIONS) => {
            call.args.iter().collect()
        }
        // {}["no such zone"]
        Expression::Traversal(traversal) => {
            let first_step = traversal.operators.first().map(Decorated::value);
            let Some(TraversalOperator::Index(key)) = first_step else { return false };
            vec![&traversal.expr, key]
        }
        _ => return false,
    };

    operands.iter().any(|operand| is_message(operand))
        && operands.iter().all(|operand| is_message(operand) || is_filler(operand))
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
