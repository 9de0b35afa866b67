//! Tests of the diagnostics for a single file, in native syntax and in JSON.

mod faults;
mod fixes;
mod model;
mod properties;

use super::{File, decode};
use crate::diagnostic::Diagnostic;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::lexer::lex;
use crate::syntax::outline::{Outline, Outliner};
use crate::syntax::validator::check;
use crate::tests::helpers::to_json::to_json;

/// Decodes native text and calls `then` with the model and the diagnostics.
fn native<R>(text: &str, then: impl FnOnce(File, Vec<Diagnostic>) -> R) -> R {
    let tokens = lex(text);
    let mut outline = Outline::default();
    let errors = check(text, &tokens, &mut Outliner::new(&mut outline, &tokens));
    let mut diagnostics = Vec::new();
    let document = Document::Native { text, tokens: &tokens, outline: &outline };
    let file = decode(document, &errors, &mut diagnostics);
    then(file, diagnostics)
}

/// Returns the diagnostics for JSON text.
fn in_json(text: &str) -> Vec<Diagnostic> {
    let document = json::parse(text).unwrap();
    let mut diagnostics = Vec::new();
    decode(Document::Json { text, value: &document.value }, &[], &mut diagnostics);
    diagnostics
}

/// Returns the diagnostics for native text as `lint CODE source`. Checks that JSON gives the same.
fn found(text: &str) -> Vec<String> {
    let diagnostics = native(text, |_, diagnostics| diagnostics);
    let json = to_json(text);
    let other = in_json(&json);
    let codes = |diagnostics: &[Diagnostic]| {
        let mut codes: Vec<_> = diagnostics.iter().map(|f| (f.lint, f.code)).collect();
        codes.sort_unstable();
        codes
    };
    let messages = |f: &[Diagnostic]| f.iter().map(|f| f.message.clone()).collect::<Vec<_>>();
    assert_eq!(
        codes(&diagnostics),
        codes(&other),
        "{text}\n{json}\n{:?}\n{:?}",
        messages(&diagnostics),
        messages(&other)
    );
    let places = |text: &str, diagnostics: &[Diagnostic]| -> Vec<_> {
        let mut places: Vec<_> =
            diagnostics.iter().map(|f| (f.lint, plain(&text[f.span.range()]))).collect();
        places.sort_unstable();
        places
    };
    for (native, json) in places(text, &diagnostics).into_iter().zip(places(&json, &other)) {
        // Lists and expressions are written differently in JSON.
        if !native.1.contains(['[', '{', '?', '<']) {
            assert_eq!(native, json, "{text}");
        }
    }
    diagnostics
        .iter()
        .map(|f| {
            let code = f.code.unwrap_or("-");
            format!("{} {code} {}", f.lint, &text[f.span.range()])
        })
        .collect()
}

/// Normalizes the source of a span, so that native syntax and JSON can be compared: the last label
/// of a header, or the contents of a string.
fn plain(place: &str) -> String {
    let last = place.rfind(" \"").map_or(place, |at| &place[at + 1..]);
    let text: String = serde_json::from_str(last).unwrap_or_else(|_| last.to_owned());
    let text = text.strip_circumfix("${", '}').unwrap_or(&text);
    text.replace("\\\"", "\"")
}
