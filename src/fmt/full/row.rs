//! Rows: the lines that a long line would be split into, and their widths.

use super::brackets::BracketPair;
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use std::ops::Range;

/// Number of spaces that the layout adds for the contents of brackets.
const INDENT: usize = 2;

/// A long line, or a part of it that would be a line of its own.
#[derive(Clone)]
pub(super) struct SplitRow<'a> {
    pub(super) tokens: Range<usize>,
    pub(super) parent: RowParent<'a>,
    /// Whether the step for punctuation will add a comma to it, as to the last row in a list.
    pub(super) gets_comma: bool,
    /// The number of spaces before it.
    indent: usize,
    new_parenthesis: Option<NewParenthesis>,
}

/// What directly contains the tokens of a row, which decides how it is split further.
#[derive(Clone, Copy)]
pub(super) enum RowParent<'a> {
    /// A body: the row is an attribute.
    Body,
    /// The body around a block that is in one line: the row is this block.
    BodyOfBlock,
    Bracket(&'a BracketPair),
    /// New parentheses: the row is the expression that needs them.
    NewParentheses,
    /// A conditional, `&&` or `||`: the row is an operand with its operator.
    Operation,
    /// Nothing, because the row opens or closes a bracket. It is not split further.
    Unbalanced,
}

/// A parenthesis that is added to a row.
#[derive(Clone, Copy)]
enum NewParenthesis {
    /// `(` after the tokens of the row.
    Opening,
    /// `)` before the tokens of the row.
    Closing,
}

/// A row that is split after an opening and before a closing bracket.
pub(super) struct OpenedRow<'a> {
    /// The tokens up to and including the opening bracket.
    pub(super) head: SplitRow<'a>,
    pub(super) inside: SplitRow<'a>,
    /// The tokens from the closing bracket on.
    pub(super) tail: SplitRow<'a>,
}

impl<'a> SplitRow<'a> {
    /// Creates the row for a whole line, whose `tokens` do not include its line break.
    pub(super) fn of_line(
        doc: &TokenDocument,
        tokens: Range<usize>,
        parent: RowParent<'a>,
    ) -> Self {
        let indent = doc.tokens[tokens.start].span.start as usize - doc.line_start(tokens.start);
        Self { tokens, parent, gets_comma: false, indent, new_parenthesis: None }
    }

    /// Splits the row before each of the tokens `starts`. All parts have its indentation.
    pub(super) fn cut(
        &self,
        starts: impl IntoIterator<Item = usize>,
        parent: RowParent<'a>,
    ) -> Vec<Self> {
        let mut rows = Vec::new();
        let mut start = self.tokens.start;
        for end in starts {
            rows.push(Self { tokens: start..end, parent, gets_comma: false, ..*self });
            start = end;
        }
        rows.push(Self { tokens: start..self.tokens.end, parent, ..*self });
        rows
    }

    /// Moves the tokens `inside` of a pair of brackets into an indented row.
    pub(super) fn open(&self, inside: Range<usize>, parent: RowParent<'a>) -> OpenedRow<'a> {
        let edge = Self { parent: RowParent::Unbalanced, tokens: self.tokens.clone(), ..*self };
        OpenedRow {
            head: Self { tokens: self.tokens.start..inside.start, gets_comma: false, ..edge },
            tail: Self { tokens: inside.end..self.tokens.end, ..edge },
            inside: Self {
                tokens: inside,
                parent,
                gets_comma: false,
                indent: self.indent + INDENT,
                ..edge
            },
        }
    }

    /// Moves the tokens of an `expression` into an indented row, between new parentheses.
    pub(super) fn parenthesize(&self, expression: Range<usize>) -> Vec<Self> {
        let OpenedRow { mut head, inside, mut tail } =
            self.open(expression, RowParent::NewParentheses);
        head.new_parenthesis = Some(NewParenthesis::Opening);
        tail.new_parenthesis = Some(NewParenthesis::Closing);
        vec![head, inside, tail]
    }

    /// Checks whether all of `tokens` are in the row.
    pub(super) fn holds(&self, tokens: &Range<usize>) -> bool {
        self.tokens.start <= tokens.start && tokens.end <= self.tokens.end
    }
}

/// Adds the edits that turn a line into `rows`.
pub(super) fn add_edits(doc: &TokenDocument, rows: &[SplitRow], edits: &mut Vec<Edit>) {
    // Several insertions at one offset keep their order.
    let mut insert_before = |token: usize, text: &str| {
        edits.push(Edit::insert(doc.tokens[token - 1].span.end as usize, text));
    };

    for (index, row) in rows.iter().enumerate() {
        if index > 0 {
            insert_before(row.tokens.start, doc.line_break);
        }
        match row.new_parenthesis {
            Some(NewParenthesis::Opening) => insert_before(row.tokens.end, " ("),
            Some(NewParenthesis::Closing) => insert_before(row.tokens.start, ")"),
            None => {}
        }
    }
}

/// The columns of the tokens of one line, without its indentation and the spaces that align `=`.
pub(super) struct TokenColumns {
    /// The index of the first token.
    first: usize,
    /// The columns that each token covers.
    of_tokens: Vec<Range<usize>>,
}

impl TokenColumns {
    pub(super) fn measure(doc: &TokenDocument, line: Range<usize>) -> Self {
        let mut of_tokens = Vec::with_capacity(line.len());
        let mut column = 0;
        let mut previous_end = doc.tokens[line.start].span.start;
        for token in &doc.tokens[line.clone()] {
            let has_space_before = token.span.start > previous_end;
            let start = column + usize::from(has_space_before);
            column = start + token.text(doc.text).chars().count();
            previous_end = token.span.end;
            of_tokens.push(start..column);
        }
        Self { first: line.start, of_tokens }
    }

    /// Returns the width of `row` after the layout.
    pub(super) fn width(&self, row: &SplitRow) -> usize {
        let Range { start, end } = row.tokens;

        // A new parenthesis has the same space beside it as the expression that it replaces in the row.
        let code_width = match row.new_parenthesis {
            None => self.of_token(end - 1).end - self.of_token(start).start,
            Some(NewParenthesis::Opening) => {
                self.of_token(end).start - self.of_token(start).start + 1
            }
            Some(NewParenthesis::Closing) => {
                self.of_token(end - 1).end - self.of_token(start - 1).end + 1
            }
        };
        row.indent + code_width + usize::from(row.gets_comma)
    }

    /// Returns the width that `row` would have if it only had these `tokens`.
    pub(super) fn width_of_part(&self, row: &SplitRow, tokens: Range<usize>) -> usize {
        let gets_comma = row.gets_comma && tokens.end == row.tokens.end;
        self.width(&SplitRow { tokens, gets_comma, ..*row })
    }

    fn of_token(&self, token: usize) -> &Range<usize> {
        &self.of_tokens[token - self.first]
    }
}
