//! Parentheses that reduce the depth of an expression.
//!
//! `a || b || c` means `(a || b) || c`, so each operator of a chain adds a level. `||` and `&&` are
//! associative even with unknown operands, so groups of operands have the same result.

use super::expression::{Expr, Kind, Operator, ParsedExpr, size};
use super::typing::MAX_BYTES;
use crate::diagnostic::edit::{Edit, Fix};
use crate::source::text::line_break;
use crate::span::Span;

/// The numbers of operands in a group that are tried, starting with the fewest parentheses.
const GROUP_SIZES: [usize; 4] = [16, 8, 4, 2];

/// The bytes that the formatter may add to each line of nested groups.
const ADDED_INDENTATION: usize = 4;

/// Returns the fix that gives an expression in the file `text` a depth that `is_low` accepts, unless
/// that makes it too long.
pub(crate) fn regrouping(
    text: &str,
    parsed: &ParsedExpr<'_>,
    is_low: impl Fn(usize) -> bool,
) -> Option<Fix> {
    let source = text.get(parsed.expr.span.range())?;
    // A parenthesis cannot follow a heredoc in its line.
    if source.contains("<<") {
        return None;
    }

    let groups = GROUP_SIZES.into_iter().find_map(|group_size| {
        let mut grouping = Grouping { group_size, groups: Vec::new() };
        is_low(grouping.depth(&parsed.expr)).then_some(grouping.groups)
    })?;

    let fits = |edits: &[Edit], indentation: usize| {
        let added: usize = edits.iter().map(|edit| edit.text.len()).sum();
        parsed.bytes + added + indentation <= MAX_BYTES
    };
    let indentation = source.lines().count() * ADDED_INDENTATION;
    let edits = on_own_lines(text, &groups)
        .filter(|edits| !parsed.json && fits(edits, indentation))
        .or_else(|| Some(inline(&groups)).filter(|edits| fits(edits, 0)))?;

    Some(Fix::safe(
        "group the operands with parentheses; each operator in a row adds a level",
        edits,
    ))
}

fn inline(groups: &[Span]) -> Vec<Edit> {
    groups.iter().flat_map(|group| Edit::around(*group, "(", ")")).collect()
}

/// Returns the edits that put each parenthesis in a line of its own, if all groups span lines and
/// no comment would be separated from its operand.
fn on_own_lines(text: &str, groups: &[Span]) -> Option<Vec<Edit>> {
    let line_break = line_break(text);
    let mut edits = Vec::new();
    for group in groups {
        let (_, line) = text[..group.start as usize].rsplit_once('\n')?;
        let indent = &line[..line.len() - line.trim_start().len()];
        let rest_of_line = text[group.end as usize..].lines().next()?;
        if !text[group.range()].contains('\n') || rest_of_line.contains(['#', '/']) {
            return None;
        }

        let new_line = format!("{line_break}{indent}");
        edits.extend(Edit::around(*group, format!("({new_line}"), format!("{new_line})")));
    }
    Some(edits)
}

/// An operand of a chain, or a group of them.
#[derive(Clone, Copy)]
struct Operand {
    span: Span,
    depth: usize,
}

impl Operand {
    /// Returns the chain of these operands, of which there is at least one.
    fn joined(operands: &[Self]) -> Self {
        operands[1..].iter().fold(operands[0], |left, right| Self {
            span: left.span.to(right.span),
            depth: left.depth.max(right.depth) + 1,
        })
    }
}

/// The division of all chains in an expression into groups.
struct Grouping {
    group_size: usize,
    /// The spans that get parentheses.
    groups: Vec<Span>,
}

impl Grouping {
    /// Groups the chains in `expr`, and returns its new depth.
    fn depth(&mut self, expr: &Expr<'_>) -> usize {
        let expr = expr.bare();
        match &expr.kind {
            Kind::Not(inner) => self.depth(inner) + 1,
            Kind::Binary(binary) if binary.operator.is_logical() => {
                self.depth_of_chain(expr, binary.operator)
            }
            Kind::Binary(binary) => self.depth(&binary.left).max(self.depth(&binary.right)) + 1,
            _ => size(expr).depth,
        }
    }

    fn depth_of_chain(&mut self, chain: &Expr<'_>, operator: Operator) -> usize {
        let mut operands = Vec::new();
        let mut rest = chain;
        while let Kind::Binary(binary) = &rest.kind
            && binary.operator == operator
        {
            operands.push(self.operand(&binary.right));
            rest = &binary.left;
        }
        operands.push(self.operand(rest));
        operands.reverse();

        while operands.len() > self.group_size {
            // Before a single operand, parentheses around the first group are redundant.
            let skipped = usize::from(operands.len() == self.group_size + 1);
            let groups = operands.chunks(self.group_size);
            let enclosed = groups.clone().skip(skipped).filter(|group| group.len() > 1);
            self.groups.extend(enclosed.map(|group| Operand::joined(group).span));
            operands = groups.map(Operand::joined).collect();
        }
        Operand::joined(&operands).depth
    }

    fn operand(&mut self, expr: &Expr<'_>) -> Operand {
        Operand { span: expr.span, depth: self.depth(expr) }
    }
}
