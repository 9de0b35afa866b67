//! Fixes for the habits of Terraform that Rootform rejects in a condition.
//!
//! ```hcl
//! where = "${source.tier}" == "private"   # source.tier == "private"
//! where = "source.size >= 2"              # source.size >= 2
//! where = source.size >= 2 ? true : false # source.size >= 2
//! where = source.name == "a-${"b"}"       # source.name == "a-b"
//! ```
//!
//! Such code has no value that a fix could keep. So a fix is safe if the code can only be read in one way.

mod rewrites;

use super::path::MATCH_ATTRIBUTES;
use super::statics::constant_template;
use super::{Expected, Report};
use crate::diagnostic::edit::{Edit, Fix, Safety, apply};
use crate::diagnostic::facts::PathQuestion;
use crate::languages::rootform::expression::ParsedExpr;
use crate::messages::invalid_reference;
use crate::semantic::condition::expr::{Expr, Kind};
use crate::semantic::condition::form::UnsupportedForm;
use crate::semantic::condition::signs::{Parent, walk};
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{breaks_line, group, span_of, trimmed, wrapped};
use crate::syntax::parse;
use crate::syntax::precedence::{Surroundings, needs_parentheses};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::{ValuePosition, innermost, remove_wrappers};
use hcl_edit::Span as _;

/// Adds fixes to the diagnostics of a condition, which start at the index `first_diagnostic`.
#[cold]
pub(super) fn add_fixes(
    parsed: &ParsedExpr,
    kind: Expected,
    first_diagnostic: usize,
    report: &mut Report,
) {
    let text = report.text;
    if let Some(diagnostic) = report.diagnostics.get_mut(first_diagnostic) {
        kind.repair_json(parsed, text, diagnostic);
    }

    walk(&parsed.expr, Parent::None, &mut |expr, parent| {
        let mut diagnostics = report.diagnostics[first_diagnostic..].iter_mut();
        let Some(diagnostic) = diagnostics.find(|diagnostic| diagnostic.span == expr.span) else {
            return;
        };
        let Some(part) = ConditionPart::new(text, parsed, expr.span) else { return };

        // Unwrapping `"${kind}"` would only lead to another error, which has no fix.
        if kind == Expected::Where
            && is_template(expr)
            && MATCH_ATTRIBUTES.contains(&part.unwrapped_source())
        {
            diagnostic.set_help(invalid_reference::match_attribute_help(part.unwrapped_source()));
        } else if let Some(fix) = rewrites::second_comparison(expr, parent, text, kind) {
            diagnostic.set_fix(fix);
        } else if let Some(fix) = part.fix(expr, parent, kind) {
            diagnostic.set_fix(fix);

            if kind == Expected::Where
                && is_template(expr)
                && may_need_string(expr, parent)
                && let Some(steps) =
                    part.unwrapped_source().trim_matches(['(', ')']).strip_prefix("source.")
            {
                diagnostic.set_pending(PathQuestion::InTemplate { steps: steps.to_owned() });
            }
        }
    });
}

/// A part of a condition, with the code around it.
struct ConditionPart {
    /// The whole condition, without the escapes of JSON.
    source: String,
    tokens: Vec<Token>,
    /// The span of the part in `source`.
    span: Span,
    /// The spans of the part and of the whole condition in the file.
    span_in_file: Span,
    condition_in_file: Span,
    is_json: bool,
}

impl ConditionPart {
    fn new(text: &str, condition: &ParsedExpr, span_in_file: Span) -> Option<Self> {
        let whole = condition.expr.span;
        let read = |start: u32, end: u32| {
            let written = text.get(start as usize..end as usize)?;
            if condition.json {
                serde_json::from_str(&format!("\"{written}\"")).ok()
            } else {
                Some(written.to_owned())
            }
        };

        let before: String = read(whole.start, span_in_file.start)?;
        let part = read(span_in_file.start, span_in_file.end)?;
        let span = Span::new(before.len(), before.len() + part.len());
        let source = before + &part + &read(span_in_file.end, whole.end)?;

        let tokens = lex(&source);
        Some(Self {
            source,
            tokens,
            span,
            span_in_file,
            condition_in_file: whole,
            is_json: condition.json,
        })
    }

    /// Returns the tokens of the part, and the code around them.
    fn split(&self) -> (&[Token], Surroundings<'_>) {
        self.split_at(self.span)
    }

    fn split_at(&self, span: Span) -> (&[Token], Surroundings<'_>) {
        let start = self.tokens.partition_point(|token| token.span.start < span.start);
        let end = self.tokens.partition_point(|token| token.span.start < span.end);
        let (before, after) = (&self.tokens[..start], &self.tokens[end..]);
        (&self.tokens[start..end], Surroundings { text: &self.source, span, before, after })
    }

    /// Returns the source of the part inside all of its wrappers.
    fn unwrapped_source(&self) -> &str {
        &self.source[span_of(innermost(self.split().0)).range()]
    }

    fn fix(&self, expr: &Expr, parent: Parent<'_, '_>, kind: Expected) -> Option<Fix> {
        match &expr.kind {
            Kind::Rejected(UnsupportedForm::Template) | Kind::Wrapper(_) => {
                self.unwrap(expr, parent).or_else(|| self.join_template())
            }
            Kind::Rejected(UnsupportedForm::Conditional) => {
                self.drop_branches().or_else(|| self.join_branches(kind))
            }
            Kind::Rejected(UnsupportedForm::RelativeTraversal) if kind == Expected::Assert => {
                self.call_property()
            }
            Kind::String(content) if is_place_of_condition(parent) => self.unquote(content, kind),
            Kind::Call(_) if kind == Expected::Where => self.expand_contains(expr, parent),
            Kind::Traversal(word) if kind == Expected::Where => self.quote_word(word, parent),
            _ => None,
        }
    }

    /// Removes the wrapper in `"${source.tier}" == "private"`.
    fn unwrap(&self, expr: &Expr, parent: Parent<'_, '_>) -> Option<Fix> {
        let mut part = self.without_wrapper(self.span)?;
        let expression = innermost(self.split().0);
        let mut is_ambiguous = may_convert_to_string(expr, expression, parent, &self.source)
            || self.may_be_second_value(self.unwrapped_source());

        // The outer wrapper hides the errors of those in it. If they stayed, the fix would seem to cause them.
        while let Some(inner) = part.first_wrapper() {
            part = part.without_wrapper(inner)?;
            is_ambiguous = true;
        }

        let safety = if is_ambiguous { Safety::Unsafe } else { Safety::Safe };
        let edits = vec![self.replace_with(&part.source[part.span.range()])];
        Some(Fix::new("remove the quotes and `${…}`", safety, edits))
    }

    /// Returns the span of the first wrapper in the part.
    fn first_wrapper(&self) -> Option<Span> {
        let (tokens, _) = self.split();
        (0..tokens.len()).find_map(|start| {
            let string = &tokens[start..start + group(&tokens[start..])?];
            wrapped(string).map(|_| span_of(string))
        })
    }

    /// Returns the part without the wrapper at `span`, which is in it.
    fn without_wrapper(&self, span: Span) -> Option<Self> {
        let (wrapper, around) = self.split_at(span);
        wrapped(wrapper)?;

        let position = if needs_parentheses(innermost(wrapper), around) {
            ValuePosition::Grouped
        } else {
            ValuePosition::InBrackets
        };
        let source = apply(&self.source, &remove_wrappers(&self.source, wrapper, position)?)?;
        let end = source.len() - (self.source.len() - self.span.end as usize);
        let span = Span::new(self.span.start as usize, end);
        Some(Self { tokens: lex(&source), source, span, ..*self })
    }

    /// Turns `contexts(…).exists` into a call.
    fn call_property(&self) -> Option<Fix> {
        let (query, function) = self.source[self.span.range()].rsplit_once('.')?;
        let call = format!("{function}({query})");

        let example = if function == "length" { format!("{call} > 0") } else { call.clone() };
        let fix = Fix::unsafe_edits(
            format!("pass the query to `{function}()`"),
            [self.replace_with(&call)],
        );
        Expected::Assert.accepts_source(&example).then_some(fix)
    }

    /// Writes the value of `"a-${"b"}"`.
    fn join_template(&self) -> Option<Fix> {
        let literal = constant_template(&self.source[self.span.range()])?;
        Some(Fix::safe("write the value as a plain string", [self.replace_with(&literal)]))
    }

    /// Removes the quotes in `"source.size >= 2"`, if the `content` is a valid condition.
    fn unquote(&self, content: &str, kind: Expected) -> Option<Fix> {
        let content = content.trim();
        let tokens = lex(content);
        if !kind.accepts_source(content) {
            return None;
        }

        // A line comment at the end would hide the code after the string.
        let ends_with_comment = tokens.last()?.kind == TokenKind::LineComment;
        let line_break = if ends_with_comment { "\n" } else { "" };
        let replacement = if needs_parentheses(&tokens, self.split().1) {
            format!("({content}{line_break})")
        } else {
            format!("{content}{line_break}")
        };

        let safety = if self.may_be_second_value(content) { Safety::Unsafe } else { Safety::Safe };
        let edits = vec![self.replace_with(&replacement)];
        Some(Fix::new("remove the quotes", safety, edits))
    }

    /// Checks whether the `content` of a string may be another value of `x`, as in `x == "no" || "false"`.
    fn may_be_second_value(&self, content: &str) -> bool {
        let is_logical = |token: &Token| matches!(token.kind, TokenKind::AndAnd | TokenKind::OrOr);
        content.parse::<bool>().is_ok() && self.tokens.iter().any(is_logical)
    }

    /// Replaces `c ? true : false` with `c`, and `c ? false : true` with its negation.
    fn drop_branches(&self) -> Option<Fix> {
        let tree = parse::expression(&self.source[self.span.range()])?;
        let conditional = tree.as_conditional()?;
        let if_true = parse::unwrapped(&conditional.true_expr).as_bool()?;
        if parse::unwrapped(&conditional.false_expr).as_bool()? == if_true {
            return None;
        }

        let (tokens, _) = self.split();
        let branches_start = self.span.start + conditional.true_expr.span()?.start as u32;
        let question_mark = tokens.iter().rposition(|token| {
            token.kind == TokenKind::Question && token.span.end <= branches_start
        })?;
        let condition = trimmed(&tokens[..question_mark]);
        let condition_span = span_of(condition);

        let mut replacement = self.source[condition_span.range()].to_owned();
        if !if_true {
            let is_term =
                conditional.cond_expr.is_func_call() || group(condition) == Some(condition.len());
            replacement =
                if is_term { format!("!{replacement}") } else { format!("!({replacement})") };
        }

        // The comments of the branches stay, but lose the code that they describe.
        let mut safety = Safety::Safe;
        for token in tokens {
            if token.kind.is_comment() && token.span.start >= condition_span.end {
                replacement = format!("{replacement} {}", token.text(&self.source));
                safety = Safety::Unsafe;
            }
        }

        let title = if if_true { "use the condition directly" } else { "negate the condition" };
        Some(Fix::new(title, safety, [self.replace_with(&replacement)]))
    }

    /// Returns the edit that writes `code` in place of the part.
    fn replace_with(&self, code: &str) -> Edit {
        if self.is_json {
            let string = serde_json::Value::from(code).to_string();
            return Edit::replace(self.span_in_file, &string[1..string.len() - 1]);
        }

        // Outside of brackets, a line break would end the attribute.
        let depth: i32 = self.split().1.before.iter().map(|token| token.kind.nesting()).sum();
        if depth > 0 || !breaks_line(&lex(code)) {
            return Edit::replace(self.span_in_file, code);
        }
        let before = &self.source[..self.span.start as usize];
        let after = &self.source[self.span.end as usize..];
        Edit::replace(self.condition_in_file, format!("({before}{code}{after})"))
    }
}

/// Checks whether an expression with this parent has to be a condition, and not a value.
fn is_place_of_condition(parent: Parent<'_, '_>) -> bool {
    match parent {
        Parent::None | Parent::Parentheses(_) | Parent::Not => true,
        Parent::Operator(binary) => binary.operator.is_logical(),
        Parent::Call => false,
    }
}

const fn is_template(expr: &Expr) -> bool {
    matches!(expr.kind, Kind::Rejected(UnsupportedForm::Template))
}

/// Checks whether an `operand` may be compared with a string.
fn may_need_string(operand: &Expr, parent: Parent<'_, '_>) -> bool {
    match parent {
        Parent::Operator(_) => other_side_of_equality(operand, parent)
            .is_some_and(|other| !matches!(other.kind, Kind::Integer(_) | Kind::Bool(_))),
        Parent::Parentheses(_) => true,
        Parent::None | Parent::Not | Parent::Call => false,
    }
}

/// Returns what an `operand` is compared with, if its parent is `==` or `!=`.
fn other_side_of_equality<'e, 't>(operand: &Expr, parent: Parent<'e, 't>) -> Option<&'e Expr<'t>> {
    let Parent::Operator(comparison) = parent else { return None };
    if comparison.operator.is_logical() || comparison.operator.is_ordering() {
        return None;
    }
    Some(if comparison.left.span == operand.span { &comparison.right } else { &comparison.left })
}

/// Checks whether the author may expect a `wrapper` to turn its `expression` into a string, as Terraform 0.11 does.
///
/// ```hcl
/// where = "${source.size}" == "2"
/// where = source.label == "${2}"
/// ```
fn may_convert_to_string(
    wrapper: &Expr,
    expression: &[Token],
    parent: Parent<'_, '_>,
    source: &str,
) -> bool {
    let Some(other) = other_side_of_equality(wrapper, parent) else { return false };

    let is_number_or_bool =
        |text: &str| text.parse::<f64>().is_ok() || text.parse::<bool>().is_ok();
    match &other.kind {
        Kind::String(text) => is_number_or_bool(text),
        _ => is_number_or_bool(&source[span_of(expression).range()]),
    }
}
