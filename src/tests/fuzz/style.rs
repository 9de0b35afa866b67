//! The full style: it is never rejected, is stable, and keeps comments and trees.

use super::comments::comments;
use crate::fmt::{Formatted, Formatter};
use crate::project::{FormatMode, FormatOutcome, Overrides, Project};
use crate::source::file_types::FileType;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{is_trivia, span_of};
use crate::syntax::native::Reader;
use crate::syntax::parse::expression;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::visit::{Visit, visit_expr};
use hcl_edit::expr::Expression;
use std::mem::{Discriminant, discriminant};

/// Checks all of these properties for `text`, at a width that depends on it.
pub(crate) fn assert_full_style_is_stable(text: &str) {
    assert_stable_at_width(text, 10 + text.len() % 50);
}

/// Checks all of these properties for `text` at one width.
pub(crate) fn assert_stable_at_width(text: &str, line_width: usize) {
    let standard = match Formatter::default().format(text, FileType::HCL, <_>::default()) {
        Formatted::Unchanged => text.to_owned(),
        Formatted::Changed(out) => out,
        Formatted::Invalid(_) | Formatted::Rejected(_) => return,
    };
    let Some(full) = in_full_style(text, line_width) else { return };

    assert_eq!(comments(&standard, FileType::HCL), comments(&full, FileType::HCL), "{full}");
    assert_eq!(words(&standard), words(&full), "{full}");
    assert!(trees(&standard) == trees(&full), "the trees differ: {full}");
    assert_eq!(in_full_style(&full, line_width), None, "not stable: {full}");

    let again = Formatter::default().format(&full, FileType::HCL, <_>::default());
    assert_eq!(again, Formatted::Unchanged, "not in the standard style: {full}");
}

/// Returns `text` in the full style, or `None` if it does not change.
fn in_full_style(text: &str, line_width: usize) -> Option<String> {
    let config = format!("[fmt]\ncanonical = false\nstyle = \"full\"\nline-width = {line_width}\n");
    let files =
        [("/memory/a.hcl".into(), text.to_owned()), ("/memory/rf-lint.toml".into(), config)];
    let project = Project::in_memory(files, Overrides::default()).expect("a valid configuration");

    project.format(FormatMode::Diff).into_iter().find_map(|outcome| match outcome {
        FormatOutcome::Diff(change) => Some(change.after.text),
        FormatOutcome::Skipped(..)
        | FormatOutcome::TakenForGenerated(..)
        | FormatOutcome::IgnoredDirective { .. } => None,
        other => panic!("{other:?}"),
    })
}

/// Returns the tokens that the style must keep. It may change line breaks and some punctuation.
fn words(text: &str) -> Vec<&str> {
    use TokenKind::{CloseParen, Colon, Comma, Equal, OpenParen};

    let is_kept = |token: &Token| {
        !is_trivia(token.kind)
            && !matches!(token.kind, Comma | Colon | Equal | OpenParen | CloseParen)
    };
    lex(text).into_iter().filter(is_kept).map(|token| token.text(text)).collect()
}

/// Returns the shapes of all values, as far as hcl-edit can parse them.
fn trees(text: &str) -> Shapes {
    let mut reader = Reader::default();
    assert_eq!(reader.read(text), [], "{text}");

    let mut shapes = Shapes::default();
    let items = (0..reader.outline.len()).map(|index| reader.outline.item(index));
    for attribute in items.filter(|item| !item.is_block()) {
        let value = span_of(&reader.tokens[attribute.inside(&reader.tokens)]);
        if let Some(tree) = expression(&text[value.range()]) {
            shapes.visit_expr(&tree);
        }
    }
    shapes
}

/// The kind of each expression except for parentheses, followed by those in it and by `None`.
#[derive(Default, PartialEq)]
struct Shapes(Vec<Option<Discriminant<Expression>>>);

impl Visit for Shapes {
    fn visit_expr(&mut self, node: &Expression) {
        if let Expression::Parenthesis(parentheses) = node {
            self.visit_expr(parentheses.inner());
        } else {
            self.0.push(Some(discriminant(node)));
            visit_expr(self, node);
            self.0.push(None);
        }
    }
}
