//! Parser for suppressions, `rf-lint: allow(name, name) reason`, independent of the syntax around
//! them.
//!
//! `rf-lint: schema(path)` is accepted too; its path is read by [`crate::schema`].

use crate::analysis::custom::CustomLint;
use crate::diagnostic::Diagnostic;
use crate::lint::{Declaration, Group};
use crate::lints;
use crate::messages::unknown_directive;
use crate::span::Span;
use crate::suggest::similar_name;
use std::ops::Range;

/// Prefix of all comments for the linter.
pub(super) const MARK: &str = "rf-lint:";

/// Converts a range in the text of a comment to a span in the file.
pub(super) type ToSpan<'a> = &'a dyn Fn(Range<usize>) -> Span;

/// What a name in an `allow` refers to.
#[derive(Clone, Copy, Debug)]
pub(super) enum Target {
    /// One lint.
    Lint(&'static Declaration),
    /// The lints of a group.
    Group(Group),
    /// The lints of a rule of `tflint`.
    Rule(&'static str),
    /// The custom lint with this name, or all if it is that of their group.
    Custom(&'static str),
}

impl Target {
    /// Returns the name.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Lint(lint) => lint.name,
            Self::Group(group) => group.name(),
            Self::Rule(name) | Self::Custom(name) => name,
        }
    }

    /// Returns the names of the lints that it refers to, except for those that cannot be allowed.
    pub(super) fn lints(self) -> impl Iterator<Item = &'static str> {
        let built_in = lints::CATALOGUE.iter().filter(move |lint| self.covers_built_in(lint));
        let custom = if let Self::Custom(name) = self { Some(name) } else { None };
        built_in.map(|lint| lint.name).chain(custom)
    }

    /// Checks whether it refers to the lint with this name, and that can be allowed.
    pub(super) fn covers(self, name: &str) -> bool {
        match self {
            Self::Custom(CustomLint::GROUP) => Declaration::named(name).is_none(),
            Self::Custom(own) => own == name,
            _ => Declaration::named(name).is_some_and(|lint| self.covers_built_in(lint)),
        }
    }

    fn covers_built_in(self, lint: &Declaration) -> bool {
        !lint.fixed_level
            && match self {
                Self::Rule(rule) => lints::renamed::refers_to(rule, lint),
                Self::Lint(own) => own.name == lint.name,
                Self::Group(group) => group == lint.group,
                Self::Custom(_) => false,
            }
    }
}

/// A name in the parentheses of an `allow`, with its range in the comment.
#[derive(Debug)]
pub(super) struct Name {
    pub(super) range: Range<usize>,
    /// What it refers to; `None` if it is invalid.
    pub(super) target: Option<Target>,
}

/// An `allow(…)` or `allow-file(…)`.
#[derive(Debug)]
pub(super) struct Allow {
    /// Whether it is `allow-file`.
    pub(super) file: bool,
    /// Whether the word is spelled correctly. Otherwise it was corrected.
    pub(super) valid: bool,
    /// The range from the prefix to the closing parenthesis.
    pub(super) range: Range<usize>,
    pub(super) names: Vec<Name>,
}

/// Result of parsing a comment that begins with the prefix.
#[derive(Debug, Default)]
pub(super) struct Words {
    /// The `allow`, if there is one.
    pub(super) allow: Option<Allow>,
    /// The range of `schema(…)`, which is only valid before all items.
    pub(super) schema: Option<Range<usize>>,
    pub(super) faults: Vec<Diagnostic>,
}

impl Words {
    fn invalid(faults: Vec<Diagnostic>) -> Self {
        Self { faults, ..Self::default() }
    }
}

/// Parses the text of a comment. Returns `None` if it does not begin with the prefix, after
/// optional spaces. `custom` are the names of the custom lints.
pub(super) fn read(text: &str, place: ToSpan<'_>, custom: &[&'static str]) -> Option<Words> {
    let start = text.len() - text.trim_start().len();
    text[start..].strip_prefix(MARK)?;
    let mark = start..start + MARK.len();
    Some(after_mark(text, mark, place, custom))
}

/// Parses `schema(PATH)`, where `begin` is the range before the path.
fn schema(text: &str, begin: Range<usize>, place: ToSpan<'_>) -> Words {
    let inside = &text[begin.end..];
    let path = inside.split_once(')').map_or("", |(path, _)| path);
    if path.trim().is_empty() || path.contains('\n') {
        return Words::invalid(vec![unknown_directive::missing_path(place(begin))]);
    }
    let end = begin.end + path.len() + 1;
    Words { schema: Some(begin.start..end), ..Words::default() }
}

fn after_mark(text: &str, mark: Range<usize>, place: ToSpan<'_>, custom: &[&'static str]) -> Words {
    let at = skip_blanks(text, mark.end);
    let word = at..end_of_word(text, at);
    let open = skip_blanks(text, word.end);
    let is_open = text[open..].starts_with('(');
    let mut faults = Vec::new();
    let written = match &text[word.clone()] {
        "" => return Words::invalid(vec![unknown_directive::missing(place(mark), MARK)]),
        "schema" if is_open => return schema(text, mark.start..open + 1, place),
        "schema" => return Words::invalid(vec![unknown_directive::missing_path(place(word))]),
        known @ ("allow" | "allow-file") => known,
        other => {
            let span = place(word.clone());
            let suggestion = similar_name(other, &["allow", "allow-file", "schema"]);
            let suggestion = suggestion.filter(|_| is_open);
            if suggestion == Some("schema") {
                return Words::invalid(vec![unknown_directive::similar_to_schema(span, other)]);
            }
            faults.push(unknown_directive::unknown(span, MARK, other, suggestion));
            // Further errors are reported once the word is correct.
            let Some(suggestion) = suggestion else { return Words::invalid(faults) };
            suggestion
        }
    };
    let valid = faults.is_empty();
    if !is_open {
        faults.push(unknown_directive::missing_name(place(word), written));
        return Words::invalid(faults);
    }
    let inside = open + 1;
    let length = text[inside..].find([')', '\n']);
    let Some(length) = length.filter(|length| text[inside + length..].starts_with(')')) else {
        faults.push(unknown_directive::unclosed(place(open..inside), written));
        return Words::invalid(faults);
    };
    let close = inside + length;
    let mut names = Vec::new();
    let mut at = inside;
    for piece in text[inside..close].split(',') {
        let begins = at + (piece.len() - piece.trim_start().len());
        let name = piece.trim();
        let range = begins..begins + name.len();
        at += piece.len() + 1;
        let target = if name.is_empty() {
            faults.push(unknown_directive::missing_name(place(open..close + 1), written));
            None
        } else {
            target(name, place(range.clone()), custom, &mut faults)
        };
        names.push(Name { range, target });
    }
    let file = written == "allow-file";
    let allow = Some(Allow { file, valid, range: mark.start..close + 1, names });
    Words { allow, faults, ..Words::default() }
}

/// Returns the group or lint with the name at `span`, or reports why it cannot be allowed.
fn target(
    name: &str,
    span: Span,
    custom: &[&'static str],
    faults: &mut Vec<Diagnostic>,
) -> Option<Target> {
    if let Some(name) = custom.iter().find(|known| **known == name) {
        return Some(Target::Custom(name));
    }
    if let Some(group) = Group::from_name(name) {
        return Some(Target::Group(group));
    }
    if let Some((rule, _)) = lints::tflint::rules().find(|(rule, _)| *rule == name) {
        return Some(Target::Rule(rule));
    }
    faults.push(match Declaration::named(name) {
        Some(lint) if lint.fixed_level => unknown_directive::not_allowable(span, name),
        Some(lint) => return Some(Target::Lint(lint)),
        None => {
            let names =
                lints::CATALOGUE.iter().filter(|lint| !lint.fixed_level).map(|lint| lint.name);
            let names: Vec<_> =
                names.chain(Group::ALL.map(Group::name)).chain(custom.iter().copied()).collect();
            unknown_directive::unknown_lint(span, name, similar_name(name, &names))
        }
    });
    None
}

pub(super) fn skip_blanks(text: &str, at: usize) -> usize {
    text.len() - text[at..].trim_start_matches([' ', '\t']).len()
}

pub(super) fn end_of_word(text: &str, at: usize) -> usize {
    let of_word = |c: char| c.is_alphanumeric() || c == '-' || c == '_';
    text.len() - text[at..].trim_start_matches(of_word).len()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::Fix;

    fn read(text: &str) -> Option<Words> {
        super::read(text, &Span::from, &[])
    }

    fn targets(text: &str) -> Vec<String> {
        let words = read(text).expect("a directive");
        assert!(words.faults.is_empty(), "{:?}", words.faults);
        let allow = words.allow.expect("an allow");
        allow.names.iter().map(|name| text[name.range.clone()].to_owned()).collect()
    }

    fn faults(text: &str) -> Vec<(&str, String, Option<String>)> {
        let words = read(text).expect("a directive");
        let suggestion = |fix: Fix| fix.edits[0].text.clone();
        let fault = |f: Diagnostic| (&text[f.span.range()], f.message, f.fix.map(suggestion));
        words.faults.into_iter().map(fault).collect()
    }

    #[test]
    fn names_are_lints_and_groups() {
        assert_eq!(targets("rf-lint: allow(duplicate-attribute) why"), ["duplicate-attribute"]);
        assert_eq!(targets("  rf-lint:allow ( style ,suspicious )"), ["style", "suspicious"]);
        let allow = read("rf-lint: allow-file(style): (x)").unwrap().allow.unwrap();
        assert!(allow.file);
        assert_eq!(allow.range, 0..26);
    }

    #[test]
    fn other_comments_are_ignored() {
        for text in ["", "rf-lint", "see rf-lint: allow(x)", "rf-fmt: skip", "rf-lints: x"] {
            assert!(read(text).is_none(), "{text}");
        }
    }

    #[test]
    fn schema_path_is_not_checked() {
        let words = read("rf-lint: schema(a/b.schema.hcl)").unwrap();
        assert!(words.allow.is_none() && words.faults.is_empty());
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
            assert_eq!(faults(text), [(place, message.to_owned(), suggestion)], "{text}");
        }
        let both: Vec<_> = faults("rf-lint: alow(stile)").into_iter().map(|f| f.2).collect();
        assert_eq!(both, [suggestion("allow"), suggestion("style")]);
    }
}
