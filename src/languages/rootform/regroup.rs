//! Parentheses that reduce the depth of an expression.
//!
//! `a || b || c` means `(a || b) || c`, so each operator of a chain adds a level. `||` and `&&` are
//! associative even with unknown operands, so groups of operands have the same result.

use super::expression::{ParsedExpr, size};
use super::typing::MAX_BYTES;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::refusal::Refusal;
use crate::semantic::condition::expr::{Expr, Kind, Operator};
use crate::semantic::condition::signs::spans_lines;
use crate::span::Span;
use crate::syntax::edit::line_break;

/// The numbers of operands in a group that are tried, starting with the fewest parentheses.
const GROUP_SIZES: [usize; 4] = [16, 8, 4, 2];

/// The bytes that the formatter may add to each line of nested groups.
const ADDED_INDENTATION: usize = 4;

/// Gives a `diagnostic` the fix from [`regrouping`], or the reason why there is none.
pub(crate) fn with_regrouping(
    mut diagnostic: Diagnostic,
    text: &str,
    parsed: &ParsedExpr<'_>,
    is_low: impl Fn(usize) -> bool,
) -> Diagnostic {
    match regrouping(text, parsed, is_low) {
        Some(fix) => diagnostic.set_fix(fix),
        None => diagnostic.refuse_fix_quietly(Refusal::ParenthesesAreNotEnough),
    }
    diagnostic
}

/// Returns the fix that gives an expression in the file `text` a depth that `is_low` accepts, unless
/// that makes it too long.
fn regrouping(text: &str, parsed: &ParsedExpr<'_>, is_low: impl Fn(usize) -> bool) -> Option<Fix> {
    let source = text.get(parsed.expr.span.range())?;
    // A parenthesis cannot follow a heredoc in its line.
    if source.contains("<<") {
        return None;
    }

    let groups = find_groups(text, &parsed.expr, is_low)?;
    let edits = add_parentheses(text, parsed, &groups)?;
    Some(Fix::safe(
        "group the operands with parentheses; each operator in a row adds a level",
        edits,
    ))
}

/// Returns the spans to put in parentheses, for the largest groups that make the depth low enough.
fn find_groups(text: &str, expr: &Expr<'_>, is_low: impl Fn(usize) -> bool) -> Option<Vec<Span>> {
    for group_size in GROUP_SIZES {
        let mut grouper = ChainGrouper { text, group_size, groups: Vec::new() };
        if is_low(grouper.group(expr)) {
            return Some(grouper.groups);
        }
    }
    None
}

/// Returns the edits that put `groups` in parentheses, unless the expression would exceed its maximum length.
fn add_parentheses(text: &str, parsed: &ParsedExpr<'_>, groups: &[Span]) -> Option<Vec<Edit>> {
    let new_length =
        |edits: &[Edit]| parsed.bytes + edits.iter().map(|edit| edit.text.len()).sum::<usize>();

    if !parsed.json
        && let Some(edits) = parentheses_on_own_lines(text, groups)
    {
        let line_count = text[parsed.expr.span.range()].lines().count();
        if new_length(&edits) + line_count * ADDED_INDENTATION <= MAX_BYTES {
            return Some(edits);
        }
    }

    let edits: Vec<Edit> = groups.iter().flat_map(|group| Edit::around(*group, "(", ")")).collect();
    if new_length(&edits) > MAX_BYTES {
        return None;
    }
    Some(edits)
}

/// Returns the edits that put each parenthesis in a line of its own, if each group spans or starts a line, and
/// no comment would be separated from its operand.
fn parentheses_on_own_lines(text: &str, groups: &[Span]) -> Option<Vec<Edit>> {
    let line_break = line_break(text);
    let mut edits = Vec::new();

    for &group in groups {
        let rest_of_line = text[group.end as usize..].lines().next()?;
        let (_, line) = text[..group.start as usize].rsplit_once('\n')?;
        let has_own_lines = spans_lines(text, group) || line.trim().is_empty();
        if !has_own_lines || rest_of_line.contains(['#', '/']) {
            return None;
        }

        let indent = &line[..line.len() - line.trim_start().len()];
        let new_line = format!("{line_break}{indent}");
        edits.extend(Edit::around(group, format!("({new_line}"), format!("{new_line})")));
    }
    Some(edits)
}

/// An operand of a chain, or a group of them.
#[derive(Clone, Copy)]
struct GroupedOperand {
    span: Span,
    depth: usize,
}

impl GroupedOperand {
    /// Returns the chain of these operands, of which there is at least one.
    fn joined(operands: &[Self]) -> Self {
        operands[1..].iter().fold(operands[0], |left, right| Self {
            span: left.span.to(right.span),
            depth: left.depth.max(right.depth) + 1,
        })
    }
}

/// Divides all chains in an expression into groups.
struct ChainGrouper<'t> {
    text: &'t str,
    /// Maximum number of operands in a group.
    group_size: usize,
    /// The spans that get parentheses.
    groups: Vec<Span>,
}

impl ChainGrouper<'_> {
    /// Groups the chains in `expr`, and returns its new depth.
    fn group(&mut self, expr: &Expr<'_>) -> usize {
        let expr = expr.bare();
        match &expr.kind {
            Kind::Not(inner) => self.group(inner) + 1,
            Kind::Binary(binary) if binary.operator.is_logical() => {
                self.group_chain(expr, binary.operator)
            }
            Kind::Binary(binary) => self.group(&binary.left).max(self.group(&binary.right)) + 1,
            _ => size(expr).depth,
        }
    }

    /// Groups the operands of `chain`, then these groups, and so on. Returns the new depth.
    fn group_chain(&mut self, chain: &Expr<'_>, operator: Operator) -> usize {
        let mut operands = Vec::new();
        let mut rest = chain;
        while let Kind::Binary(binary) = &rest.kind
            && binary.operator == operator
        {
            operands.push(self.group_operand(&binary.right));
            rest = &binary.left;
        }
        operands.push(self.group_operand(rest));
        operands.reverse();

        while operands.len() > self.group_size {
            let groups = self.split(&operands);

            // With one group and a single operand, as in `(a || b) || c`, the parentheses are redundant.
            if !matches!(groups[..], [_, [_]]) {
                for group in groups.iter().filter(|group| group.len() > 1) {
                    self.groups.push(GroupedOperand::joined(group).span);
                }
            }
            operands = groups.into_iter().map(GroupedOperand::joined).collect();
        }
        GroupedOperand::joined(&operands).depth
    }

    /// Divides `operands` into groups. Each ends where the author has ended a line, unless that line is too long.
    fn split<'o>(&self, mut operands: &'o [GroupedOperand]) -> Vec<&'o [GroupedOperand]> {
        let mut groups = Vec::new();
        while operands.len() > self.group_size {
            let ends_line = |&length: &usize| {
                let gap =
                    Span { start: operands[length - 1].span.end, end: operands[length].span.start };
                spans_lines(self.text, gap)
            };
            let length = (2..=self.group_size).rfind(ends_line).unwrap_or(self.group_size);

            let (group, rest) = operands.split_at(length);
            groups.push(group);
            operands = rest;
        }
        groups.push(operands);
        groups
    }

    fn group_operand(&mut self, expr: &Expr<'_>) -> GroupedOperand {
        GroupedOperand { span: expr.span, depth: self.group(expr) }
    }
}
