//! Tags of template engines, such as `{{ .Name }}`, in a text that is not rendered yet.
//!
//! Doubled brackets are also a typo, and strings often hold templates for other programs. Only the
//! content of a tag shows which of these it is.

use crate::span::Span;

/// Maximum length of a tag in bytes, and its maximum distance from the error that it causes.
const MAX_LENGTH: usize = 1000;

/// First words of the actions of Go templates that have no value.
const GO_KEYWORDS: [&str; 8] =
    ["block", "define", "else", "end", "if", "range", "template", "with"];

/// First names of references in Terraform and similar languages.
const HCL_ROOTS: [&str; 6] = ["count.", "data.", "each.", "local.", "module.", "var."];

/// Syntax of a tag.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Syntax {
    /// `${{ values.name }}`
    Backstage,
    /// `<%= name %>`
    Erb,
    /// `{% if name %}`
    Jinja,
    /// `{{ .Name }}` in Go, and `{{ name }}` in Jinja
    Braces,
    /// `[[ .name ]]`, as in Levant and Nomad Pack
    Brackets,
    /// `<CLUSTER_NAME>`, which a script replaces
    Token,
}

/// The delimiters of each syntax. The first that matches applies.
const DELIMITERS: [(Syntax, &str, &str); 6] = [
    (Syntax::Backstage, "${{", "}}"),
    (Syntax::Erb, "<%", "%>"),
    (Syntax::Jinja, "{%", "%}"),
    (Syntax::Braces, "{{", "}}"),
    (Syntax::Brackets, "[[", "]]"),
    (Syntax::Token, "<", ">"),
];

/// A tag in a text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Tag {
    pub(crate) syntax: Syntax,
    /// Whether it is in a string, or between two quotes that are meant to be in one.
    pub(crate) is_quoted: bool,
}

/// Checks whether a text contains the start of a tag of any syntax.
pub(crate) fn has_opening(text: &str) -> bool {
    DELIMITERS.iter().any(|(_, opening, _)| text.contains(opening))
}

/// Returns the tag that causes `error`: it contains its start, or is in its first line.
pub(crate) fn at_error(text: &str, error: Span) -> Option<Tag> {
    let Span { start, end } = error;
    let start = start as usize;
    let line_start = text.get(..start)?.rfind('\n').map_or(0, |at| at + 1);
    let first_line = text.get(start..end as usize)?.lines().next().unwrap_or_default();
    let last = start + first_line.len().min(MAX_LENGTH);

    let mut at = line_start.max(start.saturating_sub(MAX_LENGTH));
    while at <= last {
        let rest = text.get(at..).unwrap_or_default();
        let Some((syntax, length)) = parse(rest) else {
            // The first of these braces belongs to an interpolation.
            at += if rest.starts_with("${{") { 2 } else { 1 };
            continue;
        };

        let quotes = || text[line_start..at].replace("\\\"", "").matches('"').count();
        // `a<NAME_B>` is the start of a comparison, so the error comes after it.
        if at + length > start || (syntax == Syntax::Token && quotes() % 2 == 0) {
            let is_between_quotes =
                text[..at].ends_with('"') && text[at + length..].starts_with('"');
            return Some(Tag { syntax, is_quoted: quotes() % 2 == 1 || is_between_quotes });
        }
        at += length;
    }
    None
}

/// Returns the syntax and the length of the tag that `text` starts with.
fn parse(text: &str) -> Option<(Syntax, usize)> {
    let (syntax, opening, closing) =
        DELIMITERS.into_iter().find(|(_, opening, _)| text.starts_with(opening))?;
    let rest = &text[opening.len()..];
    let nearby = &rest.as_bytes()[..rest.len().min(MAX_LENGTH)];
    let content = &rest[..memchr::memmem::find(nearby, closing.as_bytes())?];
    let length = opening.len() + content.len() + closing.len();

    let content = content.strip_prefix("- ").unwrap_or(content).trim_end_matches('-').trim();
    let is_tag = match syntax {
        // `${{ secrets.NAME }}` is meant for GitHub Actions, and lacks a second `$`.
        Syntax::Backstage => {
            ["values.", "parameters."].iter().any(|root| content.starts_with(root))
        }
        Syntax::Erb | Syntax::Jinja => true,
        Syntax::Braces => is_go_action(content) || is_jinja_expression(content),
        Syntax::Brackets => is_go_action(content),
        Syntax::Token => {
            length == content.len() + 2
                && content.contains('_')
                && content.chars().all(|c| is_name_part(c) && !c.is_lowercase())
        }
    };
    is_tag.then_some((syntax, length))
}

fn is_name_part(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}

/// Checks whether the content of a tag is Go's and cannot be HCL or a test of a shell.
fn is_go_action(content: &str) -> bool {
    let after_word = content.trim_start_matches('$').trim_start_matches(is_name_part);
    let word = &content[..content.len() - after_word.len()];
    let next = after_word.trim_start();
    match word {
        "" => next.starts_with(['.', '(']) || next.starts_with("/*"),
        _ if word.starts_with('$') => {
            next.is_empty() || next.starts_with(['.', '|']) || next.starts_with(":=")
        }
        _ if GO_KEYWORDS.contains(&word) => !next.starts_with(['=', ':']),
        // A function with an argument.
        _ => {
            word.starts_with(char::is_alphabetic)
                && after_word.starts_with(' ')
                && next.starts_with(['"', '`', '.', '$', '('])
        }
    }
}

/// Checks whether the content of a tag starts with a name, and is not that of an HCL object.
fn is_jinja_expression(content: &str) -> bool {
    let after_name = content.trim_start_matches(|c| is_name_part(c) || c == '.').trim_start();
    content.starts_with(char::is_alphabetic)
        && !content.starts_with("for ")
        && !HCL_ROOTS.iter().any(|root| content.starts_with(root))
        && (after_name.is_empty()
            || after_name.starts_with(['|', '(', '[', '~', '+', '*'])
            || after_name.starts_with("if "))
}

/// Checks whether there are `errors`, and all are at a `${` or `%{` outside of a string, as in a file
/// for `templatefile` or `envsubst`.
pub(crate) fn are_hcl_sequences(text: &str, errors: &[Span]) -> bool {
    let is_sequence = |error: &Span| {
        let rest = text.get(error.start as usize..).unwrap_or_default();
        rest.starts_with("${") || rest.starts_with("%{")
    };
    !errors.is_empty() && errors.iter().all(is_sequence)
}
