//! Checks of the comments for the formatter, `rf-fmt: skip`.

use super::parse::ToSpan;
use crate::diagnostic::Diagnostic;
use crate::messages::unknown_directive;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::directives::{
    CommentPosition, FMT_MARK, FMT_NAME, SkipScope, find_fmt_mark, parse_skip, word_after,
};
use crate::text::skip_blanks;

/// The words with which other formatters are turned off.
const VERBS: [&str; 4] = ["disable", "ignore", "off", "skip"];

/// The position of a `rf-fmt: skip`, which decides whether it has an effect.
#[derive(Clone, Copy)]
pub(super) enum SkipPlacement {
    /// It applies to code, or this is not known.
    Valid,
    /// It has no effect: it is neither at the end of a line of code nor directly above one.
    Misplaced,
    /// It is in JSON.
    InJson,
}

/// Returns a diagnostic if `text`, the content of a comment, has a directive for the formatter that is
/// invalid or has no effect.
pub(super) fn check(
    text: &str,
    position: CommentPosition,
    to_span: ToSpan<'_>,
    placement: impl FnOnce(SkipScope) -> SkipPlacement,
) -> Option<Diagnostic> {
    let Some(start) = find_fmt_mark(text, position) else { return check_colon(text, to_span) };

    let mark = start..start + FMT_MARK.len();
    let word = word_after(text, mark.end);

    if let Some(skip) = parse_skip(text, position) {
        return check_placement(skip, placement(skip), to_span(start..word.end));
    }
    if word.is_empty() {
        return Some(unknown_directive::missing(to_span(mark), FMT_MARK));
    }

    let name = &text[word.clone()];
    let suggestion = match name {
        "skip-line" | "skip-next" | "skip-next-line" => Some("skip"),
        _ => similar_name(name, &["skip", "skip-file"]),
    };
    Some(unknown_directive::unknown(to_span(word), FMT_MARK, name, suggestion))
}

/// Returns a diagnostic for a comment like `rf-fmt off` or `rf-fmt-ignore`.
fn check_colon(text: &str, to_span: ToSpan<'_>) -> Option<Diagnostic> {
    let start = skip_blanks(text, 0);
    let rest = text[start..].strip_prefix(FMT_NAME)?;
    let from_verb = rest.trim_start_matches([' ', '-', ':']);
    let verb = from_verb.split([' ', '-']).next()?;

    let end = text.len() - from_verb.len() + verb.len();
    VERBS.contains(&verb).then(|| unknown_directive::guessed_skip(to_span(start..end)))
}

/// Returns a diagnostic if the valid directive at `span` has no effect.
fn check_placement(skip: SkipScope, placement: SkipPlacement, span: Span) -> Option<Diagnostic> {
    match placement {
        SkipPlacement::Valid => None,
        SkipPlacement::Misplaced if skip == SkipScope::File => {
            Some(unknown_directive::too_late(span, "skip-file"))
        }
        // This is only a warning, because a fix may have removed the item below the comment.
        SkipPlacement::Misplaced => Some(unknown_directive::misplaced_skip(span)),
        SkipPlacement::InJson => Some(unknown_directive::skip_in_json(span)),
    }
}
