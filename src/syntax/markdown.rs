//! The blocks of HCL in a Markdown file, and the comments that apply to them.
//!
//! A comment applies to the next block of code:
//!
//! ````markdown
//! <!-- rf-lint: allow(legacy-index) -->
//! ```hcl
//! zone = var.zones.0
//! ```
//! ````

use super::lexer::BYTE_ORDER_MARK;
use crate::span::Span;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};
use std::mem;

/// The first words after a fence that mean HCL.
const LANGUAGES: [&str; 6] = ["hcl", "rf", "terraform", "tf", "tfvars", "tofu"];

/// What `rf` reads of a Markdown file.
#[derive(Default)]
pub(crate) struct MarkdownFile {
    pub(crate) blocks: Vec<CodeBlock>,
    pub(crate) comments: Vec<HtmlComment>,
}

/// A fenced block of HCL.
pub(crate) struct CodeBlock {
    /// One of [`LANGUAGES`].
    pub(crate) language: &'static str,
    /// The code without the indentation and the `>` of the blocks around it. Its lines end with `\n`.
    pub(crate) code: String,
    /// The offset of the opening fence.
    pub(crate) start: usize,
    /// The whole lines between the fences.
    pub(crate) lines: Span,
    line_starts: Vec<CodeLineStart>,
}

/// The offsets at which a line of a [`CodeBlock`] starts.
#[derive(Clone, Copy)]
struct CodeLineStart {
    in_code: usize,
    /// The offset in the file, after the indentation and the `>` that the code lacks.
    in_file: usize,
}

/// An HTML comment.
pub(crate) struct HtmlComment {
    /// The text between `<!--` and `-->`.
    pub(crate) content: Span,
    /// The index of the next block, unless a block in another language comes first.
    pub(crate) block: Option<usize>,
}

impl MarkdownFile {
    pub(crate) fn parse(text: &str) -> Self {
        let content = text.trim_prefix(BYTE_ORDER_MARK);
        let content_start = text.len() - content.len();

        let mut reader =
            MarkdownReader { text, file: Self::default(), open_block: None, first_new_comment: 0 };
        for (event, range) in Parser::new(content).into_offset_iter() {
            reader.read(event, Span::new(content_start + range.start, content_start + range.end));
        }
        reader.file
    }
}

/// Collects a [`MarkdownFile`] from the events of the parser.
struct MarkdownReader<'t> {
    text: &'t str,
    file: MarkdownFile,
    /// The current block of code, if it is HCL.
    open_block: Option<OpenCodeBlock>,
    /// The index of the first comment after the last block of code.
    first_new_comment: usize,
}

/// A block of HCL whose closing fence has not been reached.
struct OpenCodeBlock {
    language: &'static str,
    code: String,
}

impl MarkdownReader<'_> {
    fn read(&mut self, event: Event<'_>, span: Span) {
        match event {
            Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_) => self.add_comments(span),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                self.open_block = hcl_language(&info)
                    .map(|language| OpenCodeBlock { language, code: String::new() });
            }
            Event::Text(part) => {
                if let Some(block) = &mut self.open_block {
                    block.code += &part;
                }
            }
            Event::End(TagEnd::CodeBlock) => self.close_block(span),
            _ => {}
        }
    }

    /// Ends the block of code at `span`. If it is HCL, adds it and links the comments above to it.
    fn close_block(&mut self, span: Span) {
        let first_comment = mem::replace(&mut self.first_new_comment, self.file.comments.len());

        let Some(open_block) = self.open_block.take() else { return };
        let Some(block) = CodeBlock::new(open_block, self.text, span) else { return };

        for comment in &mut self.file.comments[first_comment..] {
            comment.block = Some(self.file.blocks.len());
        }
        self.file.blocks.push(block);
    }

    /// Adds the comments in the HTML at a span.
    fn add_comments(&mut self, html: Span) {
        let mut rest = &self.text[html.range()];
        while let Some((_, after_opening)) = rest.split_once("<!--")
            && let Some(length) = after_opening.find("-->")
        {
            let start = html.end as usize - after_opening.len();
            self.file
                .comments
                .push(HtmlComment { content: Span::new(start, start + length), block: None });
            rest = &after_opening[length..];
        }
    }
}

/// Returns the language in the text after an opening fence, such as `hcl title="a"`, if it means HCL.
fn hcl_language(info: &str) -> Option<&'static str> {
    let first_word = info.split([' ', '\t', ',', '{']).next().unwrap_or_default();
    LANGUAGES.into_iter().find(|language| first_word.eq_ignore_ascii_case(language))
}

impl CodeBlock {
    /// Relates the code of a `block` to its source at `span` of `text`. Returns `None` if the block has no
    /// closing fence, or if its code cannot be mapped to the file.
    fn new(block: OpenCodeBlock, text: &str, span: Span) -> Option<Self> {
        let OpenCodeBlock { language, code } = block;
        if code.contains('\r') {
            return None;
        }

        let mut file_lines = text[span.range()].split_inclusive('\n');
        let opening_fence = file_lines.next()?;
        let lines_start = span.start as usize + opening_fence.len();

        let mut line_starts = Vec::new();
        let mut code_offset = 0;
        let mut file_offset = lines_start;
        for code_line in code.split_inclusive('\n') {
            let file_line = file_lines.next()?;
            let prefix = prefix_before(code_line, file_line)?;
            line_starts
                .push(CodeLineStart { in_code: code_offset, in_file: file_offset + prefix.len() });

            code_offset += code_line.len();
            file_offset += file_line.len();
        }

        let closing_fence = file_lines.next()?;
        if !closing_fence.contains(['`', '~']) {
            return None;
        }

        Some(Self {
            language,
            code,
            start: span.start as usize,
            lines: Span::new(lines_start, file_offset),
            line_starts,
        })
    }

    /// Returns the span in the file for a `span` in the code.
    pub(crate) fn in_file(&self, span: Span) -> Span {
        Span::new(self.offset_in_file(span.start), self.offset_in_file(span.end))
    }

    fn offset_in_file(&self, offset: u32) -> usize {
        // The end of the code would be in the line of the closing fence.
        let offset = (offset as usize).min(self.code.len().saturating_sub(1));

        let next_line = self.line_starts.partition_point(|line| line.in_code <= offset);
        let line = self.line_starts[next_line - 1];
        line.in_file + offset - line.in_code
    }
}

/// Returns the indentation and the `>` that a line of the file has before its code. Returns `None` if it
/// does not end with that code, as when a tab is only partly indentation.
fn prefix_before<'t>(code_line: &str, file_line: &'t str) -> Option<&'t str> {
    let file_line = file_line.strip_suffix("\r\n").or(file_line.strip_suffix('\n'))?;
    file_line.strip_suffix(code_line.strip_suffix('\n')?)
}
