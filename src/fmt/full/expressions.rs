//! Where the expressions in a long line can be split, according to their trees. Expressions are identified by the
//! range of their tokens.
//!
//! ```hcl
//! size = max(var.a && var.b ? 1 : 2, 0)
//! ```
//!
//! The *shape* of an expression says where it is split: the call at its parentheses, the conditional at `?` and `:`,
//! and the condition at `&&`. Its *context* says what its surroundings allow: the conditional has another argument
//! beside it, so it needs new parentheses before it is split.

use super::tree;
use crate::fmt::document::TokenDocument;
use crate::syntax::literal::span_of;
use foldhash::HashMap;
use hcl_edit::Span as _;
use hcl_edit::expr::{
    BinaryOp, BinaryOperator, Conditional, Expression, ForExpr, FuncCall, Traversal,
    TraversalOperator,
};
use std::ops::Range;

/// The expressions that can be split. All others are missing: strings, references, arithmetic, most
/// comparisons, and brackets that are empty or contain only one such expression.
#[derive(Default)]
pub(super) struct SplitPoints {
    by_tokens: HashMap<Range<usize>, Splittable>,
}

/// An expression that can be split.
pub(super) struct Splittable {
    pub(super) shape: SplitShape,
    pub(super) context: SplitContext,
}

/// The form of an expression, with the tokens at which it is split.
pub(super) enum SplitShape {
    /// A list, an object or a `for`.
    Collection,
    Parentheses,
    Call {
        /// The token `(`.
        open: usize,
        /// The only argument, or the second of two if the first is a literal, a string or a reference. It can
        /// start in the line of the call: `toset([`, `merge(var.tags, {`.
        trailing_argument: Option<Range<usize>>,
    },
    /// `!x`, `-x` or `length([for …]) == 0`, which are split in this operand.
    Operation(Range<usize>),
    Conditional {
        question: usize,
        colon: usize,
        false_branch: Range<usize>,
    },
    /// Operands that are all joined by `&&`, or all by `||`. The numbers are the first tokens after the operators.
    Logic(Vec<usize>),
}

/// What the surroundings of an expression allow if it is alone in a long line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SplitContext {
    /// It can be split at its operators, because nothing beside it could be mistaken for an operand: it is a
    /// condition, the value of a `for` without a key, or all that is in a call, an index or parentheses.
    Enclosed,
    /// It needs new parentheses before it is split at its operators.
    Open,
    /// It is not split: it is an operand of a comparison, or in the header or filter of a `for`.
    Fixed,
}

impl SplitContext {
    /// Returns the context of an operand of an expression in this context. Only brackets end [`Self::Fixed`].
    fn of_operand(self, usual: Self) -> Self {
        if self == Self::Fixed { Self::Fixed } else { usual }
    }
}

impl SplitPoints {
    /// Parses the expression with these tokens, and adds it with all that it contains.
    pub(super) fn add(&mut self, doc: &TokenDocument, tokens: Range<usize>, context: SplitContext) {
        let span = span_of(&doc.tokens[tokens]);
        let Some(tree) = tree::parse(&doc.text[span.range()]) else { return };

        // If the walk ends early, the expressions that it has not reached are not split.
        let mut finder = SplitFinder { doc, offset: span.start as usize, points: self };
        let _ = finder.visit(&tree, context);
    }

    pub(super) fn get(&self, tokens: &Range<usize>) -> Option<&Splittable> {
        self.by_tokens.get(tokens)
    }
}

/// The tokens of a node could not be found, which ends the walk.
struct MissingTokens;

/// A walk over one tree.
struct SplitFinder<'a> {
    doc: &'a TokenDocument<'a>,
    /// The byte of the document at which the spans of the tree start.
    offset: usize,
    points: &'a mut SplitPoints,
}

impl SplitFinder<'_> {
    /// Adds `expr` and the expressions in it, as far as they can be split. Returns its tokens.
    fn visit(
        &mut self,
        expr: &Expression,
        context: SplitContext,
    ) -> Result<Range<usize>, MissingTokens> {
        let shape = self.visit_parts(expr, context)?;
        let tokens = self.tokens_of(expr.span().ok_or(MissingTokens)?);
        if let Some(shape) = shape {
            self.points.by_tokens.insert(tokens.clone(), Splittable { shape, context });
        }
        Ok(tokens)
    }

    /// Visits the expressions inside of `expr`. Returns the shape of `expr`, or `None` if it cannot be split.
    fn visit_parts(
        &mut self,
        expr: &Expression,
        context: SplitContext,
    ) -> Result<Option<SplitShape>, MissingTokens> {
        Ok(match expr {
            Expression::Array(list) => {
                let elements = self.visit_all(list.iter(), SplitContext::Open)?;
                self.is_worth_splitting(&elements).then_some(SplitShape::Collection)
            }
            Expression::Object(object) => {
                let values = object.iter().map(|(_, value)| value.expr());
                self.visit_all(values, SplitContext::Open)?;
                (!object.is_empty()).then_some(SplitShape::Collection)
            }
            Expression::ForExpr(for_expr) => {
                self.visit_for(for_expr)?;
                Some(SplitShape::Collection)
            }
            Expression::Parenthesis(parentheses) => {
                let inner = self.visit(parentheses.inner(), SplitContext::Enclosed)?;
                self.can_split(&inner).then_some(SplitShape::Parentheses)
            }
            Expression::FuncCall(call) => {
                let argument_context =
                    if call.args.len() == 1 { SplitContext::Enclosed } else { SplitContext::Open };
                let arguments = self.visit_all(call.args.iter(), argument_context)?;
                self.shape_of_call(call, &arguments)
            }
            Expression::Conditional(conditional) => {
                Some(self.visit_conditional(conditional, context)?)
            }
            Expression::BinaryOp(operation) => match operation.operator.value() {
                BinaryOperator::And | BinaryOperator::Or => {
                    Some(self.visit_logic(operation, context)?)
                }
                _ => self.visit_comparison_or_arithmetic(operation)?,
            },
            Expression::UnaryOp(operation) => {
                let operand = self.visit(&operation.expr, context)?;
                self.can_split(&operand).then_some(SplitShape::Operation(operand))
            }
            Expression::Traversal(traversal) => {
                self.visit_traversal(traversal)?;
                None
            }
            _ => None,
        })
    }

    fn visit_all<'e>(
        &mut self,
        items: impl Iterator<Item = &'e Expression>,
        context: SplitContext,
    ) -> Result<Vec<Range<usize>>, MissingTokens> {
        items.map(|item| self.visit(item, context)).collect()
    }

    fn visit_for(&mut self, for_expr: &ForExpr) -> Result<(), MissingTokens> {
        self.visit(&for_expr.intro.collection_expr, SplitContext::Fixed)?;

        let value_context =
            if for_expr.key_expr.is_some() { SplitContext::Open } else { SplitContext::Enclosed };
        self.visit_all(for_expr.key_expr.iter(), SplitContext::Open)?;
        self.visit(&for_expr.value_expr, value_context)?;

        if let Some(filter) = &for_expr.cond {
            self.visit(&filter.expr, SplitContext::Fixed)?;
        }
        Ok(())
    }

    /// Visits the parts of `a[b].c`, which is never split itself. Its author may have split them.
    fn visit_traversal(&mut self, traversal: &Traversal) -> Result<(), MissingTokens> {
        self.visit(&traversal.expr, SplitContext::Fixed)?;

        for operator in &traversal.operators {
            if let TraversalOperator::Index(index) = operator.value() {
                self.visit(index, SplitContext::Enclosed)?;
            }
        }
        Ok(())
    }

    fn visit_conditional(
        &mut self,
        conditional: &Conditional,
        context: SplitContext,
    ) -> Result<SplitShape, MissingTokens> {
        let condition =
            self.visit(&conditional.cond_expr, context.of_operand(SplitContext::Enclosed))?;
        let true_branch =
            self.visit(&conditional.true_expr, context.of_operand(SplitContext::Open))?;
        let false_branch =
            self.visit(&conditional.false_expr, context.of_operand(SplitContext::Open))?;

        Ok(SplitShape::Conditional {
            question: self.doc.next_code(condition.end - 1).ok_or(MissingTokens)?,
            colon: self.doc.next_code(true_branch.end - 1).ok_or(MissingTokens)?,
            false_branch,
        })
    }

    /// Visits `a && b && c` or `a || b || c` as one expression.
    fn visit_logic(
        &mut self,
        operation: &BinaryOp,
        context: SplitContext,
    ) -> Result<SplitShape, MissingTokens> {
        let mut operands = Vec::new();
        add_operands(operation, &mut operands);
        let operands =
            self.visit_all(operands.into_iter(), context.of_operand(SplitContext::Open))?;
        Ok(SplitShape::Logic(operands[1..].iter().map(|operand| operand.start).collect()))
    }

    /// Visits an operation that is only split if it compares a `for` with a word: `length([for …]) == 0`.
    fn visit_comparison_or_arithmetic(
        &mut self,
        operation: &BinaryOp,
    ) -> Result<Option<SplitShape>, MissingTokens> {
        let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = operation;
        let left_tokens = self.visit(left, SplitContext::Fixed)?;
        let right_tokens = self.visit(right, SplitContext::Fixed)?;

        // Any other operand would hide the operator after a closing bracket.
        Ok(if !is_comparison(*operation.operator.value()) {
            None
        } else if is_wrapped_for(left) && is_word(right) {
            Some(SplitShape::Operation(left_tokens))
        } else if is_word(left) && is_wrapped_for(right) {
            Some(SplitShape::Operation(right_tokens))
        } else {
            None
        })
    }

    fn shape_of_call(&self, call: &FuncCall, arguments: &[Range<usize>]) -> Option<SplitShape> {
        if !self.is_worth_splitting(arguments) {
            return None;
        }

        let trailing_argument = match arguments {
            [only] => Some(only.clone()),
            [_, second] if call.args.get(0).is_some_and(is_simple) => Some(second.clone()),
            _ => None,
        };
        let open = (0..arguments[0].start).rfind(|&token| self.doc.tokens[token].kind.opens())?;
        Some(SplitShape::Call { open, trailing_argument })
    }

    /// Checks whether a list or a call with these items is split. A single string gains nothing from its own line.
    fn is_worth_splitting(&self, items: &[Range<usize>]) -> bool {
        match items {
            [] => false,
            [only] => self.can_split(only),
            _ => true,
        }
    }

    fn can_split(&self, tokens: &Range<usize>) -> bool {
        self.points.by_tokens.contains_key(tokens)
    }

    fn tokens_of(&self, span: Range<usize>) -> Range<usize> {
        let index_at = |byte| {
            self.doc
                .tokens
                .partition_point(|token| (token.span.start as usize) < self.offset + byte)
        };
        index_at(span.start)..index_at(span.end)
    }
}

/// Adds `a`, `b` and `c` of `a && b && c` to `operands`.
fn add_operands<'e>(operation: &'e BinaryOp, operands: &mut Vec<&'e Expression>) {
    for side in [&operation.lhs_expr, &operation.rhs_expr] {
        match side {
            Expression::BinaryOp(inner) if inner.operator.value() == operation.operator.value() => {
                add_operands(inner, operands);
            }
            _ => operands.push(side),
        }
    }
}

fn is_comparison(operator: BinaryOperator) -> bool {
    use BinaryOperator::{Eq, Greater, GreaterEq, Less, LessEq, NotEq};
    matches!(operator, Eq | NotEq | Less | LessEq | Greater | GreaterEq)
}

/// Checks whether `expr` is a `for`, possibly within calls of one argument: `length(flatten([for …]))`.
fn is_wrapped_for(expr: &Expression) -> bool {
    match expr {
        Expression::ForExpr(_) => true,
        Expression::FuncCall(call) => call.args.len() == 1 && call.args.iter().all(is_wrapped_for),
        _ => false,
    }
}

/// Checks whether `expr` is a literal or a single name.
fn is_word(expr: &Expression) -> bool {
    use Expression::{Bool, Null, Number, String, Variable};
    matches!(expr, Null(_) | Bool(_) | Number(_) | String(_) | Variable(_))
}

/// Checks whether `expr` is a literal, a string or a reference.
fn is_simple(expr: &Expression) -> bool {
    match expr {
        Expression::StringTemplate(_) => true,
        Expression::Traversal(traversal) => traversal.expr.is_variable(),
        _ => is_word(expr),
    }
}
