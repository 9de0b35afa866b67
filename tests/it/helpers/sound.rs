//! Properties of every diagnostic. The fuzz properties share this file, so its parent supplies the imports.

use super::{Diagnostic, Span, apply};

/// Checks that all `diagnostics` for `text` have a message, valid spans, and fixes that can be
/// applied and change the text.
pub(crate) fn diagnostics_are_sound(text: &str, diagnostics: &[Diagnostic]) {
    let fits = |span: Span| span.start <= span.end && text.get(span.range()).is_some();
    for diagnostic in diagnostics {
        assert!(is_clause(&diagnostic.message), "{diagnostic:?}");
        assert!(on_one_line(&diagnostic.label), "{diagnostic:?}");
        assert!(diagnostic.help.as_deref().is_none_or(on_one_line), "{diagnostic:?}");
        assert!(fits(diagnostic.span), "{diagnostic:?}");
        for related in &diagnostic.related {
            assert!(on_one_line(&related.message), "{diagnostic:?}");
            match &related.file {
                None => assert!(fits(related.span), "{diagnostic:?}"),
                Some(file) => {
                    assert!(file.text.get(related.span.range()).is_some(), "{diagnostic:?}");
                }
            }
        }
        if let Some(fix) = &diagnostic.fix {
            assert!(is_clause(&fix.message), "{diagnostic:?}");
            assert!(fix.edits.iter().all(|edit| fits(edit.span)), "{diagnostic:?}");
            let fixed = apply(text, &fix.edits);
            assert!(fixed.is_some_and(|fixed| fixed != text), "{diagnostic:?}");
        }
    }
}

/// Checks whether a message is a single line without a period.
fn is_clause(message: &str) -> bool {
    !message.is_empty() && on_one_line(message) && !message.ends_with('.')
}

/// Checks whether a text contains no line breaks.
fn on_one_line(text: &str) -> bool {
    !text.contains(['\n', '\r'])
}
