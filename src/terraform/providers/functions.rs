//! Check of calls such as `provider::aws::arn_parse(arn)`.

use super::{Origin, Providers};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{invalid_call, unknown_function, wrong_type};
use crate::providers::{Kind, Member, flag};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::types::{Certainty, Marks, Problem, Type, convert};
use hcl_edit::expr::FuncCall;
use std::sync::Arc;

/// Checks a call whose name is at `span`, and returns its type if a provider defines the function.
pub(crate) fn check_call(
    providers: &mut Providers<'_>,
    call: &FuncCall,
    span: Span,
    arguments: &[(Type, Span)],
    problems: &mut Vec<Problem>,
) -> Option<Type> {
    let [prefix, local_name, ..] = &call.name.namespace[..] else { return None };
    if prefix.as_str() != "provider" {
        return None;
    }
    let origin =
        Origin { provider: providers.get(local_name)?, kind: Kind::Function, oldest: None };
    let name = call.name.name.as_str();
    let Some(function) = origin.provider.get(Kind::Function, name) else {
        problems.extend(unknown(&origin, name, span).map(never_intended));
        return None;
    };
    let (result, parameters) = function.members().split_first()?;
    if call.args.expand_final() {
        return None;
    }
    let signature = Signature { origin: &origin, name, parameters };
    if let Some(problem) =
        signature.check_count(arguments.len(), span).or_else(|| signature.check_types(arguments))
    {
        problems.push(problem);
        return None;
    }
    // In another version, an object can have other attributes.
    if origin.is_uncertain() && result.body().is_some() {
        return None;
    }
    let is_deferred =
        origin.is_uncertain() || arguments.iter().any(|(value, _)| value.is_unknown());
    Some(result.value().marked(Marks::DEFERRED.when(is_deferred)))
}

fn never_intended(diagnostic: Diagnostic) -> Problem {
    Problem { diagnostic, certainty: Certainty::Always, is_static: true }
}

fn unknown(origin: &Origin, name: &str, span: Span) -> Option<Diagnostic> {
    let known = origin.provider.names(Kind::Function);
    // Older exports leave functions out, and with OpenTofu a configuration can add some.
    let severity = Severity::warning_if(known.is_empty());
    let diagnostic = unknown_function::unknown(span, name, similar_name(name, &known));
    origin.unknown(diagnostic.at_most(severity), &[name], &known)
}

struct Signature<'a> {
    origin: &'a Origin,
    name: &'a str,
    parameters: &'a [Arc<Member>],
}

impl Signature<'_> {
    fn variadic(&self) -> Option<&Arc<Member>> {
        self.parameters.last().filter(|last| last.is(flag::VARIADIC))
    }

    fn check_count(&self, found: usize, span: Span) -> Option<Problem> {
        let is_variadic = self.variadic().is_some();
        let least = self.parameters.len() - usize::from(is_variadic);
        if found == least || (is_variadic && found > least) {
            return None;
        }
        let names: Vec<&str> = self.parameters.iter().map(|parameter| &*parameter.name).collect();
        let label =
            format!("{}({}{})", self.name, names.join(", "), if is_variadic { "..." } else { "" });
        let most = (!is_variadic).then_some(least);
        let diagnostic =
            invalid_call::argument_count(span, self.name, &label, (least, most), found);
        Some(never_intended(self.origin.mistake(diagnostic)))
    }

    fn check_types(&self, arguments: &[(Type, Span)]) -> Option<Problem> {
        arguments.iter().enumerate().find_map(|(index, (value, span))| {
            let parameter = self.parameters.get(index).or(self.variadic())?;
            let mismatch = convert(value, &parameter.constraint()).err()?.swap_remove(0);
            let subject = format!("argument `{}` of `{}`", parameter.name, self.name);
            let diagnostic =
                self.origin.mistake(wrong_type::in_expression(*span, &subject, &mismatch.reason));
            let certainty =
                if mismatch.is_certain { Certainty::Always } else { Certainty::Possible };
            Some(Problem { diagnostic, certainty, is_static: false })
        })
    }
}
