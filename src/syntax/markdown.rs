//! The blocks of HCL in a Markdown file, and the comments that apply to them.

use crate::span::Span;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

/// The first words after a fence that mean HCL.
const LANGUAGES: [&str; 6] = ["hcl", "rf", "terraform", "tf", "tfvars", "tofu"];

/// What `rf` reads of a Markdown file.
#[derive(Default)]
pub(crate) struct Markdown {
    pub(crate) blocks: Vec<CodeBlock>,
    pub(crate) comments: Vec<Comment>,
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
    /// For each line, its offset in the code and the offset of the same text in the file.
    offsets: Vec<(usize, usize)>,
}

/// An HTML comment.
pub(crate) struct Comment {
    /// The text between `<!--` and `-->`.
    pub(crate) content: Span,
    /// The index of the next block, unless a block in another language comes before that.
    pub(crate) block: Option<usize>,
}

impl Markdown {
    pub(crate) fn parse(text: &str) -> Self {
        let mark = text.len() - text.strip_prefix('\u{feff}').unwrap_or(text).len();
        let mut markdown = Self::default();
        let mut first_unattached = 0;
        let mut code = String::new();
        let mut language = None;

        for (event, range) in Parser::new(&text[mark..]).into_offset_iter() {
            let span = Span::new(mark + range.start, mark + range.end);
            match event {
                Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_) => {
                    markdown.add_comments(text, span);
                }
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                    let word = info.split([' ', '\t', ',', '{']).next().unwrap_or_default();
                    language = LANGUAGES.into_iter().find(|known| word.eq_ignore_ascii_case(known));
                    code.clear();
                }
                Event::Text(part) if language.is_some() => code += &part,
                Event::End(TagEnd::CodeBlock) => {
                    if let Some(block) = language
                        .take()
                        .and_then(|language| CodeBlock::new(language, &code, text, span))
                    {
                        for comment in &mut markdown.comments[first_unattached..] {
                            comment.block = Some(markdown.blocks.len());
                        }
                        markdown.blocks.push(block);
                    }
                    first_unattached = markdown.comments.len();
                }
                _ => {}
            }
        }
        markdown
    }

    fn add_comments(&mut self, text: &str, html: Span) {
        let (mut at, end) = (html.start as usize, html.end as usize);
        while let Some(start) = text[at..end].find("<!--").map(|offset| at + offset + "<!--".len())
            && let Some(length) = text[start..end].find("-->")
        {
            at = start + length;
            self.comments.push(Comment { content: Span::new(start, at), block: None });
        }
    }
}

impl CodeBlock {
    /// Returns `None` unless the block at `span` has a closing fence, and each line of its `code` is the end of a line of
    /// the file. That is not so if a tab is only partly indentation.
    fn new(language: &'static str, code: &str, text: &str, span: Span) -> Option<Self> {
        let mut lines = text[span.range()].split_inclusive('\n');
        let first = span.start as usize + lines.next()?.len();

        let mut offsets = Vec::new();
        let (mut in_code, mut in_file) = (0, first);
        for wanted in code.split_inclusive('\n') {
            let line = lines.next()?;
            let without_break = line.strip_suffix("\r\n").or(line.strip_suffix('\n'))?;
            let prefix = without_break.strip_suffix(wanted.strip_suffix('\n')?)?;

            offsets.push((in_code, in_file + prefix.len()));
            in_code += wanted.len();
            in_file += line.len();
        }

        let is_closed = lines.next().is_some_and(|last| last.contains(['`', '~']));
        let lines = Span::new(first, in_file);
        (is_closed && !code.contains('\r')).then(|| Self {
            language,
            code: code.to_owned(),
            start: span.start as usize,
            lines,
            offsets,
        })
    }

    /// Returns the span in the file for a `span` in the code.
    pub(crate) fn in_file(&self, span: Span) -> Span {
        let convert = |offset: u32| {
            let offset = (offset as usize).min(self.code.len().saturating_sub(1));
            let (in_code, in_file) =
                self.offsets[self.offsets.partition_point(|(start, _)| *start <= offset) - 1];
            in_file + offset - in_code
        };
        Span::new(convert(span.start), convert(span.end))
    }
}
