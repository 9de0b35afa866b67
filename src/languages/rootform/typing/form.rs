//! Diagnostics for forms of expressions that the language does not support.

use super::Report;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, FixPurpose};
use crate::languages::rootform::expression::ParsedExpr;
use crate::languages::rootform::value::attribute_fault;
use crate::languages::rootform::value::is_plain_reference;
use crate::messages::invalid_expression::{malformed, not_wrapped, plain_text, unsupported};
use crate::messages::invalid_reference::mismatch;
use crate::semantic::condition::expr::{Expr, Kind};
use crate::semantic::condition::form::Form;
use crate::span::Span;
use crate::syntax::template::WrapperFault;

/// Returns the name of a form, as in "found a list".
pub(super) fn noun(form: Form) -> &'static str {
    match form {
        Form::Arithmetic => "an arithmetic operator",
        Form::Minus => "a unary minus",
        Form::Conditional => "a conditional expression",
        Form::Template => "a template",
        Form::Tuple => "a list",
        Form::Object => "an object",
        Form::For => "a `for` expression",
        Form::Splat => "a splat",
        Form::StringIndex => "a string index",
        Form::ComputedIndex => "a computed index",
        Form::NoIndex(noun) => noun,
        Form::RelativeTraversal => "an attribute of an expression",
        Form::Null => "`null`",
        Form::Fraction => "a fractional number",
        Form::OutOfRange => "a number that does not fit in 64 bits",
        Form::TooDeep => "so many nested brackets",
        Form::TooLong => "such a long expression",
        Form::NotWrapped(_) | Form::Malformed => "an invalid expression",
    }
}

/// Returns the help for a form: what to write instead.
pub(super) const fn help(form: Form) -> &'static str {
    match form {
        Form::Arithmetic => "calculate the result: write `x > 300` instead of `x / 60 > 5`",
        Form::Minus => "compare with zero or a positive number, such as `x >= 0`",
        Form::Conditional => "write `(a && b) || (!a && c)` instead of `a ? b : c`",
        Form::Template => "write a plain string, or an expression without quotes",
        Form::Tuple | Form::Object => "compare with single values and use `||`",
        Form::For | Form::Splat | Form::ComputedIndex | Form::NoIndex(_) => {
            "select one element by its index, such as `x[0]`"
        }
        Form::StringIndex => "use another attribute, since Rootform cannot read a key of this form",
        Form::RelativeTraversal => "write only names and indexes, such as `x.list[0].name`",
        Form::Null => {
            "remove this test, since a condition cannot ask whether a value is set; in a link, `on_null` says what an unset value means"
        }
        Form::Fraction => "compare with an integer: write `x > 1` instead of `x > 1.5`",
        Form::OutOfRange => "write an integer up to 9223372036854775807",
        Form::TooDeep => "remove unnecessary parentheses",
        Form::TooLong | Form::NotWrapped(_) | Form::Malformed => "write a shorter expression",
    }
}

/// Returns the diagnostic for a JSON string with a syntax error in its expression.
pub(super) fn syntax_error(parsed: &ParsedExpr, attribute: &str) -> Option<Diagnostic> {
    let error = parsed.error.as_deref()?;
    Some(malformed(parsed.expr.span, attribute, &error.message))
}

impl<'a> Report<'a> {
    /// Reports a rejected form or a wrapper, which `attribute` cannot contain.
    pub(super) fn push_unsupported(&mut self, expr: &Expr, attribute: &str) {
        let form = if let Kind::Rejected(form) = expr.kind { form } else { Form::Template };
        if let Some(diagnostic) = self.unreadable(form, expr.span, attribute) {
            self.push(diagnostic);
            return;
        }

        let fix = self.index_as_attribute(form, expr.span).map(|index| index.fix());
        let help = match form {
            // An assertion has no values to compare, and no paths.
            Form::Null | Form::Tuple | Form::Object | Form::For if attribute == "assert" => {
                "test a query with `exists(…)`, or compare its `length(…)` with a number"
            }
            _ => help(form),
        };
        self.push(unsupported(expr.span, attribute, noun(form), help).fix_if_any(fix));
    }

    /// Returns the diagnostic for a JSON string that does not contain exactly one valid expression, or
    /// `None` for other forms.
    pub(super) fn unreadable(&self, form: Form, span: Span, attribute: &str) -> Option<Diagnostic> {
        let mistake = match form {
            Form::NotWrapped(WrapperFault::Plain) => {
                let source = self.source(span);
                let text = source.get(1..source.len().saturating_sub(1)).unwrap_or_default();
                let mut diagnostic = plain_text(span, attribute, text);

                // Early versions wrote `"concept.subnet"` for `"${concept.subnet}"`.
                if is_plain_reference(source)
                    && let Some(fix) = &mut diagnostic.fix
                {
                    fix.purpose = FixPurpose::NewSyntax;
                }
                return Some(diagnostic);
            }
            Form::NotWrapped(WrapperFault::Before) => "text before `${`",
            Form::NotWrapped(WrapperFault::After) => "text after `}`",
            Form::NotWrapped(WrapperFault::Unclosed) => "no closing `}`",
            Form::NotWrapped(WrapperFault::Comment) => "a comment that contains the closing `}`",
            Form::NotWrapped(WrapperFault::Directive) => "a `%{…}`",
            Form::Malformed => {
                return Some(malformed(span, attribute, "unsupported heredoc or index"));
            }
            _ => return None,
        };
        Some(not_wrapped(span, attribute, mistake))
    }

    /// Returns the string index at `span`, if it can be written as an attribute.
    pub(super) fn index_as_attribute(&self, form: Form, span: Span) -> Option<StringIndex<'a>> {
        if form != Form::StringIndex {
            return None;
        }

        // In JSON, the quotes are escaped.
        let source = self.source(span);
        let key = source
            .strip_circumfix("[\"", "\"]")
            .or_else(|| source.strip_circumfix("[\\\"", "\\\"]"))?;
        if attribute_fault(key).is_some() {
            return None;
        }
        Some(StringIndex { span, key })
    }
}

/// An index such as `["name"]`, which Rootform only accepts as `.name`.
pub(super) struct StringIndex<'a> {
    pub(super) span: Span,
    pub(super) key: &'a str,
}

impl StringIndex<'_> {
    /// Returns the diagnostic for the index in a reference or a path.
    pub(super) fn diagnostic(&self, report: &Report) -> Diagnostic {
        let expected = format!("`.{}`", self.key);
        mismatch(self.span, &expected, &format!("`{}`", report.quote(self.span))).fix(self.fix())
    }

    fn fix(&self) -> Fix {
        let attribute = format!(".{}", self.key);
        Fix::unsafe_edits(format!("write `{attribute}`"), [Edit::replace(self.span, attribute)])
    }
}
