//! Recognizes a Nomad job with tags that a script fills in. They happen to be valid HCL.
//!
//! ```hcl
//! count = [[ replicas ]]  # a tag, which formatting would turn into `[[replicas]]`
//! count = [[ app.size ]]  # another tag
//! zones = [[ var.zone ]]  # a nested list
//! ```

use crate::source::file_types::{FileType, Language};
use crate::syntax::lexer::lex;
use crate::syntax::misquoted::loop_variables;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::RUNTIME_ROOTS;
use foldhash::HashSet;
use std::cell::LazyCell;

/// The names that every job can use on their own.
const PREDEFINED_NAMES: [&str; 5] = ["true", "false", "null", "var", "local"];

/// Checks whether a file is a Nomad job in which doubled brackets start with a name that nothing defines.
pub(super) fn is_job_with_tags(file_type: FileType, text: &str) -> bool {
    let may_be_job = file_type == FileType::HCL || is_nomad(file_type);
    if !may_be_job || !text.contains("[[") {
        return false;
    }

    let tokens = lex(text);
    let defined = LazyCell::new(|| defined_names(&tokens, text));
    let is_undefined = |name: &str| !PREDEFINED_NAMES.contains(&name) && !defined.contains(name);

    names_in_doubled_brackets(&tokens, text).any(is_undefined)
        && is_nomad(file_type.with_text(|| Some(text.to_owned())))
}

fn is_nomad(file_type: FileType) -> bool {
    file_type.language() == Language::Nomad && !file_type.is_json
}

/// Returns the first name in each `[[ name ]]`, `[[ name.key ]]`, `[[ name[0] ]]`, and `[[ name | filter ]]` outside
/// strings and heredocs. Nomad's runtime names are omitted.
fn names_in_doubled_brackets<'t>(tokens: &[Token], text: &'t str) -> impl Iterator<Item = &'t str> {
    use TokenKind::{CloseHeredoc, CloseQuote, Identifier, OpenHeredoc, OpenQuote};

    let mut open_strings = 0_usize;
    tokens.array_windows().filter_map(move |[first, second, name, third, fourth]| {
        match first.kind {
            OpenQuote | OpenHeredoc => open_strings += 1,
            CloseQuote | CloseHeredoc => open_strings = open_strings.saturating_sub(1),
            _ => {}
        }

        let spell = |left: &Token, right: &Token| &text[left.span.to(right.span).range()];
        if open_strings > 0 || name.kind != Identifier || spell(first, second) != "[[" {
            return None;
        }

        let is_tag = match third.text(text) {
            "|" => true,
            "." | "[" => !RUNTIME_ROOTS.contains(&name.text(text)),
            _ => spell(third, fourth) == "]]",
        };
        is_tag.then(|| name.text(text))
    })
}

/// Returns the variables of the `for` expressions and the iterators of the `dynamic` blocks.
fn defined_names<'t>(tokens: &[Token], text: &'t str) -> HashSet<&'t str> {
    let mut names = loop_variables(tokens, text);
    for [keyword, second, third] in tokens.array_windows() {
        match (keyword.text(text), second.kind) {
            ("dynamic", TokenKind::Identifier) => names.insert(second.text(text)),
            ("dynamic", TokenKind::OpenQuote) | ("iterator", TokenKind::Equal) => {
                names.insert(third.text(text))
            }
            _ => continue,
        };
    }
    names
}
