//! Step 3 of the full style: splits lines that are wider than `line-width`.
//!
//! A long line is split once, according to what it holds. The resulting [`Row`]s are split in turn while they are
//! long. The line only changes if that has made it clearly narrower.

use super::Attribute;
use super::brackets::{Bracket, Clauses, Item, Kind};
use super::expressions::{Expressions, Place, Shape};
use super::lines::{Line, skip_template};
use super::row::{self, Columns, Opened, Parent, Row};
use crate::diagnostic::edit::Edit;
use crate::sort;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind as T;
use foldhash::HashSet;
use std::cmp::Reverse;
use std::ops::Range;

pub(super) fn edits(attribute: &Attribute, line_width: usize) -> Vec<Edit> {
    let measure = |line| measure_if_long(attribute, line, line_width);
    let long_lines: Vec<(Row, Columns)> = attribute.lines.iter().filter_map(measure).collect();
    if long_lines.is_empty() {
        return Vec::new();
    }

    let expressions = parse_expressions(
        attribute,
        long_lines.iter().map(|(line, _)| line).filter(|line| is_balanced(attribute, &line.tokens)),
    );

    let mut splits = Vec::new();
    let mut unsplit_conditions = HashSet::default();
    for (line, columns) in &long_lines {
        let splitter = Splitter { attribute, expressions: &expressions, columns, line_width };
        let mut rows = Vec::new();
        if is_balanced(attribute, &line.tokens) {
            splitter.split_fully(line.clone(), &mut rows);
        }

        // If most of the line is one string, the new lines would cost more than they gain.
        let widest = rows.iter().map(|row| columns.width(row)).max().unwrap_or(columns.width(line));
        let condition = condition_of(attribute, line);
        if widest <= line_width || 3 * widest <= 2 * columns.width(line) {
            splits.push((condition, rows));
        } else {
            unsplit_conditions.extend(condition);
        }
    }

    // A condition that is split in one row, and not in a similar one, is harder to read than before.
    let mut edits = Vec::new();
    for (condition, rows) in splits {
        if condition.is_none_or(|condition| !unsplit_conditions.contains(&condition)) {
            row::add_edits(attribute.doc, &rows, &mut edits);
        }
    }
    edits
}

/// If `&&` or `||` joins a line with the one above or below, returns the first token of the item that has them.
fn condition_of(attribute: &Attribute, line: &Row) -> Option<usize> {
    let Parent::Bracket(bracket) = line.parent else { return None };
    let tokens = attribute.doc.tokens;
    let has_operator_at = |edge: usize| {
        let before = tokens[..edge].iter().rfind(|token| !is_trivia(token.kind));
        let after = tokens[edge..].iter().find(|token| !is_trivia(token.kind));
        before.into_iter().chain(after).any(|token| matches!(token.kind, T::AndAnd | T::OrOr))
    };

    let start =
        bracket.items_in(&line.tokens).first().map_or(bracket.open, |item| item.tokens.start);
    (has_operator_at(line.tokens.start) || has_operator_at(line.tokens.end)).then_some(start)
}

/// Returns `line` as a row if it is long, and not pinned.
fn measure_if_long<'a>(
    attribute: &'a Attribute,
    line: &Line,
    line_width: usize,
) -> Option<(Row<'a>, Columns)> {
    let doc = attribute.doc;
    let ends_in_break = doc.tokens[line.tokens.end - 1].kind == T::Newline;
    let tokens = line.tokens.start..line.tokens.end - usize::from(ends_in_break);

    // A line has at least as many bytes as columns, which rules out most lines.
    let line_start = doc.tokens[..tokens.start].last().map_or(0, |token| token.span.end);
    let bytes = doc.tokens[line.tokens.end - 1].span.end - line_start;
    if bytes as usize <= line_width || line.is_pinned || tokens.is_empty() {
        return None;
    }

    let parent = match attribute.brackets.around(tokens.start) {
        Some(bracket) => Parent::Bracket(bracket),
        None if attribute.one_line_body.is_some() => Parent::BodyOfBlock,
        None => Parent::Body,
    };
    let columns = Columns::of(doc, tokens.clone());
    let row = Row::of_line(doc, tokens, parent);
    (columns.width(&row) > line_width).then_some((row, columns))
}

/// Checks whether every bracket in `tokens` opens and closes in them.
fn is_balanced(attribute: &Attribute, tokens: &Range<usize>) -> bool {
    let mut depth = 0;
    for token in &attribute.doc.tokens[tokens.clone()] {
        depth += token.kind.nesting();
        if depth < 0 {
            return false;
        }
    }
    depth == 0
}

/// Parses the smallest expressions that contain the long `lines`. The whole value is often much larger.
fn parse_expressions<'a>(
    attribute: &Attribute,
    lines: impl Iterator<Item = &'a Row<'a>>,
) -> Expressions {
    let mut roots = Vec::new();
    for line in lines.filter(|line| has_bracket_or_logic(attribute, line)) {
        let Parent::Bracket(bracket) = line.parent else {
            roots.push((attribute.value.clone(), Place::Open));
            continue;
        };

        let place = match bracket.kind {
            Kind::For(_) => {
                roots.push((bracket.open..bracket.close + 1, Place::Open));
                continue;
            }
            Kind::Call | Kind::Index | Kind::Parentheses if bracket.items.len() == 1 => {
                Place::Enclosed
            }
            _ => Place::Open,
        };
        roots.extend(bracket.items_in(&line.tokens).iter().map(|item| (item.value(), place)));
    }

    // A root that is inside of another one is parsed with it.
    sort::by_key(&mut roots, |(tokens, _)| (tokens.start, Reverse(tokens.end)));
    let mut expressions = Expressions::default();
    let mut parsed_end = 0;
    for (tokens, place) in roots {
        if tokens.start >= parsed_end {
            parsed_end = tokens.end;
            expressions.add(attribute.doc, tokens, place);
        }
    }
    expressions
}

/// Checks whether `line` has a token, outside of strings, without which no expression is split.
fn has_bracket_or_logic(attribute: &Attribute, line: &Row) -> bool {
    let tokens = attribute.doc.tokens;

    let mut at = line.tokens.start;
    while at < line.tokens.end {
        if tokens[at].kind.opens() || matches!(tokens[at].kind, T::Question | T::AndAnd | T::OrOr) {
            return true;
        }
        at = skip_template(tokens, at);
    }
    false
}

/// The splitting of one long line. Its methods return `None` for a row that stays as it is.
struct Splitter<'a> {
    attribute: &'a Attribute<'a>,
    expressions: &'a Expressions,
    columns: &'a Columns,
    line_width: usize,
}

impl<'a> Splitter<'a> {
    /// Splits `row` and its parts while they are long, and adds the results to `rows`.
    fn split_fully(&self, row: Row<'a>, rows: &mut Vec<Row<'a>>) {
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
    fn split(&self, row: &Row<'a>) -> Option<Vec<Row<'a>>> {
        match row.parent {
            Parent::Unbalanced => None,
            Parent::Body => self.split_expression(row, &self.attribute.value),
            Parent::BodyOfBlock => {
                let Opened { head, inside, tail } =
                    row.open(self.attribute.one_line_body.clone()?, Parent::Body);
                Some(vec![head, inside, tail])
            }
            Parent::NewParentheses => self.split_at_operators(row, &row.tokens),
            Parent::Operation => self.split_operand(row),
            Parent::Bracket(bracket) => match (bracket.kind, bracket.items_in(&row.tokens)) {
                (Kind::For(clauses), _) => self.split_in_for(row, bracket, clauses),
                (Kind::Object, [item]) => self.split_expression(row, &item.value()),
                (Kind::List | Kind::Call, [first, .., last])
                    if row.holds(&(first.tokens.start..last.tokens.end)) =>
                {
                    // The author has grouped the items if there are others in another row.
                    let holds_all = bracket.items_in(&row.tokens).len() == bracket.items.len();
                    holds_all.then(|| self.split_items(row, bracket))
                }
                _ => self.split_operand(row),
            },
        }
    }

    /// Splits a row that holds one expression, with at most an operator or a comma on each side.
    fn split_operand(&self, row: &Row<'a>) -> Option<Vec<Row<'a>>> {
        let Range { start, end } = row.tokens;
        let inner_start = start + usize::from(self.is_operator(start));
        let inner_end = end - usize::from(self.is_operator(end - 1));

        // `-a` starts with an operator, and `a.*` ends with one.
        let candidates = [start..end, start..inner_end, inner_start..end, inner_start..inner_end];
        let tokens =
            candidates.into_iter().find(|tokens| self.expressions.get(tokens).is_some())?;

        if self.expressions.get(&tokens)?.place == Place::Fixed {
            return None;
        }
        self.split_expression(row, &tokens)
    }

    fn split_in_for(
        &self,
        row: &Row<'a>,
        bracket: &'a Bracket,
        clauses: Clauses,
    ) -> Option<Vec<Row<'a>>> {
        let doc = self.attribute.doc;
        let header = doc.next_code(bracket.open)?..clauses.colon + 1;
        let value_start = clauses.arrow.unwrap_or(clauses.colon) + 1;
        let value = self.code_in(value_start..clauses.filter.unwrap_or(bracket.close));

        if let Some(keyword) = clauses.filter {
            if row.holds(&(value.start..keyword + 1)) {
                return Some(row.cut([keyword], row.parent));
            }
            if row.tokens.start == keyword {
                let filter = self.code_in(keyword + 1..bracket.close);
                let is_logic = matches!(self.expressions.get(&filter)?.shape, Shape::Logic(_));
                return if is_logic && row.holds(&filter) {
                    self.split_at_operators(row, &filter)
                } else {
                    None
                };
            }
        }

        if row.holds(&(header.start..value.end)) {
            if self.can_open(row, &value) {
                return self.split_expression(row, &value);
            }
            return Some(row.cut([header.end], row.parent));
        }

        let key_start = doc.next_code(clauses.colon)?;
        if clauses.arrow.is_some()
            && row.tokens.start >= clauses.colon
            && row.holds(&(key_start..value.end))
        {
            return self.split_expression(row, &value);
        }
        self.split_operand(row)
    }

    /// Splits `row` in the expression with these `tokens`.
    fn split_expression(&self, row: &Row<'a>, tokens: &Range<usize>) -> Option<Vec<Row<'a>>> {
        let expression = self.expressions.get(tokens).filter(|_| row.holds(tokens))?;

        match &expression.shape {
            Shape::Collection | Shape::Parentheses => self.split_brackets(row, tokens.start),
            Shape::Call { open, trailing_argument } => match trailing_argument {
                Some(argument) if self.stays_in_line(row, argument, *open) => {
                    self.split_expression(row, argument)
                }
                _ => self.split_brackets(row, *open),
            },
            Shape::Operation(operand) => self.split_expression(row, operand),
            Shape::Conditional { .. } | Shape::Logic(_) => match expression.place {
                Place::Enclosed => self.split_at_operators(row, tokens),
                Place::Open | Place::Fixed => Some(row.parenthesize(tokens.clone())),
            },
        }
    }

    /// Checks whether the trailing `argument` of the call that opens with the token `open` starts in the line of
    /// the call. A call only does so as the only argument: `toset(concat(`.
    fn stays_in_line(&self, row: &Row, argument: &Range<usize>, open: usize) -> bool {
        match self.expressions.get(argument).map(|it| &it.shape) {
            Some(Shape::Call { open: inner, .. }) => {
                argument.start == open + 1 && self.fits_up_to(row, *inner)
            }
            _ => self.can_open(row, argument),
        }
    }

    /// Checks whether these `tokens` are a collection that can be split, and whose first bracket fits into `row`.
    fn can_open(&self, row: &Row, tokens: &Range<usize>) -> bool {
        let is_collection =
            self.expressions.get(tokens).is_some_and(|it| matches!(it.shape, Shape::Collection));
        is_collection && self.fits_up_to(row, tokens.start)
    }

    /// Splits `row` inside of the brackets that open with the token `open`.
    fn split_brackets(&self, row: &Row<'a>, open: usize) -> Option<Vec<Row<'a>>> {
        let bracket = self.attribute.brackets.opened_by(open)?;
        let Opened { head, mut inside, tail } =
            row.open(open + 1..bracket.close, Parent::Bracket(bracket));
        inside.gets_comma = bracket.kind == Kind::List && !bracket.is_json;

        let mut rows = vec![head];
        match bracket.kind {
            Kind::List | Kind::Call | Kind::Object => {
                rows.extend(self.split_items(&inside, bracket));
            }
            Kind::For(_) | Kind::Parentheses | Kind::Index => rows.push(inside),
        }
        rows.push(tail);
        Some(rows)
    }

    /// Splits a row with all items of `bracket` into one row per item. Numbers fill their rows instead.
    fn split_items(&self, row: &Row<'a>, bracket: &'a Bracket) -> Vec<Row<'a>> {
        let tokens = self.attribute.doc.tokens;
        let starts: Vec<usize> = bracket.items.iter().map(|item| item.tokens.start).collect();

        let is_number =
            |item: &Item| item.tokens.len() == 1 && tokens[item.tokens.start].kind == T::Number;
        if bracket.kind == Kind::List && bracket.items.iter().all(is_number) {
            return self.fill(row, &starts);
        }

        let mut rows = row.cut(starts[1..].iter().copied(), row.parent);
        if bracket.kind == Kind::Object && !bracket.is_json {
            // Step 1 will remove the commas, so they do not count.
            for (row, item) in rows.iter_mut().zip(&bracket.items) {
                row.tokens.end = item.tokens.end;
            }
        }
        rows
    }

    /// Splits `row` before some of the tokens `starts`, so that each part has as many items as fit.
    fn fill(&self, row: &Row<'a>, starts: &[usize]) -> Vec<Row<'a>> {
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
    fn split_at_operators(&self, row: &Row<'a>, tokens: &Range<usize>) -> Option<Vec<Row<'a>>> {
        let starts = match &self.expressions.get(tokens)?.shape {
            Shape::Logic(starts) => starts.clone(),
            Shape::Conditional { question, colon, .. } => {
                self.colons_of_chain(row, tokens).unwrap_or_else(|| vec![*question, *colon])
            }
            _ => return None,
        };
        Some(row.cut(starts, Parent::Operation))
    }

    /// Returns the colons of `a ? b : c ? d : e`, if each condition fits into a row with its result.
    fn colons_of_chain(&self, row: &Row, conditional: &Range<usize>) -> Option<Vec<usize>> {
        let mut colons = Vec::new();
        let mut row_start = row.tokens.start;
        let mut rest = conditional;
        while let Some(Shape::Conditional { colon, false_branch, .. }) =
            self.expressions.get(rest).map(|it| &it.shape)
        {
            if self.columns.width_of_part(row, row_start..*colon) > self.line_width {
                return None;
            }
            colons.push(*colon);
            row_start = *colon;
            rest = false_branch;
        }
        (colons.len() > 1).then_some(colons)
    }

    /// Checks whether `row` would fit if it ended with this token.
    fn fits_up_to(&self, row: &Row, token: usize) -> bool {
        self.columns.width_of_part(row, row.tokens.start..token + 1) <= self.line_width
    }

    fn is_operator(&self, token: usize) -> bool {
        let kind = self.attribute.doc.tokens[token].kind;
        kind.is_binary_operator() || matches!(kind, T::Question | T::Colon | T::Comma | T::Ellipsis)
    }

    /// Returns `tokens` without the comments, line breaks and `...` around an expression.
    fn code_in(&self, mut tokens: Range<usize>) -> Range<usize> {
        let is_code = |token: &usize| {
            let kind = self.attribute.doc.tokens[*token].kind;
            !is_trivia(kind) && kind != T::Ellipsis
        };
        let start = tokens.clone().find(is_code).unwrap_or(tokens.start);
        start..tokens.rfind(is_code).unwrap_or(start) + 1
    }
}
