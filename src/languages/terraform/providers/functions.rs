//! Checks calls of the functions of providers, such as `provider::aws::arn_parse(arn)`.

use super::unknown_names::SchemaVerdict;
use super::{ModuleProviders, SchemaFit};
use crate::diagnostic::Severity;
use crate::diagnostic::omission::{OmissionKind, Omissions};
use crate::diagnostic::verdict::Verdict;
use crate::messages::{invalid_call, unknown_function, wrong_type};
use crate::providers::{DefinitionKind, Flags, SchemaMember};
use crate::semantic::types::{Certainty, Marks, Type, TypeProblem, convert};
use crate::span::Span;
use crate::suggest::similar_name;
use hcl_edit::expr::FuncCall;
use std::sync::Arc;

/// Checks a call whose name is at `span`, and adds its mistakes to `problems`.
///
/// Returns the type of the result, or `None` if the call has a mistake or the type is not known.
pub(crate) fn check_provider_call(
    providers: &mut ModuleProviders<'_>,
    call: &FuncCall,
    span: Span,
    arguments: &[(Type, Span)],
    problems: &mut Vec<TypeProblem>,
    omissions: &mut Omissions,
) -> Option<Type> {
    // provider::aws::arn_parse(…)
    let [prefix, local_name, ..] = &call.name.namespace[..] else { return None };
    if prefix.as_str() != "provider" {
        return None;
    }

    let schema_fit = providers.schema_fit(local_name, DefinitionKind::Function).ok()?;
    let name = call.name.name.as_str();
    let Some(function) = schema_fit.provider.get(DefinitionKind::Function, name) else {
        match judge_unknown_function(&schema_fit, name, span) {
            Verdict::Passed => {}
            Verdict::Failed(diagnostic) => problems.push(TypeProblem::mistake(diagnostic)),
            Verdict::Undecided(unchecked) => {
                let full_name = format!("provider::{}::{name}", local_name.as_str());
                omissions.add(OmissionKind::Values, unchecked.limit, [full_name]);
            }
        }
        return None;
    };

    // The first member of a function describes its result.
    let (result, parameters) = function.members().split_first()?;

    // With `f(list...)`, the arguments cannot be matched with the parameters.
    if call.args.expand_final() {
        return None;
    }

    let signature = ProviderSignature { schema_fit: &schema_fit, name, parameters };
    if let Some(problem) = signature
        .diagnose_count(arguments.len(), span)
        .or_else(|| signature.diagnose_types(arguments))
    {
        problems.push(problem);
        return None;
    }

    // The version in use may return an object with different attributes, so its type is left unknown.
    if schema_fit.is_uncertain() && result.body().is_some() {
        return None;
    }

    // The mark `DEFERRED` turns mistakes with the result into warnings.
    let is_deferred =
        schema_fit.is_uncertain() || arguments.iter().any(|(value, _)| value.is_unknown());
    Some(result.value().marked(Marks::DEFERRED.when(is_deferred)))
}

/// Returns the verdict on a function that the provider lacks. A newer version may have it.
fn judge_unknown_function(schema_fit: &SchemaFit, name: &str, span: Span) -> SchemaVerdict {
    let functions = schema_fit.provider.names(DefinitionKind::Function);

    // A schema without any functions does not prove that there are none: older exports leave them out, and
    // with OpenTofu the configuration of a provider can add some.
    let severity = Severity::likely_mistake_if(functions.is_empty());
    let diagnostic = unknown_function::unknown(span, name, similar_name(name, &functions));
    schema_fit.adjust_unknown_name(diagnostic.at_most(severity), &[name], &functions)
}

/// The parameters of a function of a provider.
struct ProviderSignature<'a> {
    schema_fit: &'a SchemaFit,
    name: &'a str,
    parameters: &'a [Arc<SchemaMember>],
}

impl ProviderSignature<'_> {
    /// Returns the last parameter, if it can be repeated.
    fn variadic(&self) -> Option<&Arc<SchemaMember>> {
        self.parameters.last().filter(|last| last.is(Flags::VARIADIC))
    }

    /// Returns the problem with a call that has too few or too many arguments.
    fn diagnose_count(&self, count: usize, span: Span) -> Option<TypeProblem> {
        let is_variadic = self.variadic().is_some();
        let required_count = self.parameters.len() - usize::from(is_variadic);
        if count == required_count || (is_variadic && count > required_count) {
            return None;
        }

        let names: Vec<&str> = self.parameters.iter().map(|parameter| &*parameter.name).collect();
        let ellipsis = if is_variadic { "..." } else { "" };
        let signature = format!("{}({}{ellipsis})", self.name, names.join(", "));
        let max_count = if is_variadic { None } else { Some(required_count) };
        let diagnostic = invalid_call::argument_count(
            span,
            self.name,
            &signature,
            (required_count, max_count),
            count,
        );
        Some(TypeProblem::mistake(self.schema_fit.adjust_error(diagnostic)))
    }

    /// Returns the problem with the first argument that cannot be converted to its parameter.
    fn diagnose_types(&self, arguments: &[(Type, Span)]) -> Option<TypeProblem> {
        for (index, (value, span)) in arguments.iter().enumerate() {
            let parameter = self.parameters.get(index).or(self.variadic())?;
            let Err(mismatches) = convert(value, &parameter.constraint()) else { continue };
            let mismatch = &mismatches[0];

            let subject = format!("argument `{}` of `{}`", parameter.name, self.name);
            let diagnostic = wrong_type::mismatch_in_expression(*span, &subject, &mismatch.reason);
            let certainty =
                if mismatch.is_certain { Certainty::Always } else { Certainty::Possible };

            return Some(TypeProblem {
                diagnostic: self.schema_fit.adjust_error(diagnostic),
                certainty,
                is_reported_in_try: false,
            });
        }
        None
    }
}
