//! Tags of template engines, such as `{{ .Name }}`, in a text that is not rendered yet.
//!
//! Doubled brackets are also a typo, and strings often hold templates for other programs. Only the
//! content of a tag shows which of these it is.

use super::lexer::lex;
use super::token::TokenKind;
use crate::span::Span;

/// Maximum length of a tag in bytes, and its maximum distance from the error that it causes.
const MAX_LENGTH: usize = 1000;

/// Maximum number of bytes before an error in which quotes are counted.
const MAX_LINE_LENGTH: usize = 10_000;

/// First words of the actions of Go templates that have no value.
const GO_KEYWORDS: [&str; 8] =
    ["block", "define", "else", "end", "if", "range", "template", "with"];

/// What can follow the first operand of a Jinja expression. Without its space, `-` or `/` could be a part of a key.
const JINJA_OPERATORS: [&str; 20] = [
    "|", "(", "[", "~", "+", "*", "- ", "/ ", "// ", "% ", "==", "!=", "<", ">", "and ", "if ",
    "in ", "is ", "not ", "or ",
];

/// First names of references in Terraform and similar languages.
const HCL_ROOTS: [&str; 6] = ["count.", "data.", "each.", "local.", "module.", "var."];

/// Syntax of a tag.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TagSyntax {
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

/// The opening and closing delimiters of each syntax. The first opening delimiter that matches applies.
const DELIMITERS: [(TagSyntax, &str, &str); 6] = [
    (TagSyntax::Backstage, "${{", "}}"),
    (TagSyntax::Erb, "<%", "%>"),
    (TagSyntax::Jinja, "{%", "%}"),
    (TagSyntax::Braces, "{{", "}}"),
    (TagSyntax::Brackets, "[[", "]]"),
    (TagSyntax::Token, "<", ">"),
];

/// A tag in a text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TemplateTag {
    pub(crate) syntax: TagSyntax,
    /// Whether it is in a string, or between two quotes that are meant to be in one.
    pub(crate) is_quoted: bool,
    /// Whether HCL reads it as ordinary text of a string that starts at the error or after it.
    pub(crate) is_plain_text: bool,
}

/// Checks whether a text contains the start of a tag of any syntax.
pub(crate) fn has_opening(text: &str) -> bool {
    DELIMITERS.iter().any(|(_, opening, _)| text.contains(opening))
}

/// Checks whether valid HCL has a tag in a string, or one like `[[ name ]]`, which HCL reads as a list.
pub(crate) fn has_tag(code: &str) -> bool {
    ["{{", "<%", "{%", "[[ "].iter().any(|opening| code.contains(opening))
}

/// Checks whether the `content` of a comment is one or more tags and nothing else, like `{% if debug %}` or `%{ endif }`.
pub(crate) fn has_only_tags(content: &str) -> bool {
    let mut rest = content.trim();
    while let Some(length) = braced_tag_length(rest).or_else(|| Some(parse_tag(rest)?.1)) {
        rest = rest[length..].trim_start();
        if rest.is_empty() {
            return true;
        }
    }
    false
}

/// Checks whether the `content` of a comment starts with a tag that controls the lines after it, like `{% if debug %}`.
pub(crate) fn starts_with_statement(content: &str) -> bool {
    let content = content.trim_start();
    let has_tag = braced_tag_length(content).is_some() || parse_tag(content).is_some();
    has_tag
        && !content.starts_with("<%=")
        && ["{%", "%{", "<%"].iter().any(|it| content.starts_with(it))
}

/// Returns the length of the `%{…}` or `{{…}}` that `text` starts with, whatever is inside.
fn braced_tag_length(text: &str) -> Option<usize> {
    if !text.starts_with("%{") && !text.starts_with("{{") {
        return None;
    }

    let mut depth = 0;
    let last = text.bytes().position(|byte| {
        depth += i32::from(byte == b'{') - i32::from(byte == b'}');
        byte == b'}' && depth == 0
    })?;
    Some(last + 1)
}

/// Checks whether there are `errors`, and all are at a `${` or `%{` outside of a string, as in a file
/// for `templatefile` or `envsubst`.
pub(crate) fn are_hcl_sequences(text: &str, errors: &[Span]) -> bool {
    let is_sequence = |error: &Span| {
        let rest = text.get(error.start as usize..).unwrap_or_default();

        // In `name = ${var.stage}-web"`, the string has only lost its opening quote.
        (rest.starts_with("${") || rest.starts_with("%{"))
            && !ends_in_string(rest.lines().next().unwrap_or_default())
    };
    !errors.is_empty() && errors.iter().all(is_sequence)
}

/// Returns the tag that causes `error`: a tag that contains the start of the error, or that starts in
/// the first line of the error.
pub(crate) fn at_error(text: &str, error: Span) -> Option<TemplateTag> {
    let error_start = error.start as usize;
    let first_line = text.get(error.range())?.lines().next().unwrap_or_default();

    let mut offset = start_of_line(text, error_start, MAX_LENGTH);
    let last_offset = error_start + first_line.len().min(MAX_LENGTH);
    while offset <= last_offset {
        let rest = text.get(offset..).unwrap_or_default();
        let Some((syntax, length)) = parse_tag(rest) else {
            // The first of these braces belongs to an interpolation.
            offset += if rest.starts_with("${{") { 2 } else { 1 };
            continue;
        };

        let before = &text[start_of_line(text, offset, MAX_LINE_LENGTH)..offset];
        let tag_end = offset + length;

        // Outside of a string, `a<NAME_B>` is the start of a comparison, so the error comes after it.
        let causes_error =
            tag_end > error_start || (syntax == TagSyntax::Token && !ends_in_string(before));
        if causes_error {
            let is_between_quotes = before.ends_with('"') && text[tag_end..].starts_with('"');
            let is_in_string = ends_in_string(before);
            let has_hcl_syntax = text[offset..tag_end].contains(['"', '\\', '\n', '$', '%']);
            return Some(TemplateTag {
                syntax,
                is_quoted: is_between_quotes || is_in_string,
                is_plain_text: is_in_string && error_start < offset && !has_hcl_syntax,
            });
        }
        offset = tag_end;
    }
    None
}

/// Checks whether the line of `error` lacks a quote even after rendering, as in `address = "{{ GetPrivateIP }}`.
pub(crate) fn lacks_quote_when_rendered(text: &str, error: Span) -> bool {
    let mut rest = &text[start_of_line(text, error.start as usize, MAX_LINE_LENGTH)..];

    let mut rendered = String::new();
    let mut last_tag = "";
    while let Some(next) = rest.chars().next().filter(|next| *next != '\n') {
        if rendered.len() > MAX_LENGTH {
            return false;
        }

        if let Some((_, length)) = parse_tag(rest) {
            (last_tag, rest) = rest.split_at(length);
            rendered.push('x');
        } else {
            rest = &rest[next.len_utf8()..];
            rendered.push(next);
        }
    }

    // These tags can remove the newline next to them, and the string then continues.
    if ["-}}", "%}", "-%>"].iter().any(|end| last_tag.ends_with(end))
        || ["{{-", "{%-"].iter().any(|start| rest.trim_start().starts_with(start))
    {
        return false;
    }

    // An interpolation can span lines.
    let tokens = lex(&rendered);
    let count = |kind| tokens.iter().filter(|token| token.kind == kind).count();
    count(TokenKind::OpenQuote) > count(TokenKind::CloseQuote)
        && count(TokenKind::OpenInterpolation) <= count(TokenKind::CloseSequence)
}

/// Returns the start of the line with an `offset`, but goes back by at most about `limit` bytes. A generated file can have
/// thousands of errors on one line.
fn start_of_line(text: &str, offset: usize, limit: usize) -> usize {
    let earliest = text.floor_char_boundary(offset.saturating_sub(limit));
    let before = text.get(earliest..offset).unwrap_or_default();
    earliest + before.rfind('\n').map_or(0, |line_break| line_break + 1)
}

/// Checks whether a string is open at the end of the first part of a line.
fn ends_in_string(line: &str) -> bool {
    line.replace("\\\"", "").matches('"').count() % 2 == 1
}

/// Returns the syntax and the length of the tag that `text` starts with.
fn parse_tag(text: &str) -> Option<(TagSyntax, usize)> {
    let (syntax, opening, closing) =
        DELIMITERS.into_iter().find(|(_, opening, _)| text.starts_with(opening))?;

    let rest = &text[opening.len()..];
    let nearby = &rest.as_bytes()[..rest.len().min(MAX_LENGTH)];
    let content = &rest[..memchr::memmem::find(nearby, closing.as_bytes())?];
    if !is_tag_content(content, syntax) {
        return None;
    }
    Some((syntax, opening.len() + content.len() + closing.len()))
}

/// Checks whether the text between the delimiters of a syntax is meant for a template engine.
fn is_tag_content(content: &str, syntax: TagSyntax) -> bool {
    // The dashes in `{{- .Name -}}` only control white space.
    let code = content.trim_prefix("- ").trim_end_matches('-').trim();

    match syntax {
        // `${{ secrets.NAME }}` is meant for GitHub Actions, and lacks a second `$`.
        TagSyntax::Backstage => code.starts_with("values.") || code.starts_with("parameters."),
        TagSyntax::Erb | TagSyntax::Jinja => true,
        TagSyntax::Braces => is_go_action(code) || is_jinja_expression(code),
        TagSyntax::Brackets => is_go_action(code),
        TagSyntax::Token => {
            content.contains('_')
                && content.chars().all(|c| is_tag_name_part(c) && !c.is_lowercase())
        }
    }
}

/// Checks whether the code in a tag is an action of a Go template, and cannot be HCL or a test of a shell.
fn is_go_action(code: &str) -> bool {
    let after_word = code.trim_start_matches('$').trim_start_matches(is_tag_name_part);
    let word = &code[..code.len() - after_word.len()];
    let next = after_word.trim_start();

    // `.Name`, `(index .Names 0)` or `/* comment */`
    if word.is_empty() {
        return next.starts_with(['.', '(']) || next.starts_with("/*");
    }

    // `$name`, `$item.Name`, `$name | quote` or `$name := 1`
    if word.starts_with('$') {
        return next.is_empty() || next.starts_with(['.', '|']) || next.starts_with(":=");
    }

    // `range .Items`, but not the key in `range = 1`
    if GO_KEYWORDS.contains(&word) {
        return !next.starts_with(['=', ':']);
    }

    // A function with an argument, such as `env "HOME"`
    word.starts_with(char::is_alphabetic)
        && after_word.starts_with(' ')
        && next.starts_with(['"', '`', '.', '$', '('])
}

/// Checks whether the code in a tag is an expression of Jinja, and cannot be the content of an HCL object.
fn is_jinja_expression(code: &str) -> bool {
    // `{{ for … }}` and `{{ var.name }}` are HCL with one pair of braces too many.
    if code.trim_prefix('[').starts_with("for ")
        || HCL_ROOTS.iter().any(|root| code.starts_with(root))
    {
        return false;
    }

    // `[first, second] | to_json`
    if code.starts_with('[') {
        return true;
    }

    // In an object, `=` or `:` would follow the key.
    let Some(rest) = after_jinja_operand(code).map(str::trim_start) else { return false };
    if rest.is_empty() {
        return !code.starts_with(|c: char| c == '"' || c.is_ascii_digit());
    }
    JINJA_OPERATORS.iter().any(|operator| rest.starts_with(operator))
        || (code.starts_with("not ") && !rest.starts_with(['=', ':']))
}

/// Returns the code after the string, name, or number that `code` starts with.
fn after_jinja_operand(code: &str) -> Option<&str> {
    match code.chars().next()? {
        quote @ ('\'' | '"') => Some(code[1..].split_once(quote)?.1),
        first if is_tag_name_part(first) => {
            Some(code.trim_start_matches(|c| is_tag_name_part(c) || c == '.'))
        }
        _ => None,
    }
}

fn is_tag_name_part(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '_'
}
