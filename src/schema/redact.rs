//! Removal of sensitive values from diagnostics. Most lints do not know the schema, so their
//! messages are redacted afterwards. Source excerpts are redacted by [`crate::report`].

use crate::diagnostic::{Diagnostic, HIDDEN};
use crate::span::{Span, overlapping};

/// Removes the `sensitive` values of a text from the messages of its `diagnostics`, and removes
/// fixes that contain them.
pub fn hide(diagnostics: &mut [Diagnostic], sensitive: &[Span]) {
    for diagnostic in diagnostics {
        for related in &mut diagnostic.related {
            let hidden = related.file.as_ref().map_or(&[][..], |file| file.hidden());
            if !overlapping(hidden, related.span).is_empty() {
                related.message = without_source(&related.message);
            }
        }
        if sensitive.is_empty() {
            continue;
        }
        let any = |meets: &dyn Fn(&Span) -> bool| sensitive.iter().any(meets);
        let told = diagnostic.fix.iter().flat_map(|fix| &fix.edits).any(|edit| {
            any(&|secret| {
                // Deleting the whole value does not reveal it.
                let whole = edit.span.start <= secret.start && secret.end <= edit.span.end;
                overlap(edit.span, *secret) && !(whole && edit.text.is_empty())
            })
        });
        if told {
            diagnostic.fix_in_words();
        }
        // A diagnostic on a larger span is usually about the code around the value.
        let inside = |span: Span| {
            any(&|secret| {
                let holds = span.start < secret.start && secret.end < span.end;
                overlap(span, *secret) && !holds
            })
        };
        let here = diagnostic.related.iter().filter(|related| related.file.is_none());
        let mut places = std::iter::once(diagnostic.span).chain(here.map(|related| related.span));
        if !told && !places.any(inside) {
            continue;
        }
        let texts = [&mut diagnostic.message, &mut diagnostic.label];
        let related = diagnostic.related.iter_mut().map(|related| &mut related.message);
        for text in texts.into_iter().chain(related).chain(&mut diagnostic.help) {
            *text = without_source(text);
        }
        if let Some(fix) = &mut diagnostic.fix {
            fix.message = without_source(&fix.message);
        }
    }
}

/// Checks whether two spans overlap, or `span` is empty and inside of `other`.
fn overlap(span: Span, other: Span) -> bool {
    span.start < other.end && other.start < span.end.max(span.start + 1)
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
