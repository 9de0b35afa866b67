//! Line breaks: all are like the line break of the first line, and the file ends with one. Also removes a byte
//! order mark.

use crate::fmt::document::TokenDocument;
use crate::fmt::skip::line_bytes;
use crate::source::text::{LineEnding, has_bom, line_endings};
use crate::syntax::token::TokenKind;
use memchr::memchr;
use std::ops::Range;

/// Corrects the line breaks and the end of the text. Returns `None` if that changes nothing.
///
/// Skipped lines keep their line breaks. So do heredocs, whose line breaks are a part of their value.
pub(in crate::fmt) fn normalize(doc: &TokenDocument) -> Option<String> {
    let normalized = if has_bom(doc.text) || has_mixed_line_breaks(doc.text) {
        let converted = convert_line_breaks(doc);
        with_final_line_break(&converted, doc).unwrap_or(converted)
    } else {
        with_final_line_break(doc.text, doc)?
    };
    if normalized == doc.text { None } else { Some(normalized) }
}

/// Returns `text`, which has the tokens of `doc`, with a line break as its last character. A text that only has
/// white space becomes empty. Returns `None` if that changes nothing.
pub(in crate::fmt) fn with_final_line_break(text: &str, doc: &TokenDocument) -> Option<String> {
    if text.bytes().all(|byte| byte.is_ascii_whitespace()) {
        return if text.is_empty() { None } else { Some(String::new()) };
    }

    // Blank lines at the end are removed by another step.
    let trimmed = text.trim_end_matches([' ', '\t']);
    if trimmed.ends_with('\n') {
        return if trimmed.len() == text.len() { None } else { Some(trimmed.to_owned()) };
    }

    // Spaces at the end of a comment are part of it.
    let ends_in_comment = doc.tokens.last().is_some_and(|last| last.kind == TokenKind::LineComment);
    let kept = if ends_in_comment { text } else { trimmed };
    Some([kept, doc.line_break].concat())
}

fn has_mixed_line_breaks(text: &str) -> bool {
    // The search for `\r` is faster, and rules out most files.
    memchr(b'\r', text.as_bytes()).is_some() && line_endings(text).mixed()
}

/// Removes the byte order mark, and converts all line breaks to the line break of the first line.
fn convert_line_breaks(doc: &TokenDocument) -> String {
    let ending = line_endings(doc.text).first;

    let mut out = String::with_capacity(doc.text.len());
    let mut copied_end = doc.start();
    for range in verbatim_ranges(doc) {
        push_converted(&doc.text[copied_end..range.start], ending, &mut out);
        copied_end = range.end;
        out.push_str(&doc.text[range]);
    }
    push_converted(&doc.text[copied_end..], ending, &mut out);
    out
}

/// Returns the ranges of bytes whose line breaks stay. They are sorted, and do not overlap.
fn verbatim_ranges(doc: &TokenDocument) -> Vec<Range<usize>> {
    let mut ranges = heredocs(doc);
    ranges.extend(doc.skipped_lines().iter().map(|lines| line_bytes(doc, lines)));
    ranges.sort_by_key(|range| range.start);

    // Skipped lines can contain a heredoc, and an interpolation in a heredoc can contain skipped lines.
    let mut merged: Vec<Range<usize>> = Vec::new();
    for range in ranges {
        match merged.last_mut() {
            Some(last) if range.start < last.end => last.end = last.end.max(range.end),
            _ => merged.push(range),
        }
    }
    merged
}

/// Returns the texts of the outermost heredocs, from the line after `<<EOT` up to the closing line.
fn heredocs(doc: &TokenDocument) -> Vec<Range<usize>> {
    let mut texts = Vec::new();
    let mut depth = 0_usize;
    let mut start = 0;
    for token in doc.tokens {
        match token.kind {
            TokenKind::OpenHeredoc => {
                if depth == 0 {
                    start = token.span.end as usize;
                }
                depth += 1;
            }
            TokenKind::CloseHeredoc => {
                depth = depth.saturating_sub(1);
                if depth == 0 {
                    texts.push(start..token.span.start as usize);
                }
            }
            _ => {}
        }
    }
    texts
}

/// Appends `text` with this line `ending`.
fn push_converted(text: &str, ending: Option<LineEnding>, out: &mut String) {
    for line in text.split_inclusive('\n') {
        match (line.strip_suffix('\n'), ending) {
            (Some(line), Some(LineEnding::Lf)) => {
                out.push_str(line.trim_end_matches('\r'));
                out.push('\n');
            }
            (Some(line), Some(LineEnding::CrLf)) => {
                out.push_str(line.trim_suffix('\r'));
                out.push_str("\r\n");
            }
            _ => out.push_str(line),
        }
    }
}
