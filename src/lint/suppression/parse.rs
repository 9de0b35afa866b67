//! Parser for suppressions, `rf-lint: allow(name, name) reason`, independent of the syntax around
//! them.
//!
//! `rf-lint: schema(path)` is accepted too; its path is read by [`crate::schema`].

use crate::diagnostic::Diagnostic;
use crate::lint::{Declaration, Group};
use crate::lint_files::custom::CustomLint;
use crate::lints;
use crate::messages::unknown_directive;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::directives::{self, CommentPosition, Directive, MARK};
use std::ops::Range;

/// Converts a range in the text of a comment to a span in the file.
pub(super) type ToSpan<'a> = &'a dyn Fn(Range<usize>) -> Span;

/// The lints that a name in an `allow` refers to.
#[derive(Clone, Copy, Debug)]
pub(super) enum Target {
    /// One lint.
    Lint(&'static Declaration),
    /// The lints of a group.
    Group(Group),
    /// The lints of a rule of `tflint`.
    Rule(&'static str),
    /// The custom lint with this name. [`CustomLint::GROUP`] refers to all custom lints.
    Custom(&'static str),
}

impl Target {
    /// Returns the name of the lint, group or rule.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Lint(lint) => lint.name,
            Self::Group(group) => group.name(),
            Self::Rule(name) | Self::Custom(name) => name,
        }
    }

    /// Returns the names of the lints that it refers to, except for those that cannot be allowed.
    pub(super) fn lints(self) -> impl Iterator<Item = &'static str> {
        let built_in = lints::CATALOGUE.iter().filter(move |lint| self.includes_built_in(lint));
        let custom = if let Self::Custom(name) = self { Some(name) } else { None };
        built_in.map(|lint| lint.name).chain(custom)
    }

    /// Checks whether the lint with this name is one of its lints and can be allowed.
    pub(super) fn includes(self, name: &str) -> bool {
        match self {
            // Every lint that is not built in is a custom lint.
            Self::Custom(CustomLint::GROUP) => Declaration::named(name).is_none(),
            Self::Custom(custom_name) => custom_name == name,
            _ => Declaration::named(name).is_some_and(|lint| self.includes_built_in(lint)),
        }
    }

    fn includes_built_in(self, lint: &Declaration) -> bool {
        if lint.fixed_level {
            return false;
        }

        match self {
            Self::Rule(rule) => lints::renamed::refers_to(rule, lint),
            Self::Lint(target) => target.name == lint.name,
            Self::Group(group) => group == lint.group,
            Self::Custom(_) => false,
        }
    }
}

/// The kind of code that a suppression is for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Scope {
    /// The item, element or JSON object at the comment, as for `allow`.
    Item,
    /// The whole file, as for `allow-file`.
    File,
}

/// A name in the parentheses of an `allow`, with its range in the comment.
#[derive(Debug)]
pub(super) struct Name {
    pub(super) range: Range<usize>,
    /// The lints that it refers to; `None` if it is invalid.
    pub(super) target: Option<Target>,
}

/// An `allow(…)` or `allow-file(…)`.
#[derive(Debug)]
pub(super) struct Allow {
    pub(super) scope: Scope,
    /// Whether the keyword is only similar, such as `alow`. Then it suppresses nothing.
    pub(super) is_misspelled: bool,
    /// The range from the prefix to the closing parenthesis.
    pub(super) range: Range<usize>,
    pub(super) names: Vec<Name>,
}

/// Result of parsing one directive of a comment.
#[derive(Debug)]
pub(super) struct ParsedDirective {
    /// The place of the directive in its comment.
    pub(super) place: Directive,
    /// The `allow`, if there is one.
    pub(super) allow: Option<Allow>,
    /// The range of `schema(…)`, which is only valid before all items.
    pub(super) schema: Option<Range<usize>>,
    pub(super) errors: Vec<Diagnostic>,
}

/// Parses the directives in the text of a comment. `custom_names` are those of the custom lints.
pub(super) fn parse_comment(
    text: &str,
    position: CommentPosition,
    to_span: ToSpan<'_>,
    custom_names: &[&'static str],
) -> Vec<ParsedDirective> {
    let mut all = Vec::new();
    for place in directives::find(text, position) {
        let mut parser = Parser {
            text: &text[..place.range.end],
            to_span,
            custom_names,
            start: place.range.start,
            parsed: ParsedDirective { place, allow: None, schema: None, errors: Vec::new() },
        };
        parser.parse_directive();
        let parsed = parser.parsed;

        // Use rf-lint: allow(NAME) to suppress a lint.
        let is_valid_allow = parsed.allow.is_some() && parsed.errors.is_empty();
        if is_valid_allow || !parsed.place.is_in_sentence {
            all.push(parsed);
        }
    }
    all
}

/// The parser of one directive. All offsets and ranges are in `text`.
struct Parser<'a> {
    text: &'a str,
    to_span: ToSpan<'a>,
    custom_names: &'a [&'static str],
    /// The offset of the prefix.
    start: usize,
    parsed: ParsedDirective,
}

impl Parser<'_> {
    fn span(&self, range: Range<usize>) -> Span {
        (self.to_span)(range)
    }

    fn report(&mut self, error: Diagnostic) {
        self.parsed.errors.push(error);
    }

    /// Parses the keyword after the prefix, and its arguments.
    fn parse_directive(&mut self) {
        let text = self.text;
        let mark = self.start..self.start + MARK.len();
        let keyword_start = skip_blanks(text, mark.end);
        let keyword_end = end_of_word(text, keyword_start);
        let keyword = &text[keyword_start..keyword_end];
        let span = self.span(keyword_start..keyword_end);

        let open = skip_blanks(text, keyword_end);
        let has_parenthesis = text[open..].starts_with('(');

        match (keyword, has_parenthesis) {
            ("", _) => self.report(unknown_directive::missing(self.span(mark), MARK)),
            ("schema", true) => self.parse_schema(open),
            ("schema", false) => self.report(unknown_directive::missing_path(span)),
            ("allow" | "allow-file", true) => self.parsed.allow = self.parse_allow(keyword, open),
            ("allow" | "allow-file", false) => {
                self.report(unknown_directive::missing_name(span, keyword));
            }
            (_, true) => self.parse_unknown_directive(keyword, span, open),
            // There is no suggestion, because correcting the keyword would not make it valid.
            (_, false) => self.report(unknown_directive::unknown(span, MARK, keyword, None)),
        }
    }

    /// Reports the unknown `keyword` at `span`. If it is a misspelled `allow` or `allow-file`, also
    /// checks the names after the parenthesis at `open`.
    fn parse_unknown_directive(&mut self, keyword: &str, span: Span, open: usize) {
        let suggestion = similar_name(keyword, &["allow", "allow-file", "schema"]);
        if suggestion == Some("schema") {
            self.report(unknown_directive::similar_to_schema(span, keyword));
            return;
        }
        self.report(unknown_directive::unknown(span, MARK, keyword, suggestion));

        if let Some(corrected) = suggestion
            && let Some(allow) = self.parse_allow(corrected, open)
        {
            self.parsed.allow = Some(Allow { is_misspelled: true, ..allow });
        }
    }

    /// Parses the `(PATH)` after `schema`, which begins at `open`.
    fn parse_schema(&mut self, open: usize) {
        match self.closing_parenthesis(open) {
            Some(close) if !self.text[open + 1..close].trim().is_empty() => {
                self.parsed.schema = Some(self.start..close + 1);
            }
            _ => self.report(unknown_directive::missing_path(self.span(self.start..open + 1))),
        }
    }

    /// Parses the `(NAME, …)` after `allow` or `allow-file`, which begins at `open`.
    fn parse_allow(&mut self, keyword: &str, open: usize) -> Option<Allow> {
        let Some(close) = self.closing_parenthesis(open) else {
            self.report(unknown_directive::unclosed(self.span(open..open + 1), keyword));
            return None;
        };

        let mut names = Vec::new();
        let mut piece_start = open + 1;
        for piece in self.text[open + 1..close].split(',') {
            let name = piece.trim();
            let name_start = piece_start + (piece.len() - piece.trim_start().len());
            let range = name_start..name_start + name.len();
            piece_start += piece.len() + ",".len();

            let target = if name.is_empty() {
                self.report(unknown_directive::missing_name(self.span(open..close + 1), keyword));
                None
            } else {
                self.resolve_name(name, self.span(range.clone()))
            };
            names.push(Name { range, target });
        }

        let scope = if keyword == "allow-file" { Scope::File } else { Scope::Item };
        Some(Allow { scope, is_misspelled: false, range: self.start..close + 1, names })
    }

    /// Returns the offset of the first `)` after `open`, if it is on the same line.
    fn closing_parenthesis(&self, open: usize) -> Option<usize> {
        let close = open + self.text[open..].find([')', '\n'])?;
        self.text[close..].starts_with(')').then_some(close)
    }

    /// Returns the lints that the `name` at `span` refers to, or reports why it cannot be allowed.
    fn resolve_name(&mut self, name: &str, span: Span) -> Option<Target> {
        if let Some(name) = self.custom_names.iter().find(|known| **known == name) {
            return Some(Target::Custom(name));
        }
        if let Some(group) = Group::from_name(name) {
            return Some(Target::Group(group));
        }
        if let Some((rule, _)) = lints::tflint::rules().find(|(rule, _)| *rule == name) {
            return Some(Target::Rule(rule));
        }

        let Some(lint) = Declaration::named(name) else {
            let suggestion = similar_name(name, &allowable_names(self.custom_names));
            self.report(unknown_directive::unknown_lint(span, name, suggestion));
            return None;
        };
        if lint.fixed_level {
            self.report(unknown_directive::not_allowable(span, name));
            return None;
        }
        Some(Target::Lint(lint))
    }
}

/// Returns the names of all lints and groups that can be allowed.
fn allowable_names(custom_names: &[&'static str]) -> Vec<&'static str> {
    let lints = lints::CATALOGUE.iter().filter(|lint| !lint.fixed_level).map(|lint| lint.name);
    lints.chain(Group::ALL.map(Group::name)).chain(custom_names.iter().copied()).collect()
}

/// Returns the offset after the spaces and tabs at `offset`.
pub(super) fn skip_blanks(text: &str, offset: usize) -> usize {
    text.len() - text[offset..].trim_start_matches([' ', '\t']).len()
}

/// Returns the offset after the letters, digits, `-` and `_` at `offset`.
pub(super) fn end_of_word(text: &str, offset: usize) -> usize {
    let is_word_part = |c: char| c.is_alphanumeric() || c == '-' || c == '_';
    text.len() - text[offset..].trim_start_matches(is_word_part).len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::Fix;

    fn parse_text(text: &str) -> Option<ParsedDirective> {
        parse_comment(text, CommentPosition::OwnLine, &Span::from, &[]).pop()
    }

    fn targets(text: &str) -> Vec<String> {
        let parsed = parse_text(text).expect("a directive");
        assert!(parsed.errors.is_empty(), "{:?}", parsed.errors);
        let allow = parsed.allow.expect("an allow");
        allow.names.iter().map(|name| text[name.range.clone()].to_owned()).collect()
    }

    fn errors(text: &str) -> Vec<(&str, String, Option<String>)> {
        let parsed = parse_text(text).expect("a directive");
        let suggestion = |fix: Fix| fix.edits[0].text.clone();
        let error = |f: Diagnostic| (&text[f.span.range()], f.message, f.fix.map(suggestion));
        parsed.errors.into_iter().map(error).collect()
    }

    #[test]
    fn names_are_lints_and_groups() {
        assert_eq!(targets("rf-lint: allow(duplicate-attribute) why"), ["duplicate-attribute"]);
        assert_eq!(targets("  rf-lint:allow ( style ,suspicious )"), ["style", "suspicious"]);
        let allow = parse_text("rf-lint: allow-file(style): (x)").unwrap().allow.unwrap();
        assert_eq!(allow.scope, Scope::File);
        assert_eq!(allow.range, 0..26);
    }

    #[test]
    fn other_comments_are_ignored() {
        for text in ["", "rf-lint", "see rf-lint: allow(x)", "rf-fmt: skip", "rf-lints: x"] {
            assert!(parse_text(text).is_none(), "{text}");
        }
    }

    #[test]
    fn schema_path_is_not_checked() {
        let parsed = parse_text("rf-lint: schema(a/b.schema.hcl)").unwrap();
        assert!(parsed.allow.is_none() && parsed.errors.is_empty());
    }

    #[test]
    fn invalid_directives_have_a_help() {
        let suggestion = |name: &str| Some(name.to_owned());
        for (text, expected) in [
            ("rf-lint: alow(style)", ("alow", "unknown directive `alow`", suggestion("allow"))),
            ("rf-lint: ignore(style)", ("ignore", "unknown directive `ignore`", None)),
            ("rf-lint:", ("rf-lint:", "expected a directive after `rf-lint:`", None)),
            ("rf-lint: allow", ("allow", "missing lint name in `allow`", None)),
            ("rf-lint: allow()", ("()", "missing lint name in `allow`", None)),
            ("rf-lint: allow(style\n)", ("(", "missing `)` in `allow`", None)),
            ("rf-lint: schema x", ("schema", "missing path in `schema`", None)),
            // Correcting the word would not make these valid.
            ("rf-lint: alow", ("alow", "unknown directive `alow`", None)),
            (
                "rf-lint: allow(stile)",
                ("stile", "unknown lint or group `stile`", suggestion("style")),
            ),
            ("rf-lint: allow(all)", ("all", "unknown lint or group `all`", None)),
            (
                "rf-lint: allow(syntax-error)",
                ("syntax-error", "`syntax-error` cannot be allowed", None),
            ),
        ] {
            let (place, message, suggestion) = expected;
            assert_eq!(errors(text), [(place, message.to_owned(), suggestion)], "{text}");
        }
        let both: Vec<_> = errors("rf-lint: alow(stile)").into_iter().map(|f| f.2).collect();
        assert_eq!(both, [suggestion("allow"), suggestion("style")]);
    }
}
