//! Finds the values that are expected to be `null`, and the calls of `try` whose fallback is never used.
//!
//! ```hcl
//! paths   = try(var.paths, [])                  # reading a variable can't fail
//! address = try(var.address, aws_eip.spare.id)  # nor does it if the variable is `null` by default
//! ```

use super::{ModuleAnalysis, ModuleContext};
use crate::id::FileId;
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::semantic::types::{Type, infer_constant};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::ExpressionReach;
use hcl_edit::expr::{Expression, FuncCall};
use std::cell::LazyCell;

/// Why a call of `try` always has the result of its first argument.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum IdleTry {
    /// It has no other argument.
    NoFallback,
    /// That argument can't fail.
    Infallible,
    /// It can't fail, but it can be `null`, and the fallback seems to be meant for that.
    MissesNull,
}

impl ModuleContext<'_> {
    /// Returns why a `call` of `try` in a configuration file has no effect.
    pub(crate) fn idle_try(
        &self,
        file: FileId,
        tree: &ValueTree<'_>,
        call: &FuncCall,
        reach: ExpressionReach<'_>,
    ) -> Option<IdleTry> {
        let mut arguments = call.args.iter();
        let value = arguments.next().filter(|_| !call.args.expand_final())?;
        if call.args.len() == 1 {
            return Some(IdleTry::NoFallback);
        }

        // A loop variable called `var` refers to no declaration.
        let ["var" | "local", _] = plain_reference(value)?[..] else { return None };
        let span = tree.span_of(value);
        let owner = self.declaration_at(file, span)?;
        if !self.interface().has_reference_at(owner, file, span) {
            return None;
        }

        let conditions: Vec<_> =
            reach.conditions().map(|(it, holds)| (tree.span_of(unwrapped(it)), holds)).collect();
        let is_null =
            |part| self.analysis().may_expect_null(file, tree.span_of(part), part, &conditions);
        let misses_null = is_null(value)
            && !self.module.may_be_overridden()
            && !self.may_guard_against_null(owner, value)
            && !arguments.all(is_null);
        Some(if misses_null { IdleTry::MissesNull } else { IdleTry::Infallible })
    }

    /// Checks whether a declaration, or a local value that it reads, compares a `value` with `null`.
    fn may_guard_against_null(&self, owner: &Declaration, value: &Expression) -> bool {
        let tests = self.null_tests(value).iter();
        let mut testers = tests.filter_map(|&(file, span)| self.declaration_at(file, span));
        let read =
            LazyCell::new(|| self.interface().declarations_at(owner, owner.file, owner.span));
        testers.any(|tester| {
            tester.id == owner.id
                || (tester.symbol.kind == SymbolKind::Local
                    && read.iter().any(|it| it.id == tester.id))
        })
    }
}

impl ModuleAnalysis<'_> {
    /// Checks whether the `expression` at a span is `null` by default or in a known run. A run is skipped unless it
    /// can meet the `conditions` around the expression, which come with the values that they need.
    pub(in crate::languages::terraform) fn may_expect_null(
        &self,
        file: FileId,
        span: Span,
        expression: &Expression,
        conditions: &[(Span, bool)],
    ) -> bool {
        match self.typing().types.get(file, span) {
            Some(value) if value.is_never_null() => false,
            Some(value) if value.is_null() => !self.is_ruled_out(file, conditions, &|_| Vec::new()),
            _ => {
                expression.is_null()
                    || self.is_null_by_default(expression) == Some(true)
                    || self.is_null_in_any_run(file, span, conditions)
            }
        }
    }

    /// Returns `None` unless the `expression` is a variable or one of its attributes, and has a default.
    fn is_null_by_default(&self, expression: &Expression) -> Option<bool> {
        let names = plain_reference(expression)?;
        let ["var", name, ref attributes @ ..] = names[..] else { return None };

        let Some((attribute, path)) = attributes.split_last() else {
            let variable = self.module.find_by_names(SymbolKind::Variable, &[name])?;
            let default = self.sources.argument(variable, "default")?;
            return Some(infer_constant(default).value.is_null());
        };

        // `var.disk.size`, with `size = optional(number)` in the type.
        let constraint = self.typing().interface.variable_type(name)?;
        let object = path.iter().try_fold(constraint, |object, name| object.field(name))?;
        let field = object.fields()?.iter().find(|field| field.name == *attribute)?;
        field.default.as_deref().map(Type::is_null)
    }

    fn is_null_in_any_run(&self, file: FileId, span: Span, conditions: &[(Span, bool)]) -> bool {
        let Some(declaration) = self.declaration_at(file, span) else { return false };
        self.scenario_values().evaluations(declaration).iter().any(|evaluation| {
            (0..evaluation.instance_count().unwrap_or(1)).any(|instance| {
                let values_at = |span| evaluation.values_at(instance, file, span);
                values_at(span).into_iter().any(Type::is_null)
                    && !self.is_ruled_out(file, conditions, &values_at)
            })
        })
    }

    /// Checks whether one of the `conditions` always selects the other branch. `values_at` returns the values that a
    /// run gives an expression, or none if it doesn't affect them.
    fn is_ruled_out<'v>(
        &self,
        file: FileId,
        conditions: &[(Span, bool)],
        values_at: &dyn Fn(Span) -> Vec<&'v Type>,
    ) -> bool {
        conditions.iter().any(|&(span, holds)| {
            let is_opposite = |value: &Type| value.as_bool() == Some(!holds);
            match &values_at(span)[..] {
                [] => self.typing().types.get(file, span).is_some_and(|value| is_opposite(&value)),
                values => values.iter().copied().all(is_opposite),
            }
        })
    }
}
