//! Step 3 of the full style: splits lines that are wider than `line-width`.
//!
//! A long line is split once, according to what it holds. The resulting [`SplitRow`]s are split in turn while they are
//! long. The line only changes if that has made it clearly narrower.
//!
//! ```hcl
//! # Before
//! zones = concat(var.primary_zones, var.secondary_zones)
//!
//! # After: one line has become four rows. The layout indents them later.
//! zones = concat(
//!   var.primary_zones,
//!   var.secondary_zones
//! )
//! ```
//!
//! A [pinned](CodeLine::is_pinned) line is never split.

use super::StyledAttribute;
use super::brackets::BracketKind;
use super::expressions::{SplitContext, SplitPoints};
use super::lines::{CodeLine, skip_template};
use super::row::{self, RowParent, SplitRow, TokenColumns};
use super::splitter::LineSplitter;
use crate::diagnostic::edit::Edit;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use foldhash::HashSet;
use std::cmp::Reverse;
use std::ops::Range;

/// Returns the edits that split the long lines of an attribute.
pub(super) fn edits(attribute: &StyledAttribute, line_width: usize) -> Vec<Edit> {
    let long_lines: Vec<LongLine> = attribute
        .lines
        .iter()
        .filter_map(|line| LongLine::new(attribute, line, line_width))
        .collect();
    if long_lines.is_empty() {
        return Vec::new();
    }

    let points = find_split_points(attribute, &long_lines);
    let mut splits = Vec::new();
    let mut unsplit_conditions = HashSet::default();
    for line in &long_lines {
        let condition = line.condition_start(attribute.doc.tokens);
        if let Some(rows) = line.split(attribute, &points, line_width) {
            splits.push(LineSplit { rows, condition });
        } else if let Some(condition) = condition {
            unsplit_conditions.insert(condition);
        }
    }

    // A condition that is split in one line, and not in a similar line, is harder to read than before.
    let mut edits = Vec::new();
    for LineSplit { rows, condition } in splits {
        if condition.is_none_or(|condition| !unsplit_conditions.contains(&condition)) {
            row::add_edits(attribute.doc, &rows, &mut edits);
        }
    }
    edits
}

/// A line that is too wide, and is not pinned.
struct LongLine<'a> {
    /// The whole line as a row.
    row: SplitRow<'a>,
    columns: TokenColumns,
    /// Whether each of its brackets opens and closes in it. Other lines are not split.
    is_balanced: bool,
}

/// The rows that would replace a long line.
struct LineSplit<'a> {
    rows: Vec<SplitRow<'a>>,
    /// See [`LongLine::condition_start`].
    condition: Option<usize>,
}

impl<'a> LongLine<'a> {
    /// Returns `None` if `line` fits into `line_width`, or is pinned.
    fn new(attribute: &'a StyledAttribute, line: &CodeLine, line_width: usize) -> Option<Self> {
        let doc = attribute.doc;
        let last_token = doc.tokens[line.tokens.end - 1];

        // A line has at least as many bytes as columns, which rules out most lines.
        let bytes = last_token.span.end as usize - doc.line_start(line.tokens.start);
        if bytes <= line_width {
            return None;
        }
        if line.is_pinned || line.is_blank(doc.tokens) {
            return None;
        }

        let mut tokens = line.tokens.clone();
        if last_token.kind == TokenKind::Newline {
            tokens.end -= 1;
        }
        let parent = match attribute.brackets.around(tokens.start) {
            Some(bracket) => RowParent::Bracket(bracket),
            None if attribute.one_line_body.is_some() => RowParent::BodyOfBlock,
            None => RowParent::Body,
        };

        let columns = TokenColumns::measure(doc, tokens.clone());
        let row = SplitRow::of_line(doc, tokens.clone(), parent);
        if columns.width(&row) <= line_width {
            return None;
        }
        Some(Self { row, columns, is_balanced: is_balanced(&doc.tokens[tokens]) })
    }

    /// Returns the rows that replace the line, or `None` if it cannot be split or would gain too little.
    fn split<'s>(
        &'s self,
        attribute: &'s StyledAttribute,
        points: &'s SplitPoints,
        line_width: usize,
    ) -> Option<Vec<SplitRow<'s>>> {
        if !self.is_balanced {
            return None;
        }

        let splitter = LineSplitter { attribute, points, columns: &self.columns, line_width };
        let mut rows = Vec::new();
        splitter.split_fully(self.row.clone(), &mut rows);

        // If most of the line is one string, the new lines would cost more than they gain.
        let widest = rows.iter().map(|row| self.columns.width(row)).max()?;
        let is_a_third_narrower = || 3 * widest <= 2 * self.columns.width(&self.row);
        if widest <= line_width || is_a_third_narrower() { Some(rows) } else { None }
    }

    /// If `&&` or `||` joins the line with the line above or below, returns the first token of the item that has both
    /// lines. This token identifies the condition.
    fn condition_start(&self, tokens: &[Token]) -> Option<usize> {
        let RowParent::Bracket(bracket) = self.row.parent else { return None };
        let line = &self.row.tokens;
        if !touches_logic(tokens, line.start) && !touches_logic(tokens, line.end) {
            return None;
        }

        match bracket.items_in(line) {
            [first, ..] => Some(first.tokens.start),
            // A `for` has no items.
            [] => Some(bracket.open),
        }
    }

    /// Checks whether the line has a token, outside of strings, without which no expression is split.
    fn has_bracket_or_logic(&self, tokens: &[Token]) -> bool {
        let mut token = self.row.tokens.start;
        while token < self.row.tokens.end {
            let kind = tokens[token].kind;
            if kind.opens() || kind == TokenKind::Question || is_logic(kind) {
                return true;
            }
            token = skip_template(tokens, token);
        }
        false
    }
}

/// Checks whether every bracket in `tokens` opens and closes in them.
fn is_balanced(tokens: &[Token]) -> bool {
    let mut depth = 0;
    for token in tokens {
        depth += token.kind.nesting();
        if depth < 0 {
            return false;
        }
    }
    depth == 0
}

/// Checks whether the last code before the token `edge`, or the first code from it on, is `&&` or `||`.
fn touches_logic(tokens: &[Token], edge: usize) -> bool {
    let before = tokens[..edge].iter().rfind(|token| !is_trivia(token.kind));
    let after = tokens[edge..].iter().find(|token| !is_trivia(token.kind));
    before.is_some_and(|token| is_logic(token.kind))
        || after.is_some_and(|token| is_logic(token.kind))
}

fn is_logic(kind: TokenKind) -> bool {
    matches!(kind, TokenKind::AndAnd | TokenKind::OrOr)
}

/// An expression that has to be parsed to split a long line.
struct ParseRoot {
    tokens: Range<usize>,
    context: SplitContext,
}

/// Parses the smallest expressions that contain the long `lines`. The whole value is often much larger.
fn find_split_points(attribute: &StyledAttribute, lines: &[LongLine]) -> SplitPoints {
    let mut roots = Vec::new();
    for line in lines {
        if line.is_balanced && line.has_bracket_or_logic(attribute.doc.tokens) {
            add_roots(attribute, &line.row, &mut roots);
        }
    }

    // A root that is inside of another root is parsed with it.
    roots.sort_by_key(|root| (root.tokens.start, Reverse(root.tokens.end)));
    let mut points = SplitPoints::default();
    let mut parsed_end = 0;
    for ParseRoot { tokens, context } in roots {
        if tokens.start >= parsed_end {
            parsed_end = tokens.end;
            points.add(attribute.doc, tokens, context);
        }
    }
    points
}

/// Adds the smallest expressions that together contain `line`.
fn add_roots(attribute: &StyledAttribute, line: &SplitRow, roots: &mut Vec<ParseRoot>) {
    let RowParent::Bracket(bracket) = line.parent else {
        roots.push(ParseRoot { tokens: attribute.value.clone(), context: SplitContext::Open });
        return;
    };

    let context = match bracket.kind {
        BracketKind::For(_) => {
            let tokens = bracket.open..bracket.close + 1;
            roots.push(ParseRoot { tokens, context: SplitContext::Open });
            return;
        }
        BracketKind::Call | BracketKind::Index | BracketKind::Parentheses
            if bracket.items.len() == 1 =>
        {
            SplitContext::Enclosed
        }
        _ => SplitContext::Open,
    };
    for item in bracket.items_in(&line.tokens) {
        roots.push(ParseRoot { tokens: item.value(), context });
    }
}
