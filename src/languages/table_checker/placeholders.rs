//! Placeholders that another program replaces before the tool reads a file, as in `count = "[[ .count ]]"`.

use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_value, value_not_permitted, wrong_type};
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;

/// The starts of the placeholders of Levant, Jinja, ERB and `envsubst`.
const PLACEHOLDER_STARTS: [&str; 4] = ["[[", "{{", "<%", "$"];

/// The characters that start a string which is a placeholder as a whole, such as `"__COUNT__"`.
const MARKERS: [char; 3] = ['_', '@', '%'];

/// The lints that reject a value, and may accept it once its placeholder is replaced.
const VALUE_LINTS: [&str; 3] = [wrong_type::NAME, invalid_value::NAME, value_not_permitted::NAME];

/// Checks whether a string contains something that another program replaces.
pub(crate) fn has_placeholder(text: &str) -> bool {
    PLACEHOLDER_STARTS.iter().any(|start| text.contains(start))
}

/// Checks whether a diagnostic rejects a plain string with a placeholder. `text` is the text of its file.
pub(super) fn is_about_placeholder(diagnostic: &Diagnostic, text: &str) -> bool {
    if !VALUE_LINTS.contains(&diagnostic.lint) {
        return false;
    }

    let code = text.get(diagnostic.span.range()).unwrap_or_default();
    plain_string_content(code)
        .is_some_and(|content| has_placeholder(content) || content.starts_with(MARKERS))
}

/// Returns the text between the quotes, if `code` is one string without interpolations or directives.
fn plain_string_content(code: &str) -> Option<&str> {
    let tokens = lex(code);
    let [open, content @ .., close] = &tokens[..] else { return None };

    let is_plain = open.kind == TokenKind::OpenQuote
        && close.kind == TokenKind::CloseQuote
        && content.iter().all(|token| token.kind == TokenKind::QuotedText);
    if !is_plain {
        return None;
    }
    code.get(open.span.end as usize..close.span.start as usize)
}
