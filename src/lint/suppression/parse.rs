//! Parser for suppressions, `rf-lint: allow(name, name) reason`, independent of the syntax around
//! them.
//!
//! `rf-lint: schema(path)` is accepted too; its path is read by [`crate::schema`].

use super::target::AllowTarget;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::lint_aliases::suggest_lint;
use crate::lint::{Group, LintDeclaration, MISTAKES};
use crate::lints;
use crate::messages::unknown_directive;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::directives::{self, CommentDirective, CommentPosition, DirectiveCall, MARK};
use std::ops::Range;

/// Converts a range in the text of a comment to a span in the file.
pub(super) type ToSpan<'a> = &'a dyn Fn(Range<usize>) -> Span;

/// The kind of code that a suppression is for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum AllowScope {
    /// The item, element or JSON object at the comment, as for `allow`.
    Item,
    /// The whole file, as for `allow-file`.
    File,
}

impl AllowScope {
    const fn keyword(self) -> &'static str {
        match self {
            Self::Item => "allow",
            Self::File => "allow-file",
        }
    }
}

/// The word after `rf-lint:`.
#[derive(Clone, Copy)]
enum DirectiveKeyword {
    Allow(AllowScope),
    Schema,
}

impl DirectiveKeyword {
    const NAMES: [&str; 3] = ["allow", "allow-file", "schema"];

    fn parse(word: &str) -> Option<Self> {
        match word {
            "allow" => Some(Self::Allow(AllowScope::Item)),
            "allow-file" => Some(Self::Allow(AllowScope::File)),
            "schema" => Some(Self::Schema),
            _ => None,
        }
    }
}

/// A name in the parentheses of an `allow`, with its range in the comment.
#[derive(Debug)]
pub(super) struct ParsedName {
    pub(super) range: Range<usize>,
    /// The lints that it refers to; `None` if it is invalid.
    pub(super) target: Option<AllowTarget>,
}

/// An `allow(…)` or `allow-file(…)`.
#[derive(Debug)]
pub(super) struct ParsedAllow {
    pub(super) scope: AllowScope,
    /// The range from the prefix to the closing parenthesis.
    pub(super) range: Range<usize>,
    pub(super) names: Vec<ParsedName>,
}

/// What a directive says.
#[derive(Debug)]
pub(super) enum DirectiveContent {
    Allow(ParsedAllow),
    /// An `allow` whose keyword is only similar, such as `alow(style)`. It suppresses nothing.
    MisspelledAllow(ParsedAllow),
    /// The range of `schema(…)`, which is only valid before all items.
    Schema(Range<usize>),
    /// It cannot be parsed, and its errors say why.
    Invalid,
}

impl DirectiveContent {
    /// Returns the `allow`, even if its keyword is misspelled.
    pub(super) fn into_allow(self) -> Option<ParsedAllow> {
        match self {
            Self::Allow(allow) | Self::MisspelledAllow(allow) => Some(allow),
            Self::Schema(_) | Self::Invalid => None,
        }
    }
}

/// Result of parsing one directive of a comment.
#[derive(Debug)]
pub(super) struct ParsedDirective {
    /// Where the directive is in its comment.
    pub(super) occurrence: CommentDirective,
    pub(super) content: DirectiveContent,
    pub(super) errors: Vec<Diagnostic>,
}

/// Parses the directives in the text of a comment. `custom_names` are the names of the custom lints.
pub(super) fn parse_comment(
    text: &str,
    position: CommentPosition,
    to_span: ToSpan<'_>,
    custom_names: &[&'static str],
) -> Vec<ParsedDirective> {
    let mut parsed_directives = Vec::new();
    for occurrence in directives::find(text, position) {
        let mut parser = DirectiveParser {
            text,
            to_span,
            custom_names,
            start: occurrence.range.start,
            call: &occurrence.call,
            errors: Vec::new(),
        };
        let content = parser.parse_directive();
        let errors = parser.errors;

        // A sentence may only mention a directive, so nothing but a valid `allow` counts there:
        //
        // # Use rf-lint: allow(NAME) to suppress a lint.
        let is_valid_allow = matches!(content, DirectiveContent::Allow(_)) && errors.is_empty();
        if is_valid_allow || !occurrence.is_in_sentence {
            parsed_directives.push(ParsedDirective { occurrence, content, errors });
        }
    }
    parsed_directives
}

/// The parser of one directive. All offsets and ranges are in `text`.
struct DirectiveParser<'a> {
    text: &'a str,
    to_span: ToSpan<'a>,
    custom_names: &'a [&'static str],
    /// The offset of the prefix.
    start: usize,
    call: &'a DirectiveCall,
    errors: Vec<Diagnostic>,
}

impl DirectiveParser<'_> {
    /// Parses the keyword after the prefix, and its arguments.
    fn parse_directive(&mut self) -> DirectiveContent {
        let text = self.text;
        let mark = self.start..self.start + MARK.len();
        let word_range = self.call.keyword.clone();
        if word_range.is_empty() {
            self.report(unknown_directive::missing(self.span(mark), MARK));
            return DirectiveContent::Invalid;
        }

        let word = &text[word_range.clone()];
        let span = self.span(word_range);
        let Some(open) = self.call.open else {
            self.report(missing_arguments(word, span));
            return DirectiveContent::Invalid;
        };

        match DirectiveKeyword::parse(word) {
            Some(DirectiveKeyword::Allow(scope)) => match self.parse_allow(scope, open) {
                Some(allow) => DirectiveContent::Allow(allow),
                None => DirectiveContent::Invalid,
            },
            Some(DirectiveKeyword::Schema) => self.parse_schema(open),
            None => self.parse_unknown_directive(word, span, open),
        }
    }

    /// Reports the unknown `word` at `span`. If it is a misspelled `allow` or `allow-file`, also
    /// checks the names after the parenthesis at `open`.
    fn parse_unknown_directive(&mut self, word: &str, span: Span, open: usize) -> DirectiveContent {
        let suggestion = similar_name(word, &DirectiveKeyword::NAMES);

        match suggestion.and_then(DirectiveKeyword::parse) {
            Some(DirectiveKeyword::Allow(scope)) => {
                self.report(unknown_directive::unknown(span, MARK, word, suggestion));
                if let Some(allow) = self.parse_allow(scope, open) {
                    return DirectiveContent::MisspelledAllow(allow);
                }
            }
            Some(DirectiveKeyword::Schema) => {
                self.report(unknown_directive::similar_to_schema(span, word));
            }
            None => self.report(unknown_directive::unknown(span, MARK, word, None)),
        }
        DirectiveContent::Invalid
    }

    /// Parses the `(PATH)` after `schema`, which begins at `open`.
    fn parse_schema(&mut self, open: usize) -> DirectiveContent {
        if let Some(close) = self.call.close
            && self.call.schema_path(self.text).is_some()
        {
            return DirectiveContent::Schema(self.start..close + 1);
        }

        self.report(unknown_directive::missing_path(self.span(self.start..open + 1)));
        DirectiveContent::Invalid
    }

    /// Parses the `(NAME, …)` after `allow` or `allow-file`, which begins at `open`.
    fn parse_allow(&mut self, scope: AllowScope, open: usize) -> Option<ParsedAllow> {
        let keyword = scope.keyword();
        let Some(close) = self.call.close else {
            self.report(unknown_directive::unclosed(self.span(open..open + 1), keyword));
            return None;
        };

        let mut names = Vec::new();
        for range in self.call.names(self.text) {
            let name = &self.text[range.clone()];
            let target = if name.is_empty() {
                self.report(unknown_directive::missing_name(self.span(open..close + 1), keyword));
                None
            } else {
                self.resolve_name(name, self.span(range.clone()))
            };
            names.push(ParsedName { range, target });
        }

        Some(ParsedAllow { scope, range: self.start..close + 1, names })
    }

    /// Returns the lints that the `name` at `span` refers to, or reports why it cannot be allowed.
    fn resolve_name(&mut self, name: &str, span: Span) -> Option<AllowTarget> {
        if let Some(name) = self.custom_names.iter().find(|custom| **custom == name) {
            return Some(AllowTarget::Custom(name));
        }
        if let Some(group) = Group::from_name(name) {
            return Some(AllowTarget::Group(group));
        }
        if let Some((rule, _)) = LintDeclaration::by_tflint_rule().find(|(rule, _)| *rule == name) {
            return Some(AllowTarget::TflintRule(rule));
        }

        if name == MISTAKES {
            self.report(unknown_directive::mistakes_in_comment(span));
            return None;
        }

        let Some(lint) = LintDeclaration::named(name) else {
            let suggestion = suggest_lint(name, &allowable_names(self.custom_names));
            self.report(unknown_directive::unknown_lint(span, name, suggestion));
            return None;
        };
        if lint.fixed_level {
            self.report(unknown_directive::not_allowable(span, name));
            return None;
        }
        Some(AllowTarget::Lint(lint))
    }

    fn span(&self, range: Range<usize>) -> Span {
        (self.to_span)(range)
    }

    fn report(&mut self, error: Diagnostic) {
        self.errors.push(error);
    }
}

/// Returns the error for the `word` at `span`, which has no parenthesis after it.
fn missing_arguments(word: &str, span: Span) -> Diagnostic {
    match DirectiveKeyword::parse(word) {
        Some(DirectiveKeyword::Allow(_)) => unknown_directive::missing_name(span, word),
        Some(DirectiveKeyword::Schema) => unknown_directive::missing_path(span),
        // There is no suggestion, because correcting the word would not make the directive valid.
        None => unknown_directive::unknown(span, MARK, word, None),
    }
}

/// Returns the names of all lints and groups that can be allowed.
fn allowable_names(custom_names: &[&'static str]) -> Vec<&'static str> {
    let lints = lints::CATALOG.iter().filter(|lint| !lint.fixed_level).map(|lint| lint.name);
    lints.chain(Group::ALL.map(Group::name)).chain(custom_names.iter().copied()).collect()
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
        let allow = parsed.content.into_allow().expect("an allow");
        allow.names.iter().map(|name| text[name.range.clone()].to_owned()).collect()
    }

    fn errors(text: &str) -> Vec<(&str, String, Option<String>)> {
        let parsed = parse_text(text).expect("a directive");
        let suggestion = |mut fix: Fix| fix.edits.remove(0).text;
        parsed
            .errors
            .into_iter()
            .map(|error| (&text[error.span.range()], error.message, error.fix.map(suggestion)))
            .collect()
    }

    #[test]
    fn names_are_lints_and_groups() {
        assert_eq!(targets("rf-lint: allow(duplicate-attribute) why"), ["duplicate-attribute"]);
        assert_eq!(targets("  rf-lint:allow ( style ,suspicious )"), ["style", "suspicious"]);
        let allow =
            parse_text("rf-lint: allow-file(style): (x)").unwrap().content.into_allow().unwrap();
        assert_eq!(allow.scope, AllowScope::File);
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
        assert!(matches!(parsed.content, DirectiveContent::Schema(_)) && parsed.errors.is_empty());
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

        let suggestions: Vec<_> =
            errors("rf-lint: alow(stile)").into_iter().map(|(_, _, name)| name).collect();
        assert_eq!(suggestions, [suggestion("allow"), suggestion("style")]);
    }
}
