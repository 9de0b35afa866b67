//! Line breaks: those of the first line everywhere, and exactly one at the end of the file. Also
//! removes a byte order mark.

use super::{Document, skip};
use crate::sort;
use crate::source::text::{LineEnding, line_endings};
use crate::syntax::token::TokenKind as T;
use memchr::memchr;
use std::ops::Range;

/// Corrects the line breaks and the end of the text. Returns `None` if that changes nothing.
///
/// Skipped items keep theirs. So do heredocs, whose line breaks are a part of their value.
pub(super) fn ended(doc: &Document) -> Option<String> {
    let uniform = doc.start() == 0 && is_uniform(doc.text);
    let converted = if uniform { None } else { Some(converted(doc)) };
    let text = converted.as_deref().unwrap_or(doc.text);

    with_final_line_break(text, doc).or(converted).filter(|out| out != doc.text)
}

/// Returns `text`, which has the tokens of `doc`, with a line break as its last character. A text that only has
/// white space becomes empty. Returns `None` if that changes nothing.
pub(in crate::fmt) fn with_final_line_break(text: &str, doc: &Document) -> Option<String> {
    if text.bytes().all(|b| b.is_ascii_whitespace()) {
        return if text.is_empty() { None } else { Some(String::new()) };
    }

    // Blank lines at the end are removed by another step.
    let trimmed = text.trim_end_matches([' ', '\t']);
    if trimmed.ends_with('\n') {
        return (trimmed.len() < text.len()).then(|| trimmed.to_owned());
    }

    // Spaces at the end of a comment are part of it.
    let ends_in_comment = doc.tokens.last().is_some_and(|t| t.kind == T::LineComment);
    let last_line = if ends_in_comment { text } else { trimmed };
    Some([last_line, doc.line_break].concat())
}

fn is_uniform(text: &str) -> bool {
    memchr(b'\r', text.as_bytes()).is_none() || !line_endings(text).mixed()
}

/// Removes the byte order mark, and converts the line breaks to those of the first line.
fn converted(doc: &Document) -> String {
    let first = line_endings(doc.text).first;
    let mut out = String::with_capacity(doc.text.len());
    let mut at = doc.start();
    for kept in kept(doc) {
        convert(&doc.text[at..kept.start], first, &mut out);
        out.push_str(&doc.text[kept.clone()]);
        at = kept.end;
    }
    convert(&doc.text[at..], first, &mut out);
    out
}

/// Returns the ranges of bytes whose line breaks stay, in order.
fn kept(doc: &Document) -> Vec<Range<usize>> {
    let skipped: Vec<Range<usize>> = skip::skipped_lines(doc.text, doc.tokens, doc.outline)
        .iter()
        .map(|lines| skip::line_bytes(doc.text, doc.tokens, lines))
        .collect();
    let mut kept = heredocs(doc);
    kept.retain(|text| {
        let inside = |lines: &Range<usize>| lines.start <= text.start && text.end <= lines.end;
        !skipped.iter().any(inside)
    });
    kept.extend(skipped);
    sort::by_key(&mut kept, |range| range.start);
    kept
}

/// Returns the texts of the outermost heredocs, from the line after `<<EOT` up to the closing line.
fn heredocs(doc: &Document) -> Vec<Range<usize>> {
    let mut texts = Vec::new();
    let mut depth = 0_usize;
    let mut start = 0;
    for token in doc.tokens {
        match token.kind {
            T::OpenHeredoc => {
                if depth == 0 {
                    start = token.span.end as usize;
                }
                depth += 1;
            }
            T::CloseHeredoc => {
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

/// Writes `text` to `out` with line breaks of this kind.
fn convert(text: &str, kind: Option<LineEnding>, out: &mut String) {
    for line in text.split_inclusive('\n') {
        match (line.strip_suffix('\n'), kind) {
            (Some(line), Some(LineEnding::Lf)) => {
                out.push_str(line.trim_end_matches('\r'));
                out.push('\n');
            }
            (Some(line), Some(LineEnding::CrLf)) => {
                out.push_str(line.strip_suffix('\r').unwrap_or(line));
                out.push_str("\r\n");
            }
            _ => out.push_str(line),
        }
    }
}
