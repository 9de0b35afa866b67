//! Splits one long line into rows, according to the expressions in it.
//!
//! A *row* is a range of tokens that would become a line. The whole line is the first row. Each row that is too wide
//! is split once, at the outermost place that it has, and its parts are then split in the same way:
//!
//! ```hcl
//! ids = concat( # the line is split at the parentheses of the call
//!   [           # this argument is still too wide, so it is split at its brackets
//!     for server in var.servers : server.id
//!   ],
//!   var.ids     # this argument fits into its row
//! )
//! ```
//!
//! The [`SplitPoints`] say where each expression can be split. All numbers are indexes of tokens, except for widths.

use super::StyledAttribute;
use super::brackets::{BracketItem, BracketKind, BracketPair, ForClauses};
use super::expressions::{SplitContext, SplitPoints, SplitShape};
use super::row::{OpenedRow, RowParent, SplitRow, TokenColumns};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;
use std::ops::Range;

/// The splitter of one long line. Its methods return `None` for a row that stays as it is.
pub(super) struct LineSplitter<'a> {
    pub(super) attribute: &'a StyledAttribute<'a>,
    pub(super) points: &'a SplitPoints,
    pub(super) columns: &'a TokenColumns,
    pub(super) line_width: usize,
}

impl<'a> LineSplitter<'a> {
    /// Splits `row` and its parts while they are long, and adds the results to `rows`.
    pub(super) fn split_fully(&self, row: SplitRow<'a>, rows: &mut Vec<SplitRow<'a>>) {
        if self.columns.width(&row) > self.line_width
            && let Some(parts) = self.split(&row)
        {
            for part in parts {
                self.split_fully(part, rows);
            }
        } else {
            rows.push(row);
        }
    }

    /// Splits `row` once, according to what it holds.
    fn split(&self, row: &SplitRow<'a>) -> Option<Vec<SplitRow<'a>>> {
        match row.parent {
            RowParent::Unbalanced => None,
            RowParent::Body => self.split_expression(row, &self.attribute.value),
            RowParent::BodyOfBlock => {
                let body = self.attribute.one_line_body.clone()?;
                let OpenedRow { head, inside, tail } = row.open(body, RowParent::Body);
                Some(vec![head, inside, tail])
            }
            RowParent::NewParentheses => self.split_at_operators(row, &row.tokens),
            RowParent::Operation => self.split_operand(row),
            RowParent::Bracket(bracket) => self.split_in_brackets(row, bracket),
        }
    }

    /// Splits a row that is directly inside of `bracket`.
    fn split_in_brackets(
        &self,
        row: &SplitRow<'a>,
        bracket: &'a BracketPair,
    ) -> Option<Vec<SplitRow<'a>>> {
        let items = bracket.items_in(&row.tokens);
        match (bracket.kind, items) {
            (BracketKind::For(clauses), _) => self.split_in_for(row, bracket, clauses),
            (BracketKind::Object, [item]) => self.split_expression(row, &item.value()),
            (BracketKind::List | BracketKind::Call, [first, .., last])
                if row.holds(&(first.tokens.start..last.tokens.end)) =>
            {
                // If there are more items in another row, the author has grouped them.
                if items.len() != bracket.items.len() {
                    return None;
                }
                Some(self.split_items(row, bracket))
            }
            _ => self.split_operand(row),
        }
    }

    /// Splits a row that holds one expression, with at most an operator or a comma on each side.
    fn split_operand(&self, row: &SplitRow<'a>) -> Option<Vec<SplitRow<'a>>> {
        let tokens = self.find_operand(row)?;
        if self.points.get(&tokens)?.context == SplitContext::Fixed {
            return None;
        }
        self.split_expression(row, &tokens)
    }

    /// Returns the tokens of the expression in a row such as `? f(a)` or `f(a),`, if that expression can be split.
    fn find_operand(&self, row: &SplitRow) -> Option<Range<usize>> {
        let Range { start, end } = row.tokens;
        let inner_start = start + usize::from(self.is_operator(start));
        let inner_end = end - usize::from(self.is_operator(end - 1));

        // An operator at an edge may be a part of the expression, as in `-a` and `a.*`.
        let candidates = [start..end, start..inner_end, inner_start..end, inner_start..inner_end];
        candidates.into_iter().find(|tokens| self.points.get(tokens).is_some())
    }

    /// Splits a row that has some of the clauses in `{ for k, v in map : key => value if filter }`.
    fn split_in_for(
        &self,
        row: &SplitRow<'a>,
        bracket: &'a BracketPair,
        clauses: ForClauses,
    ) -> Option<Vec<SplitRow<'a>>> {
        let doc = self.attribute.doc;
        let header = doc.next_code(bracket.open)?..clauses.colon + 1;
        let value_start = clauses.arrow.unwrap_or(clauses.colon) + 1;
        let value = self.trim_to_code(value_start..clauses.filter.unwrap_or(bracket.close));

        if let Some(if_keyword) = clauses.filter {
            // value if filter
            if row.holds(&(value.start..if_keyword + 1)) {
                return Some(row.cut([if_keyword], row.parent));
            }
            // if filter
            if row.tokens.start == if_keyword {
                return self.split_filter(row, &self.trim_to_code(if_keyword + 1..bracket.close));
            }
        }

        // for k, v in map : key => value
        if row.holds(&(header.start..value.end)) {
            if self.is_collection_that_opens_in(row, &value) {
                return self.split_expression(row, &value);
            }
            return Some(row.cut([header.end], row.parent));
        }

        // key => value
        let key_start = doc.next_code(clauses.colon)?;
        if clauses.arrow.is_some()
            && row.tokens.start >= clauses.colon
            && row.holds(&(key_start..value.end))
        {
            return self.split_expression(row, &value);
        }
        self.split_operand(row)
    }

    /// Splits the `filter` of a `for`, which is only done at `&&` or `||`.
    fn split_filter(&self, row: &SplitRow<'a>, filter: &Range<usize>) -> Option<Vec<SplitRow<'a>>> {
        let is_logic = matches!(self.shape_of(filter)?, SplitShape::Logic(_));
        if !is_logic || !row.holds(filter) {
            return None;
        }
        self.split_at_operators(row, filter)
    }

    /// Splits `row` in the expression with these `tokens`.
    fn split_expression(
        &self,
        row: &SplitRow<'a>,
        tokens: &Range<usize>,
    ) -> Option<Vec<SplitRow<'a>>> {
        if !row.holds(tokens) {
            return None;
        }
        let expression = self.points.get(tokens)?;

        match &expression.shape {
            SplitShape::Collection | SplitShape::Parentheses => {
                self.split_brackets(row, tokens.start)
            }
            SplitShape::Call { open, trailing_argument } => match trailing_argument {
                Some(argument) if self.starts_in_line_of_call(row, argument, *open) => {
                    self.split_expression(row, argument)
                }
                _ => self.split_brackets(row, *open),
            },
            SplitShape::Operation(operand) => self.split_expression(row, operand),
            SplitShape::Conditional { .. } | SplitShape::Logic(_) => match expression.context {
                SplitContext::Enclosed => self.split_at_operators(row, tokens),
                SplitContext::Open | SplitContext::Fixed => Some(row.parenthesize(tokens.clone())),
            },
        }
    }

    /// Checks whether the trailing `argument` of the call that opens with the token `open` starts in the line of
    /// the call. A call only does so as the only argument: `toset(concat(`.
    fn starts_in_line_of_call(&self, row: &SplitRow, argument: &Range<usize>, open: usize) -> bool {
        match self.shape_of(argument) {
            Some(SplitShape::Call { open: inner, .. }) => {
                argument.start == open + 1 && self.fits_up_to(row, *inner)
            }
            _ => self.is_collection_that_opens_in(row, argument),
        }
    }

    /// Checks whether these `tokens` are a collection that can be split, and whose first bracket fits into `row`.
    fn is_collection_that_opens_in(&self, row: &SplitRow, tokens: &Range<usize>) -> bool {
        matches!(self.shape_of(tokens), Some(SplitShape::Collection))
            && self.fits_up_to(row, tokens.start)
    }

    /// Splits `row` inside of the brackets that open with the token `open`.
    fn split_brackets(&self, row: &SplitRow<'a>, open: usize) -> Option<Vec<SplitRow<'a>>> {
        let bracket = self.attribute.brackets.opened_by(open)?;
        let OpenedRow { head, mut inside, tail } =
            row.open(open + 1..bracket.close, RowParent::Bracket(bracket));
        inside.gets_comma = bracket.kind == BracketKind::List && !bracket.is_json;

        let mut rows = vec![head];
        match bracket.kind {
            BracketKind::List | BracketKind::Call | BracketKind::Object => {
                rows.extend(self.split_items(&inside, bracket));
            }
            BracketKind::For(_) | BracketKind::Parentheses | BracketKind::Index => {
                rows.push(inside);
            }
        }
        rows.push(tail);
        Some(rows)
    }

    /// Splits a row with all items of `bracket` into one row per item. Numbers fill their rows instead.
    fn split_items(&self, row: &SplitRow<'a>, bracket: &'a BracketPair) -> Vec<SplitRow<'a>> {
        let tokens = self.attribute.doc.tokens;
        let starts: Vec<usize> = bracket.items.iter().map(|item| item.tokens.start).collect();

        let is_number = |item: &BracketItem| {
            item.tokens.len() == 1 && tokens[item.tokens.start].kind == TokenKind::Number
        };
        if bracket.kind == BracketKind::List && bracket.items.iter().all(is_number) {
            return self.fill_rows(row, &starts);
        }

        let mut rows = row.cut(starts[1..].iter().copied(), row.parent);
        if bracket.kind == BracketKind::Object && !bracket.is_json {
            // The step for punctuation will remove the commas, so they do not count.
            for (row, item) in rows.iter_mut().zip(&bracket.items) {
                row.tokens.end = item.tokens.end;
            }
        }
        rows
    }

    /// Splits `row` before some of the tokens `starts`, so that each part has as many items as fit.
    fn fill_rows(&self, row: &SplitRow<'a>, starts: &[usize]) -> Vec<SplitRow<'a>> {
        let ends = starts[1..].iter().chain([&row.tokens.end]);

        let mut cuts = Vec::new();
        let mut row_start = row.tokens.start;
        for (&start, &end) in starts.iter().zip(ends).skip(1) {
            if self.columns.width_of_part(row, row_start..end) > self.line_width {
                cuts.push(start);
                row_start = start;
            }
        }
        row.cut(cuts, row.parent)
    }

    /// Splits `row` at the operators of the conditional, `&&` or `||` with these `tokens`.
    fn split_at_operators(
        &self,
        row: &SplitRow<'a>,
        tokens: &Range<usize>,
    ) -> Option<Vec<SplitRow<'a>>> {
        let starts = match self.shape_of(tokens)? {
            SplitShape::Logic(starts) => starts.clone(),
            SplitShape::Conditional { question, colon, .. } => {
                self.colons_of_chain(row, tokens).unwrap_or_else(|| vec![*question, *colon])
            }
            _ => return None,
        };
        Some(row.cut(starts, RowParent::Operation))
    }

    /// Returns the colons of `a ? b : c ? d : e`, if each condition fits into a row with its result.
    fn colons_of_chain(&self, row: &SplitRow, conditional: &Range<usize>) -> Option<Vec<usize>> {
        let mut colons = Vec::new();
        let mut row_start = row.tokens.start;
        let mut rest = conditional;
        while let Some(SplitShape::Conditional { colon, false_branch, .. }) = self.shape_of(rest) {
            if self.columns.width_of_part(row, row_start..*colon) > self.line_width {
                return None;
            }
            colons.push(*colon);
            row_start = *colon;
            rest = false_branch;
        }
        if colons.len() > 1 { Some(colons) } else { None }
    }

    /// Checks whether `row` would fit if it ended with this token.
    fn fits_up_to(&self, row: &SplitRow, token: usize) -> bool {
        self.columns.width_of_part(row, row.tokens.start..token + 1) <= self.line_width
    }

    fn shape_of(&self, tokens: &Range<usize>) -> Option<&'a SplitShape> {
        self.points.get(tokens).map(|expression| &expression.shape)
    }

    fn is_operator(&self, token: usize) -> bool {
        let kind = self.attribute.doc.tokens[token].kind;
        kind.is_binary_operator()
            || matches!(
                kind,
                TokenKind::Question | TokenKind::Colon | TokenKind::Comma | TokenKind::Ellipsis
            )
    }

    /// Returns `tokens` without the comments, line breaks and `...` around an expression.
    fn trim_to_code(&self, mut tokens: Range<usize>) -> Range<usize> {
        let is_code = |token: &usize| {
            let kind = self.attribute.doc.tokens[*token].kind;
            !is_trivia(kind) && kind != TokenKind::Ellipsis
        };
        let start = tokens.clone().find(is_code).unwrap_or(tokens.start);
        let last = tokens.rfind(is_code).unwrap_or(start);
        start..last + 1
    }
}
