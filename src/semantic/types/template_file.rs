//! A file that `templatefile` reads, parsed once for all calls.
//!
//! Most of a template is the literal text between its interpolations and directives, which hcl-edit parses
//! slowly. So there are three texts: the file, the file wrapped in a heredoc to make it an expression, and an
//! excerpt of that heredoc without the literal text. Only the excerpt gets a tree.

use super::infer::Inference;
use super::scope::InferenceScope;
use super::source::InferredValue;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::duplicates::ObjectKeys;
use crate::syntax::literal::span_of;
use crate::syntax::recent_trees;
use crate::syntax::template::JsonTemplate;
use crate::syntax::template_parts::file_parts;
use crate::syntax::token::TokenKind;
use crate::syntax::validator::check_value;
use hcl_edit::expr::Expression;
use std::ops::Range;
use std::sync::Arc;

/// A parsed template.
pub(crate) struct TemplateFile {
    text: Arc<str>,
    /// The offset of the text in the heredoc, which is not kept.
    start_in_heredoc: u32,
    /// The heredoc without its literal text.
    excerpt: HeredocExcerpt,
    /// Whether it consists of one interpolation, whose value is then the result.
    pub(super) is_one_interpolation: bool,
    /// The tree of [`Self::source`], or the span of the first syntax error. There is no tree if the file
    /// cannot be read or is too large, or if hcl-edit does not support it as a heredoc.
    pub(super) tree: Result<Option<Arc<Expression>>, Span>,
}

impl TemplateFile {
    /// Maximum size in bytes of a template that is read.
    pub(crate) const MAX_SIZE: usize = 1 << 20;

    /// Parses the text of a file, if it could be read.
    pub(crate) fn new(content: Option<Arc<str>>) -> Self {
        let is_read = content.is_some();
        let text = content.unwrap_or_default();

        // Unlike `file`, `templatefile` drops a byte order mark.
        let text = text.strip_prefix('\u{feff}').map(Arc::from).unwrap_or(text);

        let heredoc = JsonTemplate::of(&text);
        let mut events = ObjectKeys::new(&heredoc.text, &heredoc.tokens);
        let errors = check_value(&heredoc.text, &heredoc.tokens, &mut events);

        let only_interpolation = heredoc.interpolation().ok().map(span_of);
        let excerpt = match only_interpolation {
            Some(span) => HeredocExcerpt::of_span(&heredoc.text, span),
            None => HeredocExcerpt::without_literal_text(&heredoc),
        };

        let tree = match errors.first() {
            // Only heredocs forbid a carriage return without a line feed. In a file, HCL takes it and all
            // that follows as literal text.
            Some(error) if heredoc.text.get(error.span.range()) == Some("\r") => Ok(None),
            Some(error) => Err(error.span),
            None if is_read => Ok(recent_trees::expression(&excerpt.text)),
            None => Ok(None),
        };

        let is_one_interpolation = only_interpolation.is_some();
        let start_in_heredoc = heredoc.tokens.first().map_or(0, |opening| opening.span.end);
        Self { text, start_in_heredoc, excerpt, is_one_interpolation, tree }
    }

    /// Returns the tree of its directives and interpolations, unless it has a syntax error or is not read.
    pub(crate) fn tree(&self) -> Option<ValueTree<'_>> {
        let Ok(Some(expression)) = &self.tree else { return None };
        Some(ValueTree::of_parsed(self.source(), expression))
    }

    /// Returns `LINE:COLUMN` in the file for a span in [`Self::tree`].
    pub(crate) fn position_of(&self, span: Span) -> String {
        self.line_and_column(self.span_in_heredoc(span))
    }

    /// Checks whether it consists of one interpolation, like `${port}`, whose value is then the result.
    pub(crate) const fn is_one_interpolation(&self) -> bool {
        self.is_one_interpolation
    }

    /// Infers its expressions, for a scope that observes them.
    pub(crate) fn visit(&self, scope: &mut dyn InferenceScope) {
        if let Ok(Some(tree)) = &self.tree {
            super::infer(scope, tree, self.source(), &|span| span);
        }
    }

    /// Infers the result of the template from its `tree`. The spans of the problems are in the heredoc.
    pub(super) fn render(
        &self,
        tree: &Expression,
        scope: &mut dyn InferenceScope,
    ) -> InferredValue {
        let span_in_heredoc = |span| self.span_in_heredoc(span);
        let mut inference = Inference::new(scope, self.source(), &span_in_heredoc);

        let value = match tree {
            Expression::HeredocTemplate(heredoc) if !self.is_one_interpolation => {
                inference.render(&file_parts(&heredoc.template, &|range| self.literal_text(range)))
            }
            _ => inference.infer_expression(tree),
        };
        InferredValue { value, problems: inference.problems }
    }

    /// Returns the text in the file that a literal in the excerpt stands for.
    fn literal_text(&self, literal: Range<usize>) -> &str {
        self.text_at(self.span_in_heredoc(literal.into()))
    }

    /// Returns the text in the file at the span of a problem.
    pub(super) fn text_at(&self, Span { start, end }: Span) -> &str {
        self.text.get(self.offset_in_file(start)..self.offset_in_file(end)).unwrap_or_default()
    }

    /// Converts an offset in the heredoc, which adds a line before and after the text of the file.
    fn offset_in_file(&self, in_heredoc: u32) -> usize {
        (in_heredoc.saturating_sub(self.start_in_heredoc) as usize).min(self.text.len())
    }

    /// Checks whether the template has no tree, so that its expressions are not checked.
    pub(crate) fn is_unread(&self) -> bool {
        !matches!(self.tree, Ok(Some(_)))
    }

    /// Returns the text that the tree is parsed from.
    pub(super) fn source(&self) -> &str {
        &self.excerpt.text
    }

    /// Converts a span in [`Self::source`] to a span in the heredoc.
    fn span_in_heredoc(&self, span: Span) -> Span {
        Span {
            start: self.excerpt.offset_in_whole(span.start),
            end: self.excerpt.offset_in_whole(span.end),
        }
    }

    /// Returns `LINE:COLUMN` in the file for a span in the heredoc.
    pub(super) fn line_and_column(&self, span: Span) -> String {
        let before = self.text.get(..self.offset_in_file(span.start)).unwrap_or(&self.text);
        let line = before.matches('\n').count() + 1;
        let column = before.chars().rev().take_while(|c| *c != '\n').count() + 1;
        format!("{line}:{column}")
    }

    /// Checks whether the line of a span in the heredoc has a directive. The `%{http_code}` of curl is none.
    pub(super) fn has_directive_near(&self, span: Span) -> bool {
        let before = self.text.get(..self.offset_in_file(span.start)).unwrap_or(&self.text);
        let line = self.text.lines().nth(before.matches('\n').count()).unwrap_or_default();

        line.split("%{").skip(1).any(|rest| {
            let code = rest.trim_start_matches(['~', ' ']);
            ["if ", "for ", "else", "end"].iter().any(|keyword| code.starts_with(keyword))
        })
    }
}

/// A concatenation of parts of a text, whose offsets can be converted back to the whole text.
#[derive(Default)]
struct HeredocExcerpt {
    text: String,
    parts: Vec<ExcerptPart>,
}

/// Start offsets of one part of a [`HeredocExcerpt`].
struct ExcerptPart {
    in_excerpt: u32,
    in_whole: u32,
}

impl HeredocExcerpt {
    /// Returns the excerpt that consists of one part of a text.
    fn of_span(whole: &str, span: Span) -> Self {
        let mut excerpt = Self::default();
        excerpt.push(whole, span);
        excerpt
    }

    /// Returns the heredoc with a line break in place of each literal text outside of `${…}` and
    /// `%{…}`.
    fn without_literal_text(heredoc: &JsonTemplate) -> Self {
        let mut excerpt = Self::default();
        let mut start = 0;
        let mut depth = 0_usize;

        for token in &heredoc.tokens {
            match token.kind {
                TokenKind::OpenInterpolation | TokenKind::OpenDirective => depth += 1,
                TokenKind::CloseSequence => depth = depth.saturating_sub(1),
                TokenKind::HeredocText if depth == 0 => {
                    excerpt.push(&heredoc.text, Span { start, end: token.span.start });
                    excerpt.text.push('\n');
                    start = token.span.end;
                }
                _ => {}
            }
        }

        excerpt.push(&heredoc.text, Span::new(start as usize, heredoc.text.len()));
        excerpt
    }

    fn push(&mut self, whole: &str, part: Span) {
        self.parts.push(ExcerptPart { in_excerpt: self.text.len() as u32, in_whole: part.start });
        self.text.push_str(&whole[part.range()]);
    }

    /// Converts an offset in the excerpt to an offset in the whole text.
    fn offset_in_whole(&self, offset: u32) -> u32 {
        let started_parts = self.parts.partition_point(|part| part.in_excerpt <= offset);
        match self.parts[..started_parts].last() {
            Some(part) => part.in_whole + (offset - part.in_excerpt),
            None => offset,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::semantic::types::NoScope;

    #[test]
    fn the_result_has_the_literal_text_of_the_file() {
        for (text, expected) in [
            ("a\n$${b}", "a\n${b}"),
            ("é\r\n\r\n${1}${2}\n", "é\r\n\r\n12\n"),
            ("a ${b(\"${c}\")} d\n", "a \0 d\n"),
            ("a ${~1~}\n\n b", "a1\n b"),
            ("a%{ if a }b%{ endif }", "a\0"),
            ("%{ for n in [1, 2] ~}\n- ${n}\n%{ endfor ~}\n", "- 1\n- 2\n"),
            ("END ${<<E\nb\nE\n}", "END b\n"),
        ] {
            let template = TemplateFile::new(Some(text.into()));
            let tree = template.tree.clone().unwrap().unwrap();
            assert_eq!(template.render(&tree, &mut NoScope).value.text(), Some(expected), "{text}");
        }
    }

    #[test]
    fn positions_are_those_in_the_file() {
        let text = "é $${no}\n%{ if first ~}\nEND ${<<E\n${second}\nE\n}%{ endif }${third} .";
        let template = TemplateFile::new(Some(text.into()));
        assert!(matches!(template.tree, Ok(Some(_))));
        let position = |name: &str| {
            let start = template.source().find(name).unwrap();
            template.line_and_column(template.span_in_heredoc(Span::new(start, start + name.len())))
        };
        assert_eq!(["first", "second", "third"].map(position), ["2:7", "4:3", "6:14"]);
    }
}
