//! Inference of calls: the name of the function, the number and types of the arguments, and the result.

use super::patterns::Pattern;
use super::rule::{self, Failure};
use super::strings::pattern_to_match;
use super::{Functions, Property, Signature};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UncheckedValues;
use crate::messages::{invalid_call, unknown_function, wrong_type};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::types::constraint::constraint;
use crate::types::convert::convert;
use crate::types::infer::{Inference, Reach};
use crate::types::marks::Marks;
use crate::types::operators::derived;
use crate::types::scope::Certainty;
use crate::types::value::{Collection, Type};
use hcl_edit::expr::{Expression, FuncCall};

/// Returns a diagnostic if the function does not take `found` arguments.
fn check_argument_count(signature: &Signature, found: usize, span: Span) -> Option<Diagnostic> {
    let minimum = signature.required;
    let maximum = if signature.is_variadic { None } else { Some(signature.parameters.len()) };
    if found >= minimum && maximum.is_none_or(|maximum| found <= maximum) {
        return None;
    }
    let expected = (minimum, maximum);
    Some(invalid_call::argument_count(span, signature.name, signature.label, expected, found))
}

/// Returns whether an argument has an unknown type. The tool does not check such a call.
fn is_skipped_by_tool(arguments: &[Type]) -> bool {
    arguments.iter().any(Type::is_unknown)
}

/// Returns the condition under which the failure of a function for the argument `at` makes the tool fail.
fn certainty_of_failure(
    function: &Signature,
    arguments: &[Type],
    failure: &Failure,
    at: usize,
) -> Certainty {
    let is_deferred = rule::marks(function, arguments).has(Marks::DEFERRED);

    // If the wrong argument is not deferred itself, the call can fail whatever the deferred ones turn out to be.
    // A wrong value cannot be due to arguments whose values are unknown.
    let is_certain = |value: &Type| !value.all_marks().has(Marks::DEFERRED);
    let is_own_value = matches!(failure, Failure::Value(..))
        && arguments.iter().all(|value| is_certain(value) || !value.is_present());
    let is_independent = (function.is(Property::Independent) || is_own_value)
        && Certainty::of(&arguments[at]) == Certainty::Always;

    match failure {
        _ if is_deferred && is_independent => Certainty::Evaluated,
        _ if is_deferred => Certainty::Possible,
        // The tool only rejects a value once it knows all arguments.
        Failure::Value(..) if !arguments.iter().all(Type::is_constant) => Certainty::Evaluated,
        _ if is_skipped_by_tool(arguments) => Certainty::Evaluated,
        _ => Certainty::Always,
    }
}

fn is_file_text(value: &Type) -> bool {
    value.as_str().is_some() && value.marks().has(Marks::FROM_FILE)
}

/// Adds the marks that the result of a call gets from its arguments.
fn mark_result(result: Type, signature: &Signature, arguments: &[Type]) -> Type {
    let are_constant = arguments.iter().all(Type::is_constant);

    // The tool computes a result for all constant arguments, even where `rf` does not, so that result may
    // be a guard. Conversely, `rf` can compute a result from partly known arguments before the tool does.
    let is_only_known_to_tool = are_constant && !result.is_constant();
    let is_only_known_here = !are_constant && result.is_constant() && result.is_primitive();
    let marks = rule::marks(signature, arguments)
        | Marks::GUARD.when(is_only_known_to_tool)
        | Marks::DEFERRED.when(is_only_known_here);

    let result =
        result.marked(Marks::DEFERRED.when(!are_constant && is_skipped_by_tool(arguments)));

    // If no parameter has `any` in its type, the type of the result does not depend on the arguments.
    let is_generic = signature.parameters.iter().any(|parameter| parameter.of.is_open());
    if is_generic { result.marked(marks) } else { derived(result, marks) }
}

/// Returns the result of a call such as `merge(var.maps...)`, whose number of arguments is unknown.
fn result_for_unknown_arguments(signature: &Signature) -> Type {
    // The signature of `merge` only says `any`, but its result is always a map or an object.
    if signature.rule == "merge" {
        return Type::collection(Collection::Mapping, Type::UNKNOWN).not_null();
    }
    signature.result.clone().marked(Marks::DEFERRED)
}

impl<'a> Inference<'a> {
    pub(in crate::types) fn infer_call(&mut self, call: &'a FuncCall, span: Span) -> Type {
        if self.scope.intercept_call(call, span, &mut self.problems) {
            for argument in &call.args {
                self.infer_expression(argument);
            }
            return Type::UNKNOWN;
        }

        let signature =
            self.scope.functions().and_then(|table| self.resolve_signature(table, call, span));
        let Some(signature) = signature else { return self.infer_unknown_call(call) };

        // These functions take expressions instead of values.
        if !call.args.expand_final() {
            match (signature.rule, call.args.get(0), call.args.get(1), call.args.get(2)) {
                ("try", Some(_), ..) => return self.infer_try(call, span),
                ("can", Some(expr), None, _) => return self.infer_can(expr),
                ("convert", Some(value), Some(of), None) => return self.infer_convert(value, of),
                _ => {}
            }
        }

        self.infer_call_with_values(signature, call, span)
    }

    /// Infers a call of a function that is not in the table, and lets the scope check it.
    fn infer_unknown_call(&mut self, call: &'a FuncCall) -> Type {
        let mut arguments = Vec::with_capacity(call.args.len());
        for argument in &call.args {
            // An unknown function may catch failures like `try`, so those in its arguments are warnings.
            let value = self.with_reach(Reach::Sometimes, |this| this.infer_expression(argument));
            arguments.push((value, self.span(argument)));
        }

        let name_span = self.span(&call.name.name);
        self.scope
            .check_unknown_call(call, name_span, &arguments, &mut self.problems)
            .unwrap_or(Type::UNKNOWN)
    }

    /// Infers the arguments of a call, expands `...`, checks their number, and applies the function.
    fn infer_call_with_values(
        &mut self,
        signature: &Signature,
        call: &'a FuncCall,
        span: Span,
    ) -> Type {
        let start = self.problems.len();
        let infer = |argument| self.infer_expression(argument).without_alternatives();
        let mut arguments: Vec<Type> = call.args.iter().map(infer).collect();

        // The call is not checked if an argument already fails, so that the mistake is reported once.
        let argument_fails =
            self.problems[start..].iter().any(|problem| problem.certainty != Certainty::Possible);
        if argument_fails {
            return Type::UNKNOWN;
        }

        let mut deferred = Marks::NONE;
        if call.args.expand_final()
            && let Some(last) = arguments.pop()
        {
            if last.is_null() || last.is_primitive() || last.is_keyed() {
                let span = self.argument_span(call, arguments.len());
                let reason = last.instead_of("a list");
                let diagnostic = wrong_type::in_expression(span, &"`...`", &reason);
                return self.fail(Certainty::of(&last), diagnostic);
            }

            let items = match last.items() {
                Some(items) if last.is_present() => items,
                _ => return result_for_unknown_arguments(signature),
            };
            deferred = last.marks() & Marks::DEFERRED;
            arguments.extend(items.iter().map(|item| item.clone().marked(last.marks())));
        }

        if let Some(diagnostic) = check_argument_count(signature, arguments.len(), span) {
            // With `...`, the number depends on a value, so the failure can be intended, as in `try`.
            if call.args.expand_final() {
                return self.fail(Certainty::of_marks(deferred), diagnostic);
            }
            self.report(Certainty::Always, diagnostic);
            return Type::UNKNOWN;
        }

        self.convert_and_evaluate(signature, call, arguments).marked(deferred)
    }

    /// Returns the signature of the called function, and reports an unknown name.
    fn resolve_signature(
        &mut self,
        functions: &'static Functions,
        call: &FuncCall,
        span: Span,
    ) -> Option<&'static Signature> {
        let name = call.name.name.as_str();
        let span = match &call.name.namespace[..] {
            [] => Span { end: span.end.min(span.start + name.len() as u32), ..span },
            [only] if Some(only.as_str()) == functions.namespace => self.span(&call.name.name),
            _ => return None,
        };

        let signature = functions.get(name);
        if signature.is_none() {
            self.report_unknown_function(functions, name, span);
        }
        signature
    }

    /// Reports a name that is not in `functions`, and suggests the one that is probably meant.
    fn report_unknown_function(&mut self, functions: &'static Functions, name: &str, span: Span) {
        let names: Vec<&str> = functions.all().map(|signature| signature.name).collect();
        let replacement = functions.replacements.get(name).copied();
        let suggestion = replacement.or_else(|| similar_name(name, &names));

        // An unknown name may be a function of a newer version, so it is only an error if it looks like a
        // typo. `similar_name` is also asked about each name alone, in case it finds no single best match.
        let is_typo = suggestion.is_some()
            || names.iter().any(|known| similar_name(name, &[known]).is_some());
        let certainty = if is_typo { Certainty::Always } else { Certainty::Possible };
        self.report(certainty, unknown_function::unknown(span, name, suggestion));
    }

    /// Returns the span of an argument. Those that `...` expands have the span of the last one.
    pub(super) fn argument_span(&self, call: &FuncCall, at: usize) -> Span {
        let last = call.args.len().saturating_sub(1);
        match call.args.get(at.min(last)) {
            Some(argument) => self.span(argument),
            None => self.span(call),
        }
    }

    /// Converts the arguments to the types of the parameters, and applies the rule of the function.
    fn convert_and_evaluate(
        &mut self,
        signature: &Signature,
        call: &FuncCall,
        mut arguments: Vec<Type>,
    ) -> Type {
        let start = self.problems.len();
        for (at, value) in arguments.iter_mut().enumerate() {
            let Some(parameter) = signature.parameter(at) else { continue };
            let needs_check =
                if value.is_null() { !parameter.is_nullable } else { !parameter.of.is_unknown() };
            if needs_check {
                let subject = format_args!("argument `{}` of `{}`", parameter.name, signature.name);
                let span = self.argument_span(call, at);
                // A build can replace a data file, and a test may allow for another structure in it.
                let is_collection = (value.is_sequence() || value.is_keyed())
                    && !value.marks().has(Marks::FROM_FILE);
                if is_collection && parameter.of.is_primitive() {
                    self.misplaced_collections.push(span);
                }
                *value = self.require(value, span, &parameter.of, &subject, Certainty::Always);
            }
            if self.problems.len() > start {
                return Type::UNKNOWN;
            }
        }

        self.charge_for_call(signature.rule, &arguments);
        self.evaluate_call(signature, call, &arguments)
    }

    /// Returns the result of a call whose arguments match the signature, and reports a failure of its rule.
    fn evaluate_call(
        &mut self,
        signature: &Signature,
        call: &FuncCall,
        arguments: &[Type],
    ) -> Type {
        // The rule of `lookup` gives no value for a partly known map, since the tool does not during a plan.
        // After an apply, the tool knows the whole map, so the element can be returned.
        if let ("lookup", [map, key, default @ ..]) = (signature.rule, arguments)
            && self.scope.is_after_apply()
            && map.is_present()
            && !map.is_constant()
            && map.fields().is_some()
            && let Some(name) = key.as_str()
            && let Some(found) = map.field(name).or(default.first())
            && let Ok(found) = convert(found, &map.kind().map_or(Type::UNKNOWN, |_| map.element()))
        {
            return found.marked(map.marks() | key.marks());
        }

        if let Some(result) = self.scope.evaluate_call(call, arguments) {
            return result;
        }

        let result = match rule::apply(signature.rule, arguments, &signature.result) {
            Ok(result) => result,
            Err(failure) => return self.fail_call(signature, call, arguments, &failure),
        };
        if result.is_none()
            && let Some(reason) = undecoded_file_reason(signature)
            && is_file_text(&arguments[0])
        {
            self.scope.record_omission(reason);
        }

        let result = result
            .or_else(|| self.read_file(signature, call, arguments))
            .unwrap_or_else(|| signature.result.clone());
        mark_result(rule::with_guarantee(signature, result), signature, arguments)
    }

    /// Reports the failure of a rule at the argument that causes it.
    fn fail_call(
        &mut self,
        signature: &Signature,
        call: &FuncCall,
        arguments: &[Type],
        failure: &Failure,
    ) -> Type {
        let (Failure::Type(at, reason)
        | Failure::Argument(at, reason)
        | Failure::Value(at, reason)) = failure;
        let certainty = certainty_of_failure(signature, arguments, failure, *at);

        let parameter = signature.parameter(*at).map_or("", |parameter| parameter.name);
        let subject = format!("argument `{parameter}` of `{}`", signature.name);
        let span = self.argument_span(call, *at);
        let diagnostic = match failure {
            Failure::Type(..) => wrong_type::in_expression(span, &subject, reason),
            _ => invalid_call::argument(span, &subject, reason),
        };
        self.fail(certainty, diagnostic)
    }

    /// Spends steps for compiling a pattern or decoding a text, which takes more work than the size
    /// of the arguments suggests.
    fn charge_for_call(&self, rule: &str, arguments: &[Type]) {
        let Some(budget) = &self.budget else { return };
        if let Some((source, text)) = pattern_to_match(rule, arguments) {
            budget.spend_once(source, || Pattern::get(source).steps());
            budget.spend(text.len());
        } else if let ("csvdecode" | "jsondecode" | "yamldecode", [text]) = (rule, arguments) {
            budget.spend(text.as_str().map_or(0, str::len) / 2);
        }
    }

    /// Infers a call of `convert`, whose second argument is a type.
    fn infer_convert(&mut self, expr: &'a Expression, of: &Expression) -> Type {
        let mut errors = Vec::new();
        let target = constraint(of, self.text, self.place, &mut errors);
        for error in errors {
            self.report(Certainty::Always, error);
        }

        let value = self.infer_expression(expr);
        if value.is_null() {
            return target.null();
        }
        self.require(&value, self.span(expr), &target, &"`convert`", Certainty::Always)
    }
}

/// Returns the reason for a file that a function has not decoded, if `rf` only knows a part of its format.
fn undecoded_file_reason(signature: &Signature) -> Option<UncheckedValues> {
    match signature.rule {
        "csvdecode" => Some(UncheckedValues::UnsupportedCsv),
        "yamldecode" => Some(UncheckedValues::UnsupportedYaml),
        _ => None,
    }
}
