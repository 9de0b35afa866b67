//! Check of calls such as `provider::aws::arn_parse(arn)`.

use super::{Origin, Providers};
use crate::messages::{invalid_call, unknown_function, wrong_type};
use crate::providers::{Kind, flag};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::types::{Certainty, Marks, Problem, Type, convert};
use hcl_edit::expr::FuncCall;

/// Checks a call whose name is at `span`, and returns its type if a provider defines the function.
pub(in crate::terraform) fn call(
    providers: &mut Providers<'_>,
    (call, span): (&FuncCall, Span),
    arguments: &[(Type, Span)],
    problems: &mut Vec<Problem>,
) -> Option<Type> {
    let [prefix, local, ..] = &call.name.namespace[..] else { return None };
    let provider = (prefix.as_str() == "provider").then(|| providers.get(local.as_str()))??;
    let (origin, name) =
        (Origin { provider, kind: Kind::Function, oldest: None }, call.name.name.as_str());
    let mistake =
        |diagnostic| Problem { diagnostic, certainty: Certainty::Always, is_static: true };
    let Some(function) = origin.provider.get(Kind::Function, name) else {
        let known = origin.provider.names(Kind::Function);
        let diagnostic = unknown_function::unknown(span, name, similar_name(name, &known));
        // Older exports leave functions out, and with OpenTofu a configuration can add some.
        let diagnostic = if known.is_empty() { diagnostic.mild() } else { diagnostic };
        problems.extend(origin.unknown(diagnostic, &[name], &known).map(mistake));
        return None;
    };
    let (result, parameters) = function.members().split_first()?;
    let variadic = parameters.last().filter(|last| last.is(flag::VARIADIC));
    let (least, found) = (parameters.len() - usize::from(variadic.is_some()), arguments.len());
    if call.args.expand_final() {
        return None;
    }
    if found < least || (found > least && variadic.is_none()) {
        let names: Vec<&str> = parameters.iter().map(|it| &*it.name).collect();
        let label = format!("{name}({}{})", names.join(", "), variadic.map_or("", |_| "..."));
        let counts = (least, variadic.is_none().then_some(least));
        problems.push(mistake(
            origin.mistake(invalid_call::argument_count(span, name, &label, counts, found)),
        ));
        return None;
    }
    for (at, (value, span)) in arguments.iter().enumerate() {
        let parameter = parameters.get(at).or(variadic)?;
        if let Err(mismatches) = convert(value, &parameter.constraint()) {
            let subject = format!("argument `{}` of `{name}`", parameter.name);
            let diagnostic =
                origin.mistake(wrong_type::in_expression(*span, &subject, &mismatches[0].reason));
            let certainty =
                if mismatches[0].is_certain { Certainty::Always } else { Certainty::Possible };
            problems.push(Problem { diagnostic, certainty, is_static: false });
            return None;
        }
    }
    let is_deferred =
        origin.is_uncertain() || arguments.iter().any(|(value, _)| value.is_unknown());
    (!origin.is_uncertain() || result.body().is_none())
        .then(|| result.value().marked(Marks::DEFERRED.when(is_deferred)))
}
