//! Formats the blocks of HCL in a Markdown file. Everything outside of them keeps its bytes.

use super::canonical::Rejection;
use super::checks::check_size;
use super::{FormatContext, Formatted, Formatter, VariableFile};
use crate::config::FmtStyle;
use crate::source::file_types::{FileType, name_by_blocks};
use crate::source::text::BOM;
use crate::syntax::directives::{CommentPosition, SkipScope, parse_skip};
use crate::syntax::markdown::{CodeBlock, MarkdownFile};
use std::path::Path;

pub(super) fn format(text: &str, style: &FmtStyle, formatter: &mut Formatter) -> Formatted {
    let markdown = MarkdownFile::parse(text);
    let skipped = skipped_blocks(&markdown, text);

    let mut out = String::with_capacity(text.len());
    let mut copied_end = 0;
    let mut expected_blocks = Vec::new();
    for (block, is_skipped) in markdown.blocks.iter().zip(skipped) {
        let result = if is_skipped {
            Formatted::Unchanged
        } else {
            formatter.format_in_context(&block.code, &context_of(block, style))
        };
        if let Formatted::Rejected(Rejection::TooLarge { .. }) = result {
            return result;
        }

        // Examples have `...` and placeholders, so an invalid block is not an error.
        if let Formatted::Changed(code) = result {
            out += &text[copied_end..block.lines.start as usize];
            write_lines(&code, block, text, &mut out);
            copied_end = block.lines.end as usize;
            expected_blocks.push(code);
        } else {
            expected_blocks.push(block.code.clone());
        }
        if let Err(rejection) = check_size(text, out.len()) {
            return Formatted::Rejected(rejection);
        }
    }
    if copied_end == 0 {
        return Formatted::Unchanged;
    }
    out += &text[copied_end..];

    // A new line could end its block, for example if it starts with a fence.
    let new_blocks = MarkdownFile::parse(&out).blocks.into_iter().map(|block| block.code);
    if new_blocks.ne(expected_blocks) {
        return Formatted::Rejected(Rejection::Syntax);
    }
    Formatted::Changed(out)
}

fn context_of<'s>(block: &CodeBlock, style: &'s FmtStyle) -> FormatContext<'s> {
    let file_name = match block.language {
        "hcl" => name_by_blocks(&block.code).unwrap_or("example.tfvars"),
        "rf" => "example.rf.hcl",
        "tfvars" => "example.tfvars",
        _ => "example.tf",
    };
    let variable_file =
        if file_name.ends_with(".tfvars") { VariableFile::Guessed } else { VariableFile::No };
    FormatContext { variable_file, ..FormatContext::new(FileType::of(Path::new(file_name)), style) }
}

/// Returns for each block whether a comment skips it, or terraform-docs writes it and would undo a change.
fn skipped_blocks(markdown: &MarkdownFile, text: &str) -> Vec<bool> {
    let mut skipped = vec![false; markdown.blocks.len()];
    for comment in &markdown.comments {
        let content =
            text[comment.content.range()].trim_matches(|c: char| c == '-' || c.is_whitespace());
        let next_block =
            markdown.blocks.partition_point(|block| block.start < comment.content.start as usize);

        match (parse_skip(content, CommentPosition::OwnLine), comment.block) {
            (Some(SkipScope::File), _) if next_block == 0 => {
                return vec![true; markdown.blocks.len()];
            }
            (Some(SkipScope::Item), Some(block)) => skipped[block] = true,
            _ => {
                if let Some(marker) = DocsMarker::parse(content) {
                    skipped[next_block..].fill(marker == DocsMarker::Begin);
                }
            }
        }
    }
    skipped
}

/// A comment that delimits the output of terraform-docs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum DocsMarker {
    /// `<!-- BEGIN_TF_DOCS -->` or `<!-- BEGINNING OF PRE-COMMIT-TERRAFORM DOCS HOOK -->`
    Begin,
    /// `<!-- END_TF_DOCS -->` or `<!-- END OF PRE-COMMIT-TERRAFORM DOCS HOOK -->`
    End,
}

impl DocsMarker {
    fn parse(content: &str) -> Option<Self> {
        let is_of_hook = content.ends_with("DOCS HOOK");
        if content == "BEGIN_TF_DOCS" || (is_of_hook && content.starts_with("BEGINNING OF")) {
            Some(Self::Begin)
        } else if content == "END_TF_DOCS" || (is_of_hook && content.starts_with("END OF")) {
            Some(Self::End)
        } else {
            None
        }
    }
}

/// Appends `code` with the indentation, the `>` and the line ending of the opening fence of `block`.
fn write_lines(code: &str, block: &CodeBlock, text: &str, out: &mut String) {
    let prefix = line_prefix(block, text);
    let up_to_code = &text[..block.lines.start as usize];
    let line_ending = if up_to_code.ends_with("\r\n") { "\r\n" } else { "\n" };

    for line in code.lines() {
        out.push_str(if line.is_empty() { prefix.trim_end() } else { &prefix });
        out.push_str(line);
        out.push_str(line_ending);
    }
}

/// Returns the start of each line that keeps the code of `block` in its list item or its quote.
fn line_prefix(block: &CodeBlock, text: &str) -> String {
    let before_fence =
        text[..block.start].rsplit('\n').next().unwrap_or_default().trim_start_matches(BOM);

    // Below the marker of a list, the lines of its item have spaces.
    let mut prefix: String =
        before_fence.chars().map(|c| if matches!(c, '>' | '\t') { c } else { ' ' }).collect();
    if prefix.ends_with('>') {
        prefix.push(' ');
    }
    prefix
}
