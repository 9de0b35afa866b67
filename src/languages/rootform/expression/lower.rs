//! Conversion of hcl-edit expressions to [`Expr`]. The content of unsupported forms is not kept.

use crate::semantic::condition::expr::{
    Binary, Call, Expr, Kind, Operator, Step, StepKind, Traversal,
};
use crate::semantic::condition::form::UnsupportedForm;
use crate::semantic::eval::static_string;
use crate::span::{Name, Span};
use crate::syntax::lexer::lex;
use crate::syntax::literal::{decimal, unescape};
use crate::syntax::token::TokenKind;
use hcl_edit::expr::{self, BinaryOperator, Expression, TraversalOperator, UnaryOperator};
use hcl_edit::template::Element;
use std::borrow::Cow;

/// Source of an expression.
pub(super) struct ExprSource<'t, 'd> {
    /// Text of the file.
    pub(super) file: &'t str,
    /// Text that was lexed or parsed: all or a part of the file, or of the unescaped value of a
    /// JSON string in it.
    pub(super) text: &'d str,
    /// Returns the span in the file for a span in `text`.
    pub(super) to_file_span: &'d dyn Fn(Span) -> Span,
}

impl<'t> ExprSource<'t, '_> {
    /// Converts an expression that was parsed from `text`.
    pub(super) fn lower(&self, tree: &Expression) -> Expr<'t> {
        let span = span_of(tree);
        let kind = match tree {
            Expression::Null(_) => Kind::Rejected(UnsupportedForm::Null),
            Expression::Bool(value) => Kind::Bool(*value.value()),
            Expression::Number(_) => parse_number(&self.text[span.range()]),
            Expression::String(_) => Kind::String(self.string_value(span)),
            Expression::HeredocTemplate(heredoc) => {
                if heredoc.template.iter().all(Element::is_literal)
                    && let Ok(value) = static_string(tree, self.text)
                {
                    Kind::String(value.into())
                } else {
                    Kind::Rejected(UnsupportedForm::Template)
                }
            }
            Expression::StringTemplate(_) => Kind::Rejected(UnsupportedForm::Template),
            Expression::Array(_) => Kind::Rejected(UnsupportedForm::Tuple),
            Expression::Object(_) => Kind::Rejected(UnsupportedForm::Object),
            Expression::ForExpr(_) => Kind::Rejected(UnsupportedForm::For),
            Expression::Conditional(_) => Kind::Rejected(UnsupportedForm::Conditional),
            Expression::Parenthesis(inner) => Kind::Paren(Box::new(self.lower(inner.inner()))),
            Expression::Variable(_) => {
                Kind::Traversal(Traversal { root: self.name(span), steps: Vec::new() })
            }
            Expression::Traversal(traversal) => return self.lower_traversal(span, traversal),
            Expression::FuncCall(call) => Kind::Call(self.lower_call(span, call)),
            Expression::UnaryOp(unary) => match unary.operator.value() {
                UnaryOperator::Not => Kind::Not(Box::new(self.lower(&unary.expr))),
                UnaryOperator::Neg => Kind::Rejected(UnsupportedForm::Minus),
            },
            Expression::BinaryOp(binary) => self.lower_binary(binary),
        };
        self.expr_at(span, kind)
    }

    /// Returns the value of the quoted string at `span`.
    fn string_value(&self, span: Span) -> Cow<'t, str> {
        let inside_quotes = Span { start: span.start + 1, end: span.end - 1 };
        match self.slice(inside_quotes) {
            Cow::Borrowed(raw) => unescape(raw),
            Cow::Owned(raw) => Cow::Owned(unescape(&raw).into_owned()),
        }
    }

    fn lower_binary(&self, binary: &expr::BinaryOp) -> Kind<'t> {
        let operator = match binary.operator.value() {
            BinaryOperator::Or => Operator::Or,
            BinaryOperator::And => Operator::And,
            BinaryOperator::Eq => Operator::Equal,
            BinaryOperator::NotEq => Operator::NotEqual,
            BinaryOperator::Less => Operator::Less,
            BinaryOperator::LessEq => Operator::LessEqual,
            BinaryOperator::Greater => Operator::Greater,
            BinaryOperator::GreaterEq => Operator::GreaterEqual,
            _ => return Kind::Rejected(UnsupportedForm::Arithmetic),
        };

        Kind::Binary(Box::new(Binary {
            operator,
            operator_span: (self.to_file_span)(span_of(&binary.operator)),
            left: self.lower(&binary.lhs_expr),
            right: self.lower(&binary.rhs_expr),
        }))
    }

    fn lower_call(&self, span: Span, call: &expr::FuncCall) -> Call<'t> {
        // The name of `a::b::f(x)` starts at its first namespace.
        let mut name_span = span_of(&call.name.name);
        if let Some(namespace) = call.name.namespace.first() {
            name_span = span_of(namespace).to(name_span);
        }

        Call {
            name: self.name(name_span),
            arguments: call.args.iter().map(|argument| self.lower(argument)).collect(),
            expanded: self.ellipsis_span(span, call),
        }
    }

    /// Returns the span in the file of the `...` in `f(a, b...)`, which hcl-edit does not record.
    fn ellipsis_span(&self, call_span: Span, call: &expr::FuncCall) -> Option<Span> {
        if !call.args.expand_final() {
            return None;
        }

        let arguments_end = match call.args.iter().last() {
            Some(argument) => span_of(argument).end,
            None => span_of(&call.name.name).end,
        };
        let rest = &self.text[arguments_end as usize..call_span.end as usize];
        let span = match lex(rest).into_iter().find(|token| token.kind == TokenKind::Ellipsis) {
            Some(ellipsis) => ellipsis.span.shifted(arguments_end),
            None => call_span,
        };
        Some((self.to_file_span)(span))
    }

    /// Converts a traversal. If it contains an unsupported step, the result is the first such step,
    /// or the whole traversal for a splat.
    fn lower_traversal(&self, span: Span, traversal: &expr::Traversal) -> Expr<'t> {
        if !matches!(traversal.expr, Expression::Variable(_)) {
            return self.rejected(span, self.form_of_relative_traversal(traversal));
        }

        let mut steps = Vec::with_capacity(traversal.operators.len());
        for operator in &traversal.operators {
            let step_span = span_of(operator);
            match self.lower_step(operator.value()) {
                Ok(kind) => steps.push(Step { span: (self.to_file_span)(step_span), kind }),
                Err(UnsupportedForm::Splat) => return self.rejected(span, UnsupportedForm::Splat),
                Err(form) => return self.rejected(step_span, form),
            }
        }

        let root = self.name(span_of(&traversal.expr));
        self.expr_at(span, Kind::Traversal(Traversal { root, steps }))
    }

    /// Returns the unsupported form of a traversal that does not start with a name, such as `f(x).y`.
    fn form_of_relative_traversal(&self, traversal: &expr::Traversal) -> UnsupportedForm {
        if let Kind::Rejected(form) = self.lower(&traversal.expr).kind {
            return form;
        }

        let has_splat = traversal.operators.iter().any(|step| {
            matches!(
                step.value(),
                TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_)
            )
        });
        if has_splat { UnsupportedForm::Splat } else { UnsupportedForm::RelativeTraversal }
    }

    fn lower_step(&self, step: &TraversalOperator) -> Result<StepKind<'t>, UnsupportedForm> {
        const TOO_LARGE: UnsupportedForm = UnsupportedForm::NoIndex("an index beyond 64 bits");

        match step {
            TraversalOperator::GetAttr(name) => Ok(StepKind::Attribute(self.name(span_of(name)))),
            TraversalOperator::LegacyIndex(index) => {
                i64::try_from(*index.value()).map(StepKind::LegacyIndex).map_err(|_| TOO_LARGE)
            }
            TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_) => {
                Err(UnsupportedForm::Splat)
            }
            TraversalOperator::Index(index) => match self.lower(index).kind {
                Kind::Integer(index) => Ok(StepKind::Index(index)),
                Kind::String(_) => Err(UnsupportedForm::StringIndex),
                Kind::Rejected(UnsupportedForm::Minus) => {
                    Err(UnsupportedForm::NoIndex("a negative index"))
                }
                Kind::Rejected(UnsupportedForm::Fraction) => {
                    Err(UnsupportedForm::NoIndex("an index that is not an integer"))
                }
                Kind::Rejected(UnsupportedForm::OutOfRange) => Err(TOO_LARGE),
                _ => Err(UnsupportedForm::ComputedIndex),
            },
        }
    }

    pub(super) fn name(&self, span: Span) -> Name<'t> {
        Name { text: self.slice(span), span: (self.to_file_span)(span) }
    }

    /// Returns the text at `span`, borrowed from the file unless a JSON string spells it with
    /// escapes.
    fn slice(&self, span: Span) -> Cow<'t, str> {
        if std::ptr::eq(self.file, self.text) {
            return Cow::Borrowed(&self.file[span.range()]);
        }

        let text = &self.text[span.range()];
        match self.file.get((self.to_file_span)(span).range()) {
            Some(spelled) if std::ptr::eq(spelled, text) || spelled == text => {
                Cow::Borrowed(spelled)
            }
            _ => Cow::Owned(text.to_owned()),
        }
    }

    /// Creates an expression for a `span` in `text`.
    pub(super) fn expr_at(&self, span: Span, kind: Kind<'t>) -> Expr<'t> {
        Expr { span: (self.to_file_span)(span), kind }
    }

    pub(super) fn rejected(&self, span: Span, form: UnsupportedForm) -> Expr<'t> {
        self.expr_at(span, Kind::Rejected(form))
    }
}

fn span_of(node: &impl hcl_edit::Span) -> Span {
    node.span().map_or_default(Span::from)
}

/// Parses a number whose value is an integer, in any notation, such as `1.0` or `1e3`.
pub(super) fn parse_number(spelling: &str) -> Kind<'static> {
    if spelling.starts_with('-') {
        return Kind::Rejected(UnsupportedForm::Minus);
    }
    if let Ok(integer) = spelling.parse() {
        return Kind::Integer(integer);
    }

    let Some((digits, exponent)) = decimal(spelling) else {
        return Kind::Rejected(UnsupportedForm::OutOfRange);
    };
    if exponent < 0 {
        return Kind::Rejected(UnsupportedForm::Fraction);
    }

    // 64-bit integers have at most 19 digits.
    let zeros = "0".repeat(usize::try_from(exponent.min(19)).unwrap_or_default());
    match format!("0{digits}{zeros}").parse() {
        Ok(integer) => Kind::Integer(integer),
        Err(_) => Kind::Rejected(UnsupportedForm::OutOfRange),
    }
}
