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
use crate::semantic::condition::form::UnsupportedForm;
use crate::span::Span;
use crate::syntax::template::WrapperFault;

/// Returns the name of a form, as in "found a list".
pub(super) fn noun(form: UnsupportedForm) -> &'static str {
    match form {
        UnsupportedForm::Arithmetic => "an arithmetic operator",
        UnsupportedForm::Minus => "a unary minus",
        UnsupportedForm::Conditional => "a conditional expression",
        UnsupportedForm::Template => "a template",
        UnsupportedForm::Tuple => "a list",
        UnsupportedForm::Object => "an object",
        UnsupportedForm::For => "a `for` expression",
        UnsupportedForm::Splat => "a splat",
        UnsupportedForm::StringIndex => "a string index",
        UnsupportedForm::ComputedIndex => "a computed index",
        UnsupportedForm::NoIndex(noun) => noun,
        UnsupportedForm::RelativeTraversal => "an attribute of an expression",
        UnsupportedForm::Null => "`null`",
        UnsupportedForm::Fraction => "a fractional number",
        UnsupportedForm::OutOfRange => "a number that does not fit in 64 bits",
        UnsupportedForm::TooDeep => "so many nested brackets",
        UnsupportedForm::TooLong => "such a long expression",
        UnsupportedForm::NotWrapped(_) | UnsupportedForm::Malformed => "an invalid expression",
    }
}

/// Returns the help for a form: what to write instead.
pub(super) const fn help(form: UnsupportedForm) -> &'static str {
    match form {
        UnsupportedForm::Arithmetic => {
            "calculate the result: write `x > 300` instead of `x / 60 > 5`"
        }
        UnsupportedForm::Minus => "compare with zero or a positive number, such as `x >= 0`",
        UnsupportedForm::Conditional => "write `(a && b) || (!a && c)` instead of `a ? b : c`",
        UnsupportedForm::Template => "write a plain string, or an expression without quotes",
        UnsupportedForm::Tuple | UnsupportedForm::Object => {
            "compare with single values and use `||`"
        }
        UnsupportedForm::For
        | UnsupportedForm::Splat
        | UnsupportedForm::ComputedIndex
        | UnsupportedForm::NoIndex(_) => "select one element by its index, such as `x[0]`",
        UnsupportedForm::StringIndex => {
            "use another attribute, since Rootform cannot read a key of this form"
        }
        UnsupportedForm::RelativeTraversal => {
            "write only names and indexes, such as `x.list[0].name`"
        }
        UnsupportedForm::Null => {
            "remove this test, since a condition cannot ask whether a value is set; in a link, `on_null` says what an unset value means"
        }
        UnsupportedForm::Fraction => "compare with an integer: write `x > 1` instead of `x > 1.5`",
        UnsupportedForm::OutOfRange => "write an integer up to 9223372036854775807",
        UnsupportedForm::TooDeep => "remove unnecessary parentheses",
        UnsupportedForm::TooLong | UnsupportedForm::NotWrapped(_) | UnsupportedForm::Malformed => {
            "write a shorter expression"
        }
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
        let form =
            if let Kind::Rejected(form) = expr.kind { form } else { UnsupportedForm::Template };
        if let Some(diagnostic) = self.unreadable(form, expr.span, attribute) {
            self.push(diagnostic);
            return;
        }

        let fix = self.index_as_attribute(form, expr.span).map(|index| index.fix());
        let help = match form {
            // An assertion has no values to compare, and no paths.
            UnsupportedForm::Null
            | UnsupportedForm::Tuple
            | UnsupportedForm::Object
            | UnsupportedForm::For
                if attribute == "assert" =>
            {
                "test a query with `exists(…)`, or compare its `length(…)` with a number"
            }
            _ => help(form),
        };
        self.push(unsupported(expr.span, attribute, noun(form), help).fix_if_any(fix));
    }

    /// Returns the diagnostic for a JSON string that does not contain exactly one valid expression, or
    /// `None` for other forms.
    pub(super) fn unreadable(
        &self,
        form: UnsupportedForm,
        span: Span,
        attribute: &str,
    ) -> Option<Diagnostic> {
        let mistake = match form {
            UnsupportedForm::NotWrapped(WrapperFault::Plain) => {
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
            UnsupportedForm::NotWrapped(WrapperFault::Before) => "text before `${`",
            UnsupportedForm::NotWrapped(WrapperFault::After) => "text after `}`",
            UnsupportedForm::NotWrapped(WrapperFault::Unclosed) => "no closing `}`",
            UnsupportedForm::NotWrapped(WrapperFault::Comment) => {
                "a comment that contains the closing `}`"
            }
            UnsupportedForm::NotWrapped(WrapperFault::Directive) => "a `%{…}`",
            UnsupportedForm::Malformed => {
                return Some(malformed(span, attribute, "unsupported heredoc or index"));
            }
            _ => return None,
        };
        Some(not_wrapped(span, attribute, mistake))
    }

    /// Returns the string index at `span`, if it can be written as an attribute.
    pub(super) fn index_as_attribute(
        &self,
        form: UnsupportedForm,
        span: Span,
    ) -> Option<StringIndex<'a>> {
        if form != UnsupportedForm::StringIndex {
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
