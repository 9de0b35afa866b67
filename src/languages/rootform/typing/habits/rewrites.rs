//! The unsafe fixes that write a condition from another language with the operators of Rootform.
//!
//! ```hcl
//! where = source.port == 443 || 80             # source.port == 443 || source.port == 80
//! where = contains([443, 80], source.port)     # the same
//! where = source.a == 1 ? source.b == 2 : true # !(source.a == 1) || source.b == 2
//! where = source.direction == INGRESS          # source.direction == "INGRESS"
//! ```

use super::{ConditionPart, is_place_of_condition, other_side_of_equality};
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::typing::{Expected, predicate::is_unquoted_string};
use crate::messages::invalid_reference::is_null_in_other_languages;
use crate::semantic::condition::expr::{Expr, Kind, Operator, Traversal};
use crate::semantic::condition::signs::Parent;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::parse;
use crate::syntax::precedence::needs_parentheses;
use hcl_edit::Span as _;
use hcl_edit::expr::{BinaryOperator, Expression};
use std::mem::discriminant;

/// Repeats the comparison for the `value` 80 in `source.port == 443 || 80`. `text` is that of the file.
pub(super) fn second_comparison(
    value: &Expr,
    parent: Parent<'_, '_>,
    text: &str,
    kind: Expected,
) -> Option<Fix> {
    let Parent::Operator(or) = parent else { return None };
    if or.operator != Operator::Or || or.right.span != value.span || !is_value(value, kind) {
        return None;
    }

    let Kind::Binary(comparison) = &last_condition(&or.left, kind).kind else { return None };
    let has_same_type = |side: &Expr| discriminant(&side.kind) == discriminant(&value.kind);
    let subject = match (&comparison.left, &comparison.right) {
        (subject, literal) | (literal, subject) if has_same_type(literal) => subject,
        _ => return None,
    };
    if comparison.operator != Operator::Equal
        || !matches!(subject.kind, Kind::Traversal(_) | Kind::Call(_))
    {
        return None;
    }

    let subject = &text[subject.span.range()];
    let edit = Edit::insert(value.span.start as usize, format!("{subject} == "));
    kind.accepts_source(&format!("{subject} == 0"))
        .then(|| Fix::unsafe_edits("repeat the comparison for this value", [edit]))
}

/// Checks for a number, or for a string that is not a condition in quotes. `"false"` is a common value of tags.
fn is_value(expr: &Expr, kind: Expected) -> bool {
    match &expr.kind {
        Kind::Integer(_) => true,
        Kind::String(content) => content.parse::<bool>().is_ok() || !kind.accepts_source(content),
        _ => false,
    }
}

/// Returns the last operand in a chain of `||` that is not a [value](is_value).
fn last_condition<'e, 't>(chain: &'e Expr<'t>, kind: Expected) -> &'e Expr<'t> {
    let mut expr = chain.inside_parentheses();
    while let Kind::Binary(or) = &expr.kind
        && or.operator == Operator::Or
    {
        expr = if is_value(&or.right, kind) { &or.left } else { &or.right }.inside_parentheses();
    }
    expr
}

impl ConditionPart {
    /// Writes `contains([443, 80], source.port)` as one comparison for each item.
    pub(super) fn expand_contains(&self, call: &Expr, parent: Parent<'_, '_>) -> Option<Fix> {
        let Kind::Call(function) = &call.kind else { return None };
        let [_, Expr { kind: Kind::Traversal(_), .. }] = function.arguments[..] else {
            return None;
        };
        let is_condition = is_place_of_condition(parent)
            || other_side_of_equality(call, parent)
                .is_some_and(|other| matches!(other.kind, Kind::Bool(_)));
        if function.name.text != "contains" || function.expanded.is_some() || !is_condition {
            return None;
        }

        let tree = parse::expression(&self.source[self.span.range()])?;
        let arguments = &tree.as_func_call()?.args;
        let list = arguments.get(0)?.as_array()?;
        let path = self.source_of(arguments.get(1)?)?;

        let first = list.get(0)?;
        let is_literal =
            matches!(first, Expression::String(_) | Expression::Number(_) | Expression::Bool(_));
        if !is_literal || list.iter().any(|item| discriminant(item) != discriminant(first)) {
            return None;
        }

        let comparisons: Option<Vec<String>> =
            list.iter().map(|item| Some(format!("{path} == {}", self.source_of(item)?))).collect();
        let title = "compare with each item, and join the comparisons with `||`";
        self.rewrite(title, &comparisons?.join(" || "), Expected::Where)
    }

    /// Writes a conditional with one constant branch as `&&` or `||`.
    pub(super) fn join_branches(&self, kind: Expected) -> Option<Fix> {
        let tree = parse::expression(&self.source[self.span.range()])?;
        let conditional = tree.as_conditional()?;
        let condition = &conditional.cond_expr;

        let (branch, constant, is_negated) =
            match (conditional.true_expr.as_bool(), conditional.false_expr.as_bool()) {
                // `a ? b : false` is `a && b`, and `a ? b : true` is `!(a) || b`.
                (None, Some(constant)) => (&conditional.true_expr, constant, constant),
                // `a ? true : b` is `a || b`, and `a ? false : b` is `!(a) && b`.
                (Some(constant), None) => (&conditional.false_expr, constant, !constant),
                _ => return None,
            };
        let operator = if constant { Operator::Or } else { Operator::And };

        let operand = |expression: &Expression| {
            let source = self.source_of(expression)?;
            let is_or = expression
                .as_binary_op()
                .is_some_and(|binary| *binary.operator.value() == BinaryOperator::Or);
            Some(if is_or && operator == Operator::And {
                format!("({source})")
            } else {
                source.to_owned()
            })
        };
        let left = match (is_negated, condition) {
            (false, _) => operand(condition)?,
            (true, Expression::Parenthesis(_) | Expression::FuncCall(_)) => {
                format!("!{}", self.source_of(condition)?)
            }
            (true, _) => format!("!({})", self.source_of(condition)?),
        };

        let operator = operator.as_str();
        let title = format!("write it with `{operator}`");
        self.rewrite(&title, &format!("{left} {operator} {}", operand(branch)?), kind)
    }

    /// Puts the `word` in `source.direction == INGRESS` in quotes.
    pub(super) fn quote_word(&self, word: &Traversal, parent: Parent<'_, '_>) -> Option<Fix> {
        let Parent::Operator(comparison) = parent else { return None };
        let text = &word.root.text;
        if !is_unquoted_string(word, comparison) || is_null_in_other_languages(text) {
            return None;
        }

        let string = format!("\"{text}\"");
        Some(Fix::unsafe_edits(
            format!("if it is a string, write `{string}`"),
            [self.replace_with(&string)],
        ))
    }

    /// Returns the source of an `expression` in the tree of the part.
    fn source_of(&self, expression: &Expression) -> Option<&str> {
        let span = Span::from(expression.span()?).shifted(self.span.start);
        Some(self.source.get(span.range())?.trim())
    }

    /// Replaces the part with `code`, unless that is invalid or a comment would be lost.
    fn rewrite(&self, title: &str, code: &str, kind: Expected) -> Option<Fix> {
        let (tokens, surroundings) = self.split();
        if tokens.iter().any(|token| token.kind.is_comment()) || !kind.accepts_source(code) {
            return None;
        }

        let edit = if needs_parentheses(&lex(code), surroundings) {
            self.replace_with(&format!("({code})"))
        } else {
            self.replace_with(code)
        };
        Some(Fix::unsafe_edits(title, [edit]))
    }
}
