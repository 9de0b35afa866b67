//! Conversion of hcl-edit expressions to [`Expr`]. The content of unsupported forms is not kept.

use super::{Binary, Call, Expr, Form, Kind, Name, Operator, Step, StepKind, Traversal};
use crate::eval::static_string;
use crate::span::Span;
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
    pub(super) place: &'d dyn Fn(Span) -> Span,
}

impl<'t> ExprSource<'t, '_> {
    /// Converts an expression that was parsed from `text`.
    pub(super) fn expr(&self, tree: &Expression) -> Expr<'t> {
        let span = span_of(tree);
        let kind = match tree {
            Expression::Null(_) => Kind::Rejected(Form::Null),
            Expression::Bool(value) => Kind::Bool(*value.value()),
            Expression::Number(_) => number(&self.text[span.range()]),
            Expression::String(_) => {
                let inner = Span { start: span.start + 1, end: span.end - 1 };
                Kind::String(match self.slice(inner) {
                    Cow::Borrowed(raw) => unescape(raw),
                    Cow::Owned(raw) => Cow::Owned(unescape(&raw).into_owned()),
                })
            }
            Expression::HeredocTemplate(heredoc) => {
                let is_plain = heredoc.template.iter().all(Element::is_literal);
                match is_plain.then(|| static_string(tree, self.text)) {
                    Some(Ok(value)) => Kind::String(value.into()),
                    _ => Kind::Rejected(Form::Template),
                }
            }
            Expression::StringTemplate(_) => Kind::Rejected(Form::Template),
            Expression::Array(_) => Kind::Rejected(Form::Tuple),
            Expression::Object(_) => Kind::Rejected(Form::Object),
            Expression::ForExpr(_) => Kind::Rejected(Form::For),
            Expression::Conditional(_) => Kind::Rejected(Form::Conditional),
            Expression::Parenthesis(inner) => Kind::Paren(Box::new(self.expr(inner.inner()))),
            Expression::Variable(_) => {
                Kind::Traversal(Traversal { root: self.name(span), steps: Vec::new() })
            }
            Expression::Traversal(traversal) => return self.traversal(span, traversal),
            Expression::FuncCall(call) => Kind::Call(self.call(span, call)),
            Expression::UnaryOp(unary) => match unary.operator.value() {
                UnaryOperator::Not => Kind::Not(Box::new(self.expr(&unary.expr))),
                UnaryOperator::Neg => Kind::Rejected(Form::Minus),
            },
            Expression::BinaryOp(binary) => match operator(*binary.operator.value()) {
                Ok(operator) => Kind::Binary(Box::new(Binary {
                    operator,
                    operator_span: (self.place)(span_of(&binary.operator)),
                    left: self.expr(&binary.lhs_expr),
                    right: self.expr(&binary.rhs_expr),
                })),
                Err(form) => Kind::Rejected(form),
            },
        };
        Expr { span: (self.place)(span), kind }
    }

    fn call(&self, span: Span, call: &expr::FuncCall) -> Call<'t> {
        let last = span_of(&call.name.name);
        let name = call.name.namespace.first().map_or(last, |first| span_of(first).to(last));
        let arguments = call.args.iter().map(|argument| self.expr(argument)).collect();
        let expanded = call.args.expand_final().then(|| {
            let after = call.args.iter().last().map_or(last, span_of).end;
            let rest = &self.text[after as usize..span.end as usize];
            let dots = lex(rest).into_iter().find(|token| token.kind == TokenKind::Ellipsis);
            (self.place)(dots.map_or(span, |dots| dots.span.shifted(after)))
        });
        Call { name: self.name(name), arguments, expanded }
    }

    /// Converts a traversal. If it contains an unsupported part, the result is the first such part,
    /// or the whole traversal for a splat.
    fn traversal(&self, span: Span, traversal: &expr::Traversal) -> Expr<'t> {
        let mut steps = Vec::with_capacity(traversal.operators.len());
        let mut fault = None;
        for operator in &traversal.operators {
            let place = (self.place)(span_of(operator));
            match self.step(operator.value()) {
                Ok(kind) => steps.push(Step { span: place, kind }),
                Err(Form::Splat) => fault = fault.or(Some((Form::Splat, (self.place)(span)))),
                Err(form) => fault = fault.or(Some((form, place))),
            }
        }

        if let Expression::Variable(_) = &traversal.expr {
            let root = self.name(span_of(&traversal.expr));
            return match fault {
                Some((form, span)) => Expr { span, kind: Kind::Rejected(form) },
                None => Expr {
                    span: (self.place)(span),
                    kind: Kind::Traversal(Traversal { root, steps }),
                },
            };
        }

        let is_splat = |step: &TraversalOperator| {
            matches!(step, TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_))
        };
        let form = match self.expr(&traversal.expr).kind {
            Kind::Rejected(form) => form,
            _ if traversal.operators.iter().any(|step| is_splat(step.value())) => Form::Splat,
            _ => Form::RelativeTraversal,
        };
        self.rejected(span, form)
    }

    fn step(&self, step: &TraversalOperator) -> Result<StepKind<'t>, Form> {
        match step {
            TraversalOperator::GetAttr(name) => Ok(StepKind::Attribute(self.name(span_of(name)))),
            TraversalOperator::LegacyIndex(index) => i64::try_from(*index.value())
                .map(StepKind::LegacyIndex)
                .map_err(|_| Form::NoIndex("an index beyond 64 bits")),
            TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_) => Err(Form::Splat),
            TraversalOperator::Index(index) => Err(match self.expr(index).kind {
                Kind::Integer(index) => return Ok(StepKind::Index(index)),
                Kind::String(_) => Form::StringIndex,
                Kind::Rejected(Form::Minus) => Form::NoIndex("a negative index"),
                Kind::Rejected(Form::Fraction) => Form::NoIndex("an index that is not an integer"),
                Kind::Rejected(Form::OutOfRange) => Form::NoIndex("an index beyond 64 bits"),
                _ => Form::ComputedIndex,
            }),
        }
    }

    pub(super) fn name(&self, span: Span) -> Name<'t> {
        Name { text: self.slice(span), span: (self.place)(span) }
    }

    /// Returns the text at `span`, borrowed from the file unless a JSON string spells it with
    /// escapes.
    fn slice(&self, span: Span) -> Cow<'t, str> {
        if std::ptr::eq(self.file, self.text) {
            return Cow::Borrowed(&self.file[span.range()]);
        }
        let text = &self.text[span.range()];
        match self.file.get((self.place)(span).range()) {
            Some(spelled) if std::ptr::eq(spelled, text) || spelled == text => {
                Cow::Borrowed(spelled)
            }
            _ => Cow::Owned(text.to_owned()),
        }
    }

    pub(super) fn rejected(&self, span: Span, form: Form) -> Expr<'t> {
        Expr { span: (self.place)(span), kind: Kind::Rejected(form) }
    }
}

fn span_of(node: &impl hcl_edit::Span) -> Span {
    node.span().map(Span::from).unwrap_or_default()
}

fn operator(operator: BinaryOperator) -> Result<Operator, Form> {
    Ok(match operator {
        BinaryOperator::Or => Operator::Or,
        BinaryOperator::And => Operator::And,
        BinaryOperator::Eq => Operator::Equal,
        BinaryOperator::NotEq => Operator::NotEqual,
        BinaryOperator::Less => Operator::Less,
        BinaryOperator::LessEq => Operator::LessEqual,
        BinaryOperator::Greater => Operator::Greater,
        BinaryOperator::GreaterEq => Operator::GreaterEqual,
        _ => return Err(Form::Arithmetic),
    })
}

/// Parses a number whose value is an integer, in any notation, such as `1.0` or `1e3`.
pub(super) fn number(spelling: &str) -> Kind<'static> {
    if spelling.starts_with('-') {
        return Kind::Rejected(Form::Minus);
    }
    if let Ok(integer) = spelling.parse() {
        return Kind::Integer(integer);
    }

    let Some((digits, exponent)) = decimal(spelling) else {
        return Kind::Rejected(Form::OutOfRange);
    };
    if exponent < 0 {
        return Kind::Rejected(Form::Fraction);
    }

    // 64-bit integers have at most 19 digits.
    let zeros = "0".repeat(usize::try_from(exponent.min(19)).unwrap_or_default());
    format!("0{digits}{zeros}").parse().map_or(Kind::Rejected(Form::OutOfRange), Kind::Integer)
}
