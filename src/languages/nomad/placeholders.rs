//! Finds calculations with a runtime name. Nomad evaluates them when it parses the job, on the placeholder's text.
//!
//! ```hcl
//! HOST    = upper("${node.unique.name}") # `${NODE.UNIQUE.NAME}`, which names nothing
//! IS_LIVE = "${meta.tier}" == "live"     # always false
//! HEAP    = NOMAD_MEMORY_LIMIT * 0.8     # rejected, since the text isn't a number
//! ```

use super::runtime_names::{is_runtime_name, is_used_as_number, may_have_runtime_name};
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::messages::invalid_value;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{builtin_name, is_call_of, unwrapped};
use crate::syntax::reach::{ExpressionReach, visit_parts};
use crate::syntax::selections::loop_variables;
use foldhash::HashSet;
use hcl_edit::Span as _;
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression, FuncCall, UnaryOperator};
use hcl_edit::template::Element;

/// The functions whose result contains the text of their arguments.
const PRESERVING_FUNCTIONS: [&str; 5] = ["concat", "format", "join", "jsonencode", "trimspace"];

pub(super) fn check<'a>(checker: &mut TableChecker<'a>, attribute: TableItem<'a>) {
    // Fast path: most values have no runtime name.
    let Some(value) = attribute.value() else { return };
    if !may_have_runtime_name(attribute.node.text(value.span())) {
        return;
    }
    let Some(tree) = attribute.node.document().template_tree(value) else { return };

    let iterators =
        attribute.ancestors().filter_map(|item| item.iterator.as_deref().map(str::to_owned));
    let bound_names = loop_variables(&tree).into_iter().chain(iterators).collect();
    let finder = PlaceholderFinder { tree: &tree, bound_names };

    visit_parts(tree.expression(), &mut |part, reach| {
        checker.report_in(attribute.file, finder.check_operands(part, reach, attribute));

        let diagnostic = match part {
            Expression::BinaryOp(operation) => finder.check_comparison(operation),
            Expression::FuncCall(call) => finder.check_call(call),
            _ => None,
        };
        checker.report_in(attribute.file, diagnostic);
    });
}

/// A runtime name in a value.
struct Placeholder {
    span: Span,
    /// The text that stands for it, like `${meta.tier}`.
    text: String,
}

struct PlaceholderFinder<'a> {
    tree: &'a ValueTree<'a>,
    /// The variables of loops and `dynamic` blocks, which can be called `node` or `meta` too.
    bound_names: HashSet<String>,
}

impl PlaceholderFinder<'_> {
    /// Reports the placeholders that an operation in `attribute` needs as a number or a boolean.
    fn check_operands(
        &self,
        operation: &Expression,
        reach: ExpressionReach<'_>,
        attribute: TableItem<'_>,
    ) -> Vec<Diagnostic> {
        let Some((expected, operands)) = typed_operands(operation).filter(|_| !reach.is_caught)
        else {
            return Vec::new();
        };

        let severity = Severity::error_if(reach.is_always_evaluated());
        operands
            .into_iter()
            .filter_map(|operand| self.placeholder(unwrapped(operand)))
            .filter(|placeholder| !is_used_as_number(attribute, placeholder.span))
            .map(|Placeholder { span, text }| {
                invalid_value::runtime_name_as_operand(span, &text, expected).at_most(severity)
            })
            .collect()
    }

    fn check_comparison(&self, comparison: &BinaryOp) -> Option<Diagnostic> {
        let result = match comparison.operator.value() {
            BinaryOperator::Eq => false,
            BinaryOperator::NotEq => true,
            _ => return None,
        };

        let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = comparison;
        let operand = unwrapped(match (is_plain_literal(left), is_plain_literal(right)) {
            (true, _) => right,
            (_, true) => left,
            _ => return None,
        });

        // The other branch of a conditional may well be equal to the literal.
        if operand.is_conditional() || operand.is_func_call() {
            return None;
        }
        let Placeholder { span, text } = self.placeholders_in(operand).into_iter().next()?;
        Some(invalid_value::compared_runtime_name(span, &text, result))
    }

    fn check_call(&self, call: &FuncCall) -> Option<Diagnostic> {
        let function = builtin_name(call)?;
        let arguments: Vec<&Expression> = call.args.iter().map(unwrapped).collect();
        let subject = arguments.get(usize::from(matches!(function, "split" | "uuidv5")))?;

        let Placeholder { span, text } = self
            .placeholders_in(subject)
            .into_iter()
            .find(|placeholder| destroys(function, &arguments, &placeholder.text))?;
        Some(invalid_value::computed_runtime_name(span, &text, function))
    }

    /// Returns the placeholders that are part of the value of `expression`. A heredoc is left out: it's usually a
    /// script, in which a shell can still expand them.
    fn placeholders_in(&self, expression: &Expression) -> Vec<Placeholder> {
        let expression = unwrapped(expression);
        let parts: Vec<&Expression> = match expression {
            Expression::StringTemplate(template) => template
                .iter()
                .filter_map(Element::as_interpolation)
                .map(|part| &part.expr)
                .collect(),
            Expression::Array(array) => array.iter().collect(),
            Expression::Object(object) => object.iter().map(|(_, value)| value.expr()).collect(),
            Expression::Conditional(choice) => vec![&choice.true_expr, &choice.false_expr],
            Expression::FuncCall(call) if is_call_of(call, &PRESERVING_FUNCTIONS) => {
                call.args.iter().collect()
            }
            _ => return self.placeholder(expression).into_iter().collect(),
        };
        parts.into_iter().flat_map(|part| self.placeholders_in(part)).collect()
    }

    fn placeholder(&self, reference: &Expression) -> Option<Placeholder> {
        let root = reference.as_traversal().map_or(reference, |traversal| &traversal.expr);
        let root = root.as_variable()?.as_str();
        if !is_runtime_name(root) || self.bound_names.contains(root) {
            return None;
        }

        let name = self.tree.source().get(reference.span()?)?;
        Some(Placeholder { span: self.tree.span_of(reference), text: format!("${{{name}}}") })
    }
}

/// Returns the type that an operation needs, and the operands that must have it.
fn typed_operands(operation: &Expression) -> Option<(&'static str, Vec<&Expression>)> {
    const BOOLEAN: &str = "a boolean";
    const NUMBER: &str = "a number";

    Some(match operation {
        Expression::BinaryOp(binary) => {
            let operands = vec![&binary.lhs_expr, &binary.rhs_expr];
            match binary.operator.value() {
                BinaryOperator::Eq | BinaryOperator::NotEq => return None,
                BinaryOperator::And | BinaryOperator::Or => (BOOLEAN, operands),
                _ => (NUMBER, operands),
            }
        }
        Expression::UnaryOp(unary) => match unary.operator.value() {
            UnaryOperator::Not => (BOOLEAN, vec![&unary.expr]),
            UnaryOperator::Neg => (NUMBER, vec![&unary.expr]),
        },
        Expression::Conditional(conditional) => (BOOLEAN, vec![&conditional.cond_expr]),
        _ => return None,
    })
}

/// Checks for a literal that isn't the text of a placeholder itself.
fn is_plain_literal(expression: &Expression) -> bool {
    let literal = unwrapped(expression);
    literal.is_bool()
        || literal.is_number()
        || literal.as_str().is_some_and(|text| !text.contains('$'))
}

/// Checks whether the result of a call definitely lacks a `placeholder` that's in its subject.
fn destroys(function: &str, arguments: &[&Expression], placeholder: &str) -> bool {
    let occurs = |part: &Expression| part.as_str().is_some_and(|part| placeholder.contains(part));
    let starts_in_lowercase = |word: &str| word.starts_with(char::is_lowercase);

    match (function, arguments) {
        (
            "base64encode" | "bcrypt" | "md5" | "sha1" | "sha256" | "sha512" | "strlen" | "strrev"
            | "urlencode" | "uuidv5",
            _,
        ) => true,
        ("lower", _) => placeholder.contains(char::is_uppercase),
        ("upper", _) => placeholder.contains(char::is_lowercase),
        ("title", _) => placeholder.split(['{', '.', '-']).any(starts_in_lowercase),
        ("split", [separator, _]) => occurs(separator),
        // Replacing the whole placeholder, or a name in it, can be deliberate.
        ("replace", [_, old, _]) => {
            occurs(old) && old.as_str().is_some_and(|old| !old.contains(char::is_alphanumeric))
        }
        ("substr", [subject, offset, length])
            if subject.is_traversal() || subject.is_variable() =>
        {
            let [offset, length] = [offset, length].map(|number| number.as_number()?.as_u64());
            offset.is_some_and(|offset| offset > 0)
                || length.is_some_and(|length| length < placeholder.len() as u64)
        }
        _ => false,
    }
}
