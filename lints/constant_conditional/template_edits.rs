//! Deletes directives and interpolations from a template, and proves that its text stays the same.
//!
//! Text can change its meaning when the tags around it go: a `~` strips other whitespace, a `<<-` heredoc loses other
//! indentation, or `$` meets `{`. So the template is parsed again after the deletions, and compared with the result
//! that it should have.

use super::fixes::around;
use super::places::ConstantCondition;
use crate::diagnostic::edit::{Edit, apply};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::{span_in_tree, without_parentheses};
use crate::syntax::template_parts::{TemplatePart, heredoc_parts, quoted_parts};
use hcl_edit::Span as _;
use hcl_edit::expr::Expression;
use hcl_edit::template::{IfDirective, Interpolation, Template};
use std::ops::Range;
use std::ptr;

/// Returns the branch of a directive that is taken, and the branch that is skipped. Only `else` can be missing.
pub(super) fn branches<'e>(
    directive: &'e IfDirective,
    condition: &ConstantCondition<'_>,
) -> (Option<&'e Template>, Option<&'e Template>) {
    let if_true = Some(&directive.if_expr.template);
    let if_false = directive.else_expr.as_ref().map(|otherwise| &otherwise.template);
    if condition.value { (if_true, if_false) } else { (if_false, if_true) }
}

/// Returns the deletions that leave only the `taken` branch of a `directive` in a `template`.
pub(super) fn resolve_directive(
    tree: &ValueTree<'_>,
    template: &Expression,
    directive: &IfDirective,
    taken: Option<&Template>,
) -> Option<Vec<Span>> {
    let whole = Span::from(directive.span()?);
    let deletions = match taken.and_then(span_of_elements) {
        Some(kept) => around(whole, kept).to_vec(),
        None => vec![whole],
    };

    let is_true = taken.is_some_and(|taken| ptr::eq(taken, &raw const directive.if_expr.template));
    let change = TemplateChange::Directive { directive, is_true };

    // A tag with `~` is usually alone on its line, and strips that line from the text.
    let with_lines =
        deletions.iter().map(|span| with_blank_rest_of_lines(tree.source(), *span)).collect();
    let with_spaces =
        deletions.iter().map(|span| with_stripped_spaces(tree.source(), *span)).collect();
    [deletions, with_lines, with_spaces]
        .into_iter()
        .find(|deletions| keeps_text(tree, template, change, deletions))
}

/// Returns the deletions that replace an `interpolation` in a `template` with the content of a quoted `string`.
pub(super) fn inline_string(
    tree: &ValueTree<'_>,
    template: &Expression,
    interpolation: &Interpolation,
    string: &Expression,
) -> Option<Vec<Span>> {
    let string = without_parentheses(string);
    if !string.is_str() && !string.is_string_template() {
        return None;
    }

    let quoted = span_in_tree(string);
    let content = Span { start: quoted.start + 1, end: quoted.end - 1 };
    let deletions = around(interpolation.span()?.into(), content).to_vec();

    let change = TemplateChange::Interpolation { expression: &interpolation.expr, string };
    keeps_text(tree, template, change, &deletions).then_some(deletions)
}

/// The part of a template that a fix replaces with its result.
#[derive(Clone, Copy)]
enum TemplateChange<'e> {
    Directive { directive: &'e IfDirective, is_true: bool },
    Interpolation { expression: &'e Expression, string: &'e Expression },
}

/// A part of a template in a form that can be compared. Text is never next to other text.
#[derive(PartialEq, Eq)]
enum TemplatePiece {
    Text(String),
    Value(Fingerprint),
    If(Fingerprint),
    For(Fingerprint),
    Else,
    End,
}

/// Checks whether the `deletions` have no other effect on a `template` than the `change`.
fn keeps_text(
    tree: &ValueTree<'_>,
    template: &Expression,
    change: TemplateChange<'_>,
    deletions: &[Span],
) -> bool {
    let expected = pieces_of(template, tree.source(), Some(change));

    // `"${x}"` is the value of `x` itself, and no longer a string.
    let is_one_value = match &expected[..] {
        [TemplatePiece::Value(_)] => true,
        [TemplatePiece::Value(_), TemplatePiece::Text(end)] => {
            tree.has_added_line_break() && end == "\n"
        }
        _ => false,
    };
    let was_one_value =
        matches!(pieces_of(template, tree.source(), None)[..], [TemplatePiece::Value(_)]);
    if is_one_value && !was_one_value {
        return false;
    }

    let Some(source) = source_after(tree, template, deletions) else { return false };
    let Some(edited) = ValueTree::of_text(&source) else { return false };
    pieces_of(edited.expression(), &source, None) == expected
}

/// Returns the source of a `template` after the `deletions`.
fn source_after(tree: &ValueTree<'_>, template: &Expression, deletions: &[Span]) -> Option<String> {
    let whole = span_in_tree(template);
    let rest_of_tree = around(Span::new(0, tree.source().len()), whole);

    let edits: Vec<Edit> =
        deletions.iter().copied().chain(rest_of_tree).map(Edit::delete).collect();
    apply(tree.source(), &edits)
}

/// Returns the pieces of a string or heredoc that was parsed from `source`, after a `change`.
fn pieces_of(
    template: &Expression,
    source: &str,
    change: Option<TemplateChange<'_>>,
) -> Vec<TemplatePiece> {
    let mut collector = PieceCollector { source, change, pieces: Vec::new() };
    collector.add_template(template);
    collector.pieces
}

struct PieceCollector<'a> {
    source: &'a str,
    change: Option<TemplateChange<'a>>,
    pieces: Vec<TemplatePiece>,
}

impl PieceCollector<'_> {
    fn add_template(&mut self, template: &Expression) {
        match template {
            Expression::String(text) => self.add_text(text),
            Expression::StringTemplate(elements) => {
                self.add_parts(&quoted_parts(elements, self.source));
            }
            Expression::HeredocTemplate(heredoc) => {
                self.add_parts(&heredoc_parts(heredoc, self.source));
            }
            other => self.pieces.push(TemplatePiece::Value(Fingerprint::of(other))),
        }
    }

    fn add_parts(&mut self, parts: &[TemplatePart<'_>]) {
        for part in parts {
            match part {
                TemplatePart::Literal(text) => self.add_text(text),
                TemplatePart::Interpolation(value) => self.add_interpolation(value),
                TemplatePart::If { directive, yes, no } => {
                    self.add_if(directive, yes, no.as_deref().unwrap_or_default());
                }
                TemplatePart::For { directive, body } => {
                    self.pieces.push(TemplatePiece::For(Fingerprint::of(
                        &directive.for_expr.collection_expr,
                    )));
                    self.add_parts(body);
                    self.pieces.push(TemplatePiece::End);
                }
            }
        }
    }

    fn add_interpolation(&mut self, value: &Expression) {
        if let Some(TemplateChange::Interpolation { expression, string }) = self.change
            && ptr::eq(expression, value)
        {
            self.add_template(string);
        } else {
            self.pieces.push(TemplatePiece::Value(Fingerprint::of(value)));
        }
    }

    fn add_if(
        &mut self,
        directive: &IfDirective,
        if_true: &[TemplatePart<'_>],
        if_false: &[TemplatePart<'_>],
    ) {
        if let Some(TemplateChange::Directive { directive: resolved, is_true }) = self.change
            && ptr::eq(resolved, directive)
        {
            self.add_parts(if is_true { if_true } else { if_false });
            return;
        }

        self.pieces.push(TemplatePiece::If(Fingerprint::of(&directive.if_expr.cond_expr)));
        self.add_parts(if_true);
        self.pieces.push(TemplatePiece::Else);
        self.add_parts(if_false);
        self.pieces.push(TemplatePiece::End);
    }

    fn add_text(&mut self, text: &str) {
        if let Some(TemplatePiece::Text(previous)) = self.pieces.last_mut() {
            previous.push_str(text);
        } else if !text.is_empty() {
            self.pieces.push(TemplatePiece::Text(text.to_owned()));
        }
    }
}

/// Returns the span from the first to the last element of a branch, unless the branch is empty.
fn span_of_elements(branch: &Template) -> Option<Span> {
    let first = branch.iter().next()?.span()?;
    let last = branch.iter().last()?.span()?;
    Some(Span::new(first.start, last.end))
}

/// Extends a span to the start of its first line and past the end of its last line, where these are blank.
fn with_blank_rest_of_lines(source: &str, span: Span) -> Span {
    let before = source[..span.start as usize].trim_end_matches([' ', '\t']);
    let start = if before.ends_with('\n') { before.len() } else { span.start as usize };

    let after = source[span.end as usize..].trim_start_matches([' ', '\t', '\r']);
    let end = match after.strip_prefix('\n') {
        Some(next_lines) => source.len() - next_lines.len(),
        None => span.end as usize,
    };
    Span::new(start, end)
}

/// Extends a span over the spaces that the `~` of a tag at its start or its end strips.
fn with_stripped_spaces(source: &str, span: Span) -> Span {
    let Range { mut start, mut end } = span.range();
    if source[span.range()].starts_with("%{~") {
        start = source[..start].trim_end().len();
    }
    if source[span.range()].ends_with("~}") {
        end = source.len() - source[end..].trim_start().len();
    }
    Span::new(start, end)
}
