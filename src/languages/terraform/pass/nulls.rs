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

        let is_null = |part| self.analysis().may_expect_null(file, tree.span_of(part), part);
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
    /// Checks whether the `expression` at a span is `null` by default or in a known run.
    pub(in crate::languages::terraform) fn may_expect_null(
        &self,
        file: FileId,
        span: Span,
        expression: &Expression,
    ) -> bool {
        match self.typing().types.get(file, span) {
            Some(value) if value.is_never_null() => false,
            Some(value) if value.is_null() => true,
            _ => {
                expression.is_null()
                    || self.is_null_by_default(expression) == Some(true)
                    || self.is_null_in_any_run(file, span)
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

    fn is_null_in_any_run(&self, file: FileId, span: Span) -> bool {
        let Some(declaration) = self.declaration_at(file, span) else { return false };
        self.scenario_values().evaluations(declaration).iter().any(|evaluation| {
            let instances = 0..evaluation.instance_count().unwrap_or(1);
            instances.flat_map(|it| evaluation.values_at(it, file, span)).any(Type::is_null)
        })
    }
}
