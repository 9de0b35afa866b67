//! Formats the blocks of HCL in a Markdown file. Everything outside of them keeps its bytes.

use super::canonical::Rejection;
use super::skip::{Skip, directive};
use super::{Formatted, Formatter};
use crate::config::Style;
use crate::languages::{FileType, name_of_stdin};
use crate::syntax::markdown::{CodeBlock, Markdown};
use std::path::Path;

pub(super) fn format(text: &str, style: Style, formatter: &mut Formatter) -> Formatted {
    let markdown = Markdown::parse(text);
    let is_skipped = skipped_blocks(&markdown, text);

    let mut out = String::with_capacity(text.len());
    let mut copied = 0;
    let mut expected = Vec::new();
    for (block, is_skipped) in markdown.blocks.iter().zip(is_skipped) {
        // Examples have `...` and placeholders, so an invalid block is no error.
        let result =
            (!is_skipped).then(|| formatter.format_in_style(&block.code, file_type(block), style));
        let Some(Formatted::Changed(code)) = result else {
            expected.push(block.code.clone());
            continue;
        };

        out += &text[copied..block.lines.start as usize];
        write_lines(&code, block, text, &mut out);
        copied = block.lines.end as usize;
        expected.push(code);
    }
    if copied == 0 {
        return Formatted::Unchanged;
    }
    out += &text[copied..];

    // A new line could end its block, for example if it starts with a fence.
    let is_read_back =
        Markdown::parse(&out).blocks.into_iter().map(|block| block.code).eq(expected);
    if is_read_back { Formatted::Changed(out) } else { Formatted::Rejected(Rejection::Syntax) }
}

fn file_type(block: &CodeBlock) -> FileType {
    FileType::of(Path::new(match block.language {
        "hcl" => name_of_stdin(&block.code),
        "rf" => "example.rf.hcl",
        "tfvars" => "example.tfvars",
        _ => "example.tf",
    }))
}

/// Returns for each block whether a comment skips it, or terraform-docs writes it and would undo a change.
fn skipped_blocks(markdown: &Markdown, text: &str) -> Vec<bool> {
    let mut is_skipped = vec![false; markdown.blocks.len()];
    for comment in &markdown.comments {
        let words =
            text[comment.content.range()].trim_matches(|c: char| c == '-' || c.is_whitespace());
        let is_hook = |start: &str| words.starts_with(start) && words.ends_with("DOCS HOOK");
        let later =
            markdown.blocks.partition_point(|block| block.start < comment.content.start as usize);

        match (directive(words), comment.block) {
            (Some(Skip::File), _) if later == 0 => return vec![true; markdown.blocks.len()],
            (Some(Skip::Item), Some(block)) => is_skipped[block] = true,
            _ if words == "BEGIN_TF_DOCS" || is_hook("BEGINNING OF") => {
                is_skipped[later..].fill(true);
            }
            _ if words == "END_TF_DOCS" || is_hook("END OF") => is_skipped[later..].fill(false),
            _ => {}
        }
    }
    is_skipped
}

/// Appends `code` with the indentation, the `>` and the line ending of the opening fence of a block.
fn write_lines(code: &str, block: &CodeBlock, text: &str, out: &mut String) {
    let before_fence =
        text[..block.start].rsplit('\n').next().unwrap_or_default().trim_start_matches('\u{feff}');
    // Below the marker of a list, the lines of its item have spaces.
    let mut prefix: String =
        before_fence.chars().map(|c| if matches!(c, '>' | '\t') { c } else { ' ' }).collect();
    if prefix.ends_with('>') {
        prefix.push(' ');
    }
    let ending = if text[..block.lines.start as usize].ends_with("\r\n") { "\r\n" } else { "\n" };

    for line in code.lines() {
        out.extend([if line.is_empty() { prefix.trim_end() } else { &prefix }, line, ending]);
    }
}
