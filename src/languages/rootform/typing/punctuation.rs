//! Decides whether a value with the wrong punctuation can only be read in one way, which makes its repair safe.
//!
//! ```hcl
//! to  = "concept.tree"       # no string is valid here, and the content is a complete reference
//! via = "source.example.org" # may be a host name, and nothing would report it as a path
//! ```
//!
//! A safe repair keeps every word as it was typed. In JSON, the same strings lack their `${…}`.

use super::{PathPosition, Position, Report, assertion, path, predicate, reference};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Fix, Safety};
use crate::languages::rootform::expression::{ParsedExpr, parse_json, parse_native};
use crate::languages::rootform::value::attribute_fault;
use crate::messages::invalid_expression::{interpolated, wrap_in_interpolation};
use crate::semantic::condition::expr::Kind;
use crate::semantic::condition::form::UnsupportedForm;
use crate::span::Span;
use crate::syntax::json;
use crate::syntax::lexer::lex;
use crate::syntax::literal::group;
use crate::syntax::template::WrapperFault;
use crate::syntax::validator::check_value;

/// The kind of expression that an attribute or an argument takes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Expected {
    Reference(Position),
    Path(PathPosition),
    Where,
    Assert,
}

impl Expected {
    /// Checks whether Rootform accepts an expression in the file with this `text`.
    pub(crate) fn accepts(self, parsed: &ParsedExpr<'_>, text: &str) -> bool {
        let report = &mut Report { text, diagnostics: &mut Vec::new() };
        let is_valid = match self {
            Self::Reference(position) => reference(parsed, position, report).is_some(),
            Self::Path(position) => path(parsed, position, report).is_some(),
            Self::Where => predicate(parsed, report).1,
            Self::Assert => assertion(parsed, report).fits,
        };
        is_valid && report.diagnostics.is_empty()
    }

    /// Like [`Self::accepts`], for code in native syntax.
    pub(super) fn accepts_source(self, source: &str) -> bool {
        // In parentheses, the code can have line breaks.
        let text = format!("({source}\n)");
        let tokens = lex(&text);

        let is_one_expression = group(&tokens) == Some(tokens.len());
        is_one_expression
            && check_value(&text, &tokens, &mut ()).is_empty()
            && self.accepts(&parse_native(&text, &tokens), &text)
    }

    /// Returns the content of the string in `source`, if that's valid code.
    pub(crate) fn code_in_quotes(self, source: &str) -> Option<&str> {
        let content = source.strip_circumfix('"', '"')?;
        self.is_only_reading(content).then_some(content)
    }

    /// Returns the fix that removes the quotes of the string at `span`.
    pub(super) fn unquote(self, span: Span, content: &str) -> Fix {
        let safety = if self.is_only_reading(content) { Safety::Safe } else { Safety::Unsafe };
        Fix { safety, ..Fix::unquote(span, content) }
    }

    /// Checks whether a string with this `content` can only be meant as code.
    fn is_only_reading(self, content: &str) -> bool {
        let has_safe_form = match self {
            Self::Reference(_) => super::is_reference(content),
            Self::Path(_) => {
                content.split_once('.').is_some_and(|(_, name)| attribute_fault(name).is_none())
            }
            Self::Where | Self::Assert => true,
        };
        has_safe_form && self.accepts_source(content)
    }

    /// Gives the `diagnostic` for a JSON string without `${…}` a safe fix, if native syntax has one for that string.
    pub(super) fn repair_json(
        self,
        parsed: &ParsedExpr<'_>,
        text: &str,
        diagnostic: &mut Diagnostic,
    ) {
        let span = parsed.expr.span;
        let Some(content) = plain_json_content(parsed, text) else { return };
        if content.contains("${") || content.contains("%{") || !self.is_only_reading(&content) {
            return;
        }

        // A line comment in the content would swallow the `}`.
        let code = &text[span.start as usize + 1..span.end as usize - 1];
        let repaired = &interpolated(code);
        if json::parse(repaired)
            .is_ok_and(|json| self.accepts(&parse_json(repaired, &json.value), repaired))
        {
            let fix = diagnostic.fix.take().unwrap_or_else(|| wrap_in_interpolation(span, code));
            diagnostic.set_fix(Fix { safety: Safety::Safe, ..fix });
        }
    }
}

/// Returns the value of a JSON string that has no `${…}`.
pub(super) fn plain_json_content(parsed: &ParsedExpr<'_>, text: &str) -> Option<String> {
    if parsed.expr.kind != Kind::Rejected(UnsupportedForm::NotWrapped(WrapperFault::Plain)) {
        return None;
    }
    serde_json::from_str(&text[parsed.expr.span.range()]).ok()
}

/// Returns the JSON string for some `code`.
pub(crate) fn as_json(code: &str) -> String {
    format!("\"${{{code}}}\"")
}
