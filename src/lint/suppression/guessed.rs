//! Comments that try to suppress one of our lints in the syntax of another tool.
//!
//! ```hcl
//! # rf: allow(near-limit)
//! #[allow(near_limit)]
//! # rf-disable-next-line near-limit
//! ```

use crate::diagnostic::Diagnostic;
use crate::lint::LintDeclaration;
use crate::messages::unknown_directive;
use crate::span::Span;
use crate::syntax::directives::MARK;
use crate::syntax::token::Token;
use crate::text::is_name_part;

/// The words with which tools turn off a lint.
const VERBS: [&str; 8] =
    ["allow", "disable", "expect", "ignore", "noqa", "nolint", "skip", "suppress"];

/// The other words that can come before the name of the lint.
const QUALIFIERS: [&str; 8] = ["clippy", "file", "line", "lint", "next", "rf", "rflint", "rule"];

/// Returns a diagnostic for each comment among the `tokens` that has a guessed suppression.
pub(super) fn check(
    text: &str,
    tokens: &[Token],
    custom_names: &[&'static str],
) -> Vec<Diagnostic> {
    let comments = tokens.iter().filter(|token| token.kind.is_comment());
    comments
        .filter(|comment| starts_with_known_word(comment.text(text)))
        .filter_map(|comment| check_comment(comment, text, custom_names))
        .collect()
}

/// Checks whether the first letters of a `comment` are a verb or a qualifier. This rules out most comments cheaply.
fn starts_with_known_word(comment: &str) -> bool {
    let bytes = comment.as_bytes();
    let Some(start) = bytes.iter().position(u8::is_ascii_alphabetic) else { return false };
    let length = bytes[start..].iter().take_while(|byte| byte.is_ascii_alphabetic()).count();
    is_known(&comment[start..start + length])
}

fn is_known(part: &str) -> bool {
    is_among(&VERBS, part) || is_among(&QUALIFIERS, part)
}

fn is_among(words: &[&str], part: &str) -> bool {
    words.iter().any(|known| known.eq_ignore_ascii_case(part))
}

fn check_comment(comment: &Token, text: &str, custom_names: &[&'static str]) -> Option<Diagnostic> {
    let source = comment.text(text);
    let mut has_verb = false;
    let mut is_for_file = source.starts_with("#!");

    for word in source.split(|c| !is_name_part(c)).filter(|word| !word.is_empty()) {
        let parts = || word.split(['-', '_']);
        if parts().all(is_known) {
            has_verb |= parts().any(|part| is_among(&VERBS, part));
            is_for_file |= parts().any(|part| part == "file");
            continue;
        }

        // The first other word has to be the lint. A comment with the real mark has its own diagnostics.
        if !has_verb || source.contains(MARK) {
            return None;
        }
        let name = word.replace('_', "-");
        let is_lint = LintDeclaration::named(&name).is_some_and(|lint| !lint.fixed_level)
            || custom_names.contains(&&*name);

        // A single word, like `unformatted`, can just as well be prose.
        let is_deliberate = name.contains('-') || source.contains(['(', ':']);
        let directive = if is_for_file { "allow-file" } else { "allow" };
        let span = Span::new(0, source.trim_end().len()).shifted(comment.span.start);
        return (is_lint && is_deliberate)
            .then(|| unknown_directive::guessed(span, directive, &name));
    }
    None
}
