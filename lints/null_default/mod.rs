//! `null-default`: a `default = null` that reaches a place where `null` fails.
//!
//! ```hcl
//! variable "aliases" {
//!   default = null
//! }
//!
//! output "hosts" {
//!   value = [for alias in var.aliases : "${alias}.example.com"] # `for` fails
//! }
//! ```
//!
//! The module is evaluated with its defaults. Only the failures at certain places are reported. Elsewhere, such as
//! in an interpolation, the author usually uses `null` to say that the variable must be set.

mod places;

use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::DeclarationId;
use crate::languages::terraform::evaluation::failures_with_defaults;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::messages::failed_validation;
use crate::semantic::types::Type;
use std::collections::BTreeMap;

declare_lint! {
    name: "null-default",
    group: Suspicious,
    summary: "variable that defaults to `null` but is used where `null` fails",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let typing = context.typing();
    if context.module.may_be_overridden() {
        return;
    }

    let (false_conditions, failures): (Vec<_>, Vec<_>) =
        failures_with_defaults(Type::is_null, typing, context.sources(), context.files())
            .into_iter()
            .partition(|failure| failure.diagnostic.lint == failed_validation::NAME);

    // A validation or a precondition that is false for the default tells the user to set the variable.
    let required_variables: Vec<DeclarationId> = false_conditions
        .iter()
        .flat_map(|condition| null_variables(condition, context))
        .map(|variable| variable.id)
        .collect();

    let mut diagnostics_by_variable: BTreeMap<DeclarationId, Vec<UnitDiagnostic>> = BTreeMap::new();
    for failure in &failures {
        // With several variables, as in `coalesce(var.name, var.id)`, one of them is meant to be set.
        if let [variable] = null_variables(failure, context)[..]
            && !required_variables.contains(&variable.id)
            && let Some(diagnostic) = diagnose(failure, variable, context)
        {
            diagnostics_by_variable.entry(variable.id).or_default().push(diagnostic);
        }
    }

    for diagnostics in diagnostics_by_variable.into_values() {
        context.report_together(diagnostics);
    }
}

/// Returns the variables that are `null` by default, and that a failing expression is computed from.
fn null_variables<'a>(
    failure: &UnitDiagnostic,
    context: &ModuleContext<'a>,
) -> Vec<&'a Declaration> {
    let file = failure.file;
    let span = failure.diagnostic.span;
    let Some(user) = context.declaration_at(file, span) else { return Vec::new() };

    let mut variables = context.interface().variables_at(user, file, span);
    variables.retain(|variable| context.typing().is_null_by_default(variable));
    variables
}

/// Returns the diagnostic for a failure, if it is at one of the [`places`] and no scenario has shown it.
fn diagnose(
    failure: &UnitDiagnostic,
    variable: &Declaration,
    context: &ModuleContext<'_>,
) -> Option<UnitDiagnostic> {
    let file = failure.file;
    let span = failure.diagnostic.span;

    let document = context.sources().valid_document(file)?;
    let place = places::describe(document, &failure.diagnostic)?;
    let default = context.argument(variable, "default")?;
    if context.scenarios().has_mistake_at(file, span) {
        return None;
    }

    let address = &variable.symbol.address;
    let diagnostic =
        Diagnostic::new(NAME, span, format!("{place} fails with the default of `{address}`"))
            .label(format!("`{address}` is `null` by default"))
            .related_at(context.location(default.file, default.value_span(), file), "the default")
            .help(
                "handle `null` here, change the default, or remove the default to require a value",
            );
    Some(UnitDiagnostic::new(file, diagnostic))
}
