//! Guards: the conditions under which an instance exists, or under which an expression is evaluated.
//!
//! A guard is a set of the operands of `&&`, so that two guards can be compared. For example, the guard of
//! `count = var.public && !var.legacy ? 1 : 0` has the operands `var.public` and `!var.legacy`.
//!
//! Local values are replaced by their expressions. Operands that are known to hold are left out.

mod blocks;

pub(crate) use blocks::Guards;

use super::typing::Typing;
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::comments::without_comments;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::Reach;
use crate::terraform::identifiers::{plain_reference, reference_names};
use crate::terraform::model::SymbolKind;
use crate::types::Type;
use hcl_edit::Span as _;
use hcl_edit::expr::{BinaryOp, BinaryOperator, Conditional, Expression, UnaryOperator};
use std::fmt;

/// Maximum number of local values that are expanded for one condition.
const MAX_EXPANSIONS: usize = 32;

/// Conditions that all hold.
#[derive(Clone, Default)]
pub(crate) struct Guard {
    operands: Vec<Operand>,
    /// The conditions and their parts as they are written, with their values.
    pub(crate) decided: Vec<(Fingerprint, bool)>,
    /// The values that a test such as `x != ""` or `length(x) > 0` has passed.
    pub(crate) tested: Vec<Fingerprint>,
    /// Whether the code also needs something that no operand expresses, such as an element in a collection.
    pub(crate) is_partial: bool,
}

/// An operand of a guard, as a demand on the inputs.
pub(crate) struct Requirement<'a> {
    pub(crate) place: (FileId, Span),
    /// The name and the value of a variable, if only these fulfill it.
    pub(crate) input: Option<(&'a str, Type)>,
}

/// A condition that is not split further.
#[derive(Clone)]
struct Operand {
    /// The expression without negations. For `a == b`, only `a`.
    term: Term,
    /// For `a == b`, the expression `b`.
    compared: Option<Term>,
    /// `false` if the condition is negated, as in `!a` and `a != b`.
    holds: bool,
    /// For `a || b`, the conditions `a` and `b`, each of which implies this operand.
    alternatives: Vec<Guard>,
}

/// An expression that is compared by its fingerprint, and not by its text.
#[derive(Clone)]
struct Term {
    fingerprint: Fingerprint,
    /// The name, if it is just `var.NAME`.
    variable: Option<String>,
    place: (FileId, Span),
    /// The expression as it is written, in one line and without comments, for messages.
    text: String,
    /// Whether it is a binary operation or a conditional, which needs parentheses after `!`.
    has_operator: bool,
    /// Whether it is `||` or a conditional, which also needs parentheses beside `&&`.
    is_choice: bool,
}

/// The tree of the value of an attribute, with the index of its file.
#[derive(Clone, Copy)]
pub(crate) struct Source<'t> {
    pub(crate) file: FileId,
    pub(crate) tree: &'t ValueTree<'t>,
}

impl Source<'_> {
    fn term(self, expression: &Expression) -> Term {
        let written = expression.span().and_then(|range| self.tree.source().get(range));
        let code = without_comments(written.unwrap_or_default());
        let lines: Vec<&str> =
            code.lines().map(str::trim).filter(|line| !line.is_empty()).collect();

        let operator = expression.as_binary_op().map(|operation| *operation.operator.value());
        Term {
            fingerprint: Fingerprint::of(expression),
            variable: match plain_reference(expression).as_deref() {
                Some(["var", name]) => Some((*name).to_owned()),
                _ => None,
            },
            place: (self.file, self.span_of(expression)),
            text: lines.join(" "),
            has_operator: operator.is_some() || expression.is_conditional(),
            is_choice: operator == Some(BinaryOperator::Or) || expression.is_conditional(),
        }
    }

    pub(crate) fn span_of(self, part: &impl hcl_edit::Span) -> Span {
        self.tree.span_of(part)
    }
}

impl PartialEq for Term {
    fn eq(&self, other: &Self) -> bool {
        self.fingerprint == other.fingerprint
    }
}

impl PartialEq for Operand {
    fn eq(&self, other: &Self) -> bool {
        self.holds == other.holds && self.term == other.term && self.compared == other.compared
    }
}

impl Guard {
    pub(crate) fn is_empty(&self) -> bool {
        self.operands.is_empty()
    }

    /// Returns the condition under which `count` or `for_each` gives instances. It is partial unless it has a form
    /// such as `condition ? 1 : 0`.
    pub(crate) fn of_count(attribute: Node<'_>, context: Guards<'_>) -> Self {
        let mut reader =
            Reader { guard: Self::default(), expansions_left: MAX_EXPANSIONS, context };
        let tree = attribute.tree().filter(|_| !attribute.is_json());
        let read = tree.and_then(|tree| {
            reader.add_repetition(Source { file: attribute.file, tree: &tree }, tree.expression())
        });
        Self { is_partial: read.is_none(), ..reader.guard }
    }

    /// Returns the guard of a part of a value that has this one.
    pub(crate) fn at(&self, source: Source<'_>, reach: Reach<'_>, context: Guards<'_>) -> Self {
        let conditions: Vec<_> = reach.conditions().collect();
        conditions.into_iter().rfold(self.clone(), |guard, (condition, holds)| {
            guard.and(source, condition, holds, context)
        })
    }

    /// Returns what each operand says about the inputs.
    pub(crate) fn requirements(&self, typing: &Typing) -> impl Iterator<Item = Requirement<'_>> {
        self.operands.iter().map(|Operand { term, compared, holds, .. }| {
            let value = match compared {
                Some(Term { place: (file, span), .. }) => {
                    typing.types.get(*file, *span).filter(|value| *holds && value.is_constant())
                }
                None => Some(Type::bool(*holds)),
            };
            Requirement { place: term.place, input: term.variable.as_deref().zip(value) }
        })
    }

    pub(crate) fn is_contradictory(&self) -> bool {
        self.operands.iter().any(|operand| self.denies(operand))
    }

    fn denies(&self, operand: &Operand) -> bool {
        self.operands.contains(&Operand { holds: !operand.holds, ..operand.clone() })
    }

    /// Returns a copy of this guard that also requires `condition` to have the value `holds`.
    pub(crate) fn and(
        &self,
        source: Source<'_>,
        condition: &Expression,
        holds: bool,
        context: Guards<'_>,
    ) -> Self {
        let mut reader = Reader { guard: self.clone(), expansions_left: MAX_EXPANSIONS, context };
        reader.add_condition(source, condition, holds);
        reader.guard
    }

    pub(crate) fn extend(&mut self, other: Self) {
        self.operands.extend(other.operands);
        self.decided.extend(other.decided);
        self.is_partial |= other.is_partial;
    }

    /// Returns the operands that do not follow from `other`: `a && b` without `a` is `b`.
    ///
    /// Returns `None` if no operand remains. Also returns `None` if `other` has an operand that this guard
    /// lacks, since that operand could imply the remaining ones in a way that is not visible here.
    pub(crate) fn without(mut self, other: &Self) -> Option<Self> {
        if !other.operands.iter().all(|operand| self.operands.contains(operand)) {
            return None;
        }

        self.operands.retain(|operand| !other.implies(operand));
        (!self.is_empty()).then_some(self)
    }

    /// Checks whether both can never hold together, as `a && b` and `!a`.
    pub(crate) fn excludes(&self, other: &Self) -> bool {
        // If `other` contradicts itself, its code never runs.
        self.operands.iter().any(|operand| other.denies(operand)) && !other.is_contradictory()
    }

    fn implies(&self, operand: &Operand) -> bool {
        let implies_all =
            |alternative: &Self| alternative.operands.iter().all(|part| self.implies(part));
        self.operands.contains(operand) || operand.alternatives.iter().any(implies_all)
    }
}

impl fmt::Display for Guard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, Operand { term, compared, holds, .. }) in self.operands.iter().enumerate() {
            if index > 0 {
                f.write_str(" && ")?;
            }

            let text = &term.text;
            match (compared, holds) {
                (Some(compared), true) => write!(f, "{text} == {}", compared.text),
                (Some(compared), false) => write!(f, "{text} != {}", compared.text),
                (None, true) if term.is_choice => write!(f, "({text})"),
                (None, true) => f.write_str(text),
                (None, false) if term.has_operator => write!(f, "!({text})"),
                (None, false) => write!(f, "!{text}"),
            }?;
        }
        Ok(())
    }
}

/// Adds the operands of conditions to a guard.
struct Reader<'a> {
    guard: Guard,
    /// The number of local values that may still be expanded.
    expansions_left: usize,
    context: Guards<'a>,
}

impl<'a> Reader<'a> {
    fn value(&self, source: Source<'_>, expression: &Expression) -> Type {
        let types = &self.context.typing.types;
        types.get(source.file, source.span_of(expression)).unwrap_or(Type::UNKNOWN)
    }

    /// If an expression is just `local.NAME`, returns the file and the tree of that local value. This counts
    /// against [`MAX_EXPANSIONS`].
    fn expand(&mut self, expression: &Expression) -> Option<(FileId, ValueTree<'a>)> {
        let ["local", name] = reference_names(expression)?[..] else { return None };
        if expression.as_traversal()?.operators.len() != 1 {
            return None;
        }

        self.expansions_left = self.expansions_left.checked_sub(1)?;
        let local = self.context.sources.module.named(SymbolKind::Local, &[name])?;
        let attribute = self.context.sources.nodes(local).last().filter(|node| !node.is_json())?;
        Some((attribute.file, attribute.tree()?))
    }

    /// Returns whether a value of `count` or `for_each` gives any instances, if that is known.
    fn gives_instances(&self, source: Source<'_>, repetition: &Expression) -> Option<bool> {
        let value = self.value(source, repetition);
        match value.as_number() {
            Some(count) => Some(!count.is_zero()),
            None if value.is_present() => Some(value.length()? > 0),
            None => None,
        }
    }

    /// Adds the conditions under which a value of `count` or `for_each` gives instances. Returns `None` if
    /// they are not known.
    fn add_repetition(&mut self, source: Source<'_>, value: &Expression) -> Option<()> {
        let value = unwrapped(value);
        if let Some((file, tree)) = self.expand(value) {
            return self.add_repetition(Source { file, tree: &tree }, tree.expression());
        }

        let Expression::Conditional(choice) = value else {
            // A value that always gives instances needs no condition.
            return if self.gives_instances(source, value)? { Some(()) } else { None };
        };

        // Instances only exist if the branch that is not empty is taken.
        let (holds, taken) = if self.gives_instances(source, &choice.false_expr) == Some(false) {
            (true, &choice.true_expr)
        } else if self.gives_instances(source, &choice.true_expr) == Some(false) {
            (false, &choice.false_expr)
        } else {
            return None;
        };

        self.add_condition(source, &choice.cond_expr, holds);
        self.add_repetition(source, taken)
    }

    /// Adds the requirement that `condition` has the value `holds`.
    fn add_condition(&mut self, source: Source<'_>, condition: &Expression, holds: bool) {
        let condition = unwrapped(condition);
        if self.value(source, condition).as_bool() == Some(holds) {
            return;
        }
        self.guard.decided.push((Fingerprint::of(condition), holds));
        if let Some((file, tree)) = self.expand(condition) {
            return self.add_condition(Source { file, tree: &tree }, tree.expression(), holds);
        }

        let is_split = match condition {
            Expression::UnaryOp(not) if *not.operator.value() == UnaryOperator::Not => {
                self.add_condition(source, &not.expr, !holds);
                true
            }
            Expression::BinaryOp(operation) => self.add_operation(source, operation, holds),
            Expression::Conditional(choice) => self.add_conditional(source, choice, holds),
            _ => false,
        };
        if !is_split {
            let alternatives = self.alternatives(source, condition, holds);
            self.add(Operand { term: source.term(condition), compared: None, holds, alternatives });
        }
    }

    /// Adds the parts of a conjunction or a comparison. Returns `false` for any other operation.
    fn add_operation(&mut self, source: Source<'_>, operation: &BinaryOp, holds: bool) -> bool {
        let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = operation;
        if let (BinaryOperator::NotEq | BinaryOperator::Greater, true)
        | (BinaryOperator::Eq, false) = (*operation.operator, holds)
        {
            let sides = [left, right].map(|side| Fingerprint::of(without_length(side)));
            self.guard.tested.extend(sides);
        }
        match (*operation.operator.value(), holds) {
            (BinaryOperator::And, true) | (BinaryOperator::Or, false) => {
                self.add_condition(source, left, holds);
                self.add_condition(source, right, holds);
            }
            (operator @ (BinaryOperator::Eq | BinaryOperator::NotEq), _) => {
                let is_equal = holds == (operator == BinaryOperator::Eq);
                match self.value(source, right).as_bool() {
                    // `a == true` is `a`, and `a == false` is `!a`.
                    Some(value) => self.add_condition(source, left, is_equal == value),
                    None => self.add(Operand {
                        term: source.term(left),
                        compared: Some(source.term(right)),
                        holds: is_equal,
                        alternatives: Vec::new(),
                    }),
                }
            }
            _ => return false,
        }
        true
    }

    /// Adds the parts of a conditional such as `a ? b : false`, which is `a && b`. This needs a branch whose
    /// value is known to be the opposite of `holds`. Returns `false` if there is none.
    fn add_conditional(&mut self, source: Source<'_>, choice: &Conditional, holds: bool) -> bool {
        let branches = [
            (true, &choice.true_expr, &choice.false_expr),
            (false, &choice.false_expr, &choice.true_expr),
        ];
        for (when, taken, other) in branches {
            if self.value(source, other).as_bool() == Some(!holds) {
                self.add_condition(source, &choice.cond_expr, when);
                self.add_condition(source, taken, holds);
                return true;
            }
        }
        false
    }

    /// Returns the guards of `a` and `b` for `a || b`, or of `!a` and `!b` for `!(a && b)`. The other forms
    /// of these operators do not get here, since [`Self::add_operation`] splits them.
    fn alternatives(
        &mut self,
        source: Source<'_>,
        condition: &Expression,
        holds: bool,
    ) -> Vec<Guard> {
        let Expression::BinaryOp(operation) = condition else { return Vec::new() };
        if !matches!(operation.operator.value(), BinaryOperator::And | BinaryOperator::Or) {
            return Vec::new();
        }

        let outer = std::mem::take(&mut self.guard);
        let mut alternatives = Vec::new();
        for operand in [&operation.lhs_expr, &operation.rhs_expr] {
            self.add_condition(source, operand, holds);
            alternatives.push(std::mem::take(&mut self.guard));
        }
        self.guard = outer;
        alternatives
    }

    fn add(&mut self, operand: Operand) {
        if !self.guard.operands.contains(&operand) {
            self.guard.operands.push(operand);
        }
    }
}

/// Returns `x` for `length(x)`.
fn without_length(operand: &Expression) -> &Expression {
    let length =
        unwrapped(operand).as_func_call().filter(|call| call.name.name.as_str() == "length");
    length.and_then(|call| call.args.get(0)).unwrap_or(operand)
}
