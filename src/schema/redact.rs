//! Removes the quotations of secret source code from diagnostics.
//!
//! A computed value carries its secrecy, and is hidden when it is put into a message. Source code does not: syntax
//! errors and the lints of single files are reported before it is known what is secret. This is the only place that
//! changes their finished messages. Excerpts are redacted by [`crate::report`].

use crate::diagnostic::{Diagnostic, HIDDEN};
use crate::edit::Edit;
use crate::span::{Span, merged, overlapping};

/// Removes the `sensitive` values of a text from the messages of its `diagnostics`, and removes
/// fixes that contain them.
pub fn hide(diagnostics: &mut [Diagnostic], sensitive: &[Span]) {
    let sensitive = merged(sensitive.to_vec());
    for diagnostic in diagnostics {
        for related in &mut diagnostic.related {
            let hidden = related.file.as_ref().map_or(&[][..], |file| file.hidden());
            if !overlapping(hidden, related.span).is_empty() {
                related.message = without_source(&related.message);
            }
        }
        hide_quotations(diagnostic, &sensitive, |text, _| without_source(text));
    }
}

/// Rewrites the texts of a diagnostic that may quote one of the `secrets` of its file, which are in order.
pub(crate) fn hide_quotations(
    diagnostic: &mut Diagnostic,
    secrets: &[Span],
    rewrite: impl Fn(&str, Span) -> String,
) {
    // The patch would show the secret, so only the title of the fix is kept.
    let mut edits = diagnostic.fix.iter().flat_map(|fix| &fix.edits);
    let edited = edits.find_map(|edit| secret_in_edit(edit, secrets));
    if edited.is_some() {
        diagnostic.fix_in_words();
    }

    let in_this_file = diagnostic.related.iter().filter(|related| related.file.is_none());
    let mut spans = [diagnostic.span].into_iter().chain(in_this_file.map(|related| related.span));
    let Some(secret) = edited.or_else(|| spans.find_map(|span| secret_at(span, secrets))) else {
        return;
    };

    let labels = diagnostic.related.iter_mut().filter(|related| related.file.is_none());
    let texts = [&mut diagnostic.message, &mut diagnostic.label]
        .into_iter()
        .chain(labels.map(|related| &mut related.message));
    let title = diagnostic.fix.as_mut().map(|fix| &mut fix.message);
    for text in texts.chain(&mut diagnostic.help).chain(title) {
        *text = rewrite(text, secret);
    }
}

/// Returns the secrets that overlap a span, or that start at an empty one.
fn touched(span: Span, secrets: &[Span]) -> impl Iterator<Item = Span> {
    overlapping(secrets, Span { end: span.end.max(span.start + 1), ..span }).iter().copied()
}

/// Returns the secret that a diagnostic at `span` may quote. If the span extends beyond a secret on both sides,
/// the diagnostic is about the surrounding code.
fn secret_at(span: Span, secrets: &[Span]) -> Option<Span> {
    touched(span, secrets).find(|secret| secret.start <= span.start || span.end <= secret.end)
}

/// Returns the secret that an edit may show. An edit that deletes a whole secret does not show it.
pub(crate) fn secret_in_edit(edit: &Edit, secrets: &[Span]) -> Option<Span> {
    touched(edit.span, secrets).find(|secret| !edit.text.is_empty() || !edit.span.covers(*secret))
}

/// Replaces each quotation in backticks, unless it `is_public`. No quotation may contain a backtick.
pub(crate) fn without_quotations(message: &str, is_public: impl Fn(&str) -> bool) -> String {
    let mut redacted = String::new();
    for (index, part) in message.split('`').enumerate() {
        let is_quotation = index % 2 == 1;
        if !is_quotation {
            redacted.push_str(part);
        } else if is_public(part) {
            redacted.extend(["`", part, "`"]);
        } else {
            redacted.push_str(HIDDEN);
        }
    }
    redacted
}

/// Replaces the source code between backticks in a message. Source code can contain backticks, so
/// everything between the first and the last one is replaced.
pub(crate) fn without_source(text: &str) -> String {
    match (text.find('`'), text.rfind('`')) {
        (Some(first), Some(last)) if first < last => {
            format!("{}{HIDDEN}{}", &text[..first], &text[last + 1..])
        }
        _ => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::{Edit, Fix, Safety};

    fn fix(edit: Edit) -> Fix {
        Fix { message: "write `x`".to_owned(), safety: Safety::Safe, edits: vec![edit] }
    }

    #[test]
    fn messages_about_sensitive_values_hide_quoted_source() {
        let about = |span| Diagnostic::new("one", span, "found `a`b`, not `c`").help("see `d`");
        let mut diagnostics = vec![
            about(Span::new(4, 6)),
            about(Span::new(5, 5)),
            about(Span::new(0, 2)),
            about(Span::new(0, 2)).related(Span::new(3, 5), "as `e`"),
            about(Span::new(0, 20)),
        ];
        hide(&mut diagnostics, &[Span::new(4, 8)]);
        let said: Vec<_> = diagnostics.iter().map(|f| f.message.contains("`a`b`")).collect();
        assert_eq!(said, [false, false, true, false, true]);
        assert_eq!(diagnostics[0].message, format!("found {HIDDEN}"));
        assert_eq!(diagnostics[0].help.as_deref(), Some(&*format!("see {HIDDEN}")));
        assert_eq!(diagnostics[3].related[0].message, format!("as {HIDDEN}"));
    }

    #[test]
    fn fixes_may_remove_but_not_write_sensitive_values() {
        let with = |edit| Diagnostic::new("one", Span::new(0, 2), "x").fix(fix(edit));
        let mut diagnostics = vec![
            with(Edit::delete(Span::new(0, 9))),
            with(Edit::delete(Span::new(4, 6))),
            with(Edit::replace(Span::new(0, 9), "secret")),
            with(Edit::replace(Span::new(0, 2), "y")),
        ];
        hide(&mut diagnostics, &[Span::new(4, 8)]);
        let kept: Vec<_> = diagnostics.iter().map(|f| f.fix.is_some()).collect();
        assert_eq!(kept, [true, false, false, true]);
    }
}
