//! Inference of calls: the name of the function, and the number and types of the arguments.
//!
//! A call passes these stages, and the first one that fails makes its result unknown:
//!
//! 1. The name is looked up in the table of functions, unless the scope checks the call itself.
//! 2. The arguments are inferred, and `...` is expanded.
//! 3. The arguments are counted, and converted to the types of the parameters.
//! 4. The [rule](super::rule) of the function computes the result, such as `"a"` for `lower("A")`.

use super::{FunctionSignature, FunctionTable};
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_call, unknown_function, wrong_type};
use crate::semantic::types::constraint::read_constraint;
use crate::semantic::types::convert::convert;
use crate::semantic::types::infer::Inference;
use crate::semantic::types::infer::problems::Reachability;
use crate::semantic::types::scope::Certainty;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{CollectionKind, Type};
use crate::span::Span;
use crate::suggest::similar_name;
use hcl_edit::expr::{Expression, FuncCall};

impl<'a> Inference<'a> {
    pub(in crate::semantic::types) fn infer_call(
        &mut self,
        call: &'a FuncCall,
        span: Span,
    ) -> Type {
        if self.scope.intercept_call(call, span, &mut self.problems) {
            // The arguments can still use names, and have problems of their own.
            for argument in &call.args {
                self.infer_expression(argument);
            }
            return Type::UNKNOWN;
        }

        let start = self.problems.len();
        let Some(signature) = self.resolve_signature(call, span) else {
            return self.infer_unknown_call(call, start);
        };

        // These functions take expressions instead of values.
        if !call.args.expand_final() {
            match (signature.rule_name, call.args.get(0), call.args.get(1), call.args.get(2)) {
                ("try", Some(_), ..) => return self.infer_try(call, span),
                ("can", Some(expr), None, _) => return self.infer_can(expr),
                ("convert", Some(value), Some(target), None) => {
                    return self.infer_convert(value, target);
                }
                _ => {}
            }
        }

        self.infer_call_with_values(signature, call, span)
    }

    /// Infers a call of a function that is not in the table, and lets the scope check it. If its name was
    /// reported, the problem is at index `start`.
    fn infer_unknown_call(&mut self, call: &'a FuncCall, start: usize) -> Type {
        let is_reported = self.problems.len() > start;

        let mut arguments = Vec::with_capacity(call.args.len());
        for argument in &call.args {
            // An unknown function may catch failures like `try`, so failures in its arguments are warnings.
            let value =
                self.with_reach(Reachability::Sometimes, |this| this.infer_expression(argument));
            arguments.push((value, self.span(argument)));
        }

        if is_reported {
            let values: Vec<Type> = arguments.iter().map(|(value, _)| value.clone()).collect();
            self.review_suggestion(start, call, &values);
            self.add_call_remedy(start, call, &values);
        }

        let name_span = self.span(&call.name.name);
        self.scope
            .check_unknown_call(call, name_span, &arguments, &mut self.problems)
            .unwrap_or(Type::UNKNOWN)
    }

    /// Turns the fix of the problem at `index` into a help if the suggested function rejects the `arguments`.
    fn review_suggestion(&mut self, index: usize, call: &FuncCall, arguments: &[Type]) {
        let diagnostic = &mut self.problems[index].diagnostic;
        let Some(name) = diagnostic.suggestion() else { return };
        let suggested = self.scope.functions().and_then(|table| table.get(name));
        let Some(suggested) = suggested.filter(|_| !call.args.expand_final()) else { return };

        let fits = |(position, value)| {
            let parameter = suggested.parameter(position);
            parameter.is_some_and(|parameter| convert(value, &parameter.value_type).is_ok())
        };
        if arguments.len() < suggested.min_arguments || !arguments.iter().enumerate().all(fits) {
            diagnostic.replace_fix_with_help();
        }
    }

    /// Infers the arguments of a call, expands `...`, checks their number, and applies the function.
    fn infer_call_with_values(
        &mut self,
        signature: &FunctionSignature,
        call: &'a FuncCall,
        span: Span,
    ) -> Type {
        let start = self.problems.len();
        let arguments: Vec<Type> = call
            .args
            .iter()
            .map(|argument| self.infer_expression(argument).without_alternatives())
            .collect();

        // The call is not checked if an argument already fails, so that the problem is reported once.
        let argument_fails =
            self.problems[start..].iter().any(|problem| problem.certainty != Certainty::Possible);
        if argument_fails {
            return Type::UNKNOWN;
        }

        if call.args.expand_final() {
            return self.expand_and_evaluate(signature, call, span, arguments);
        }
        if let Some(diagnostic) = check_argument_count(signature, arguments.len(), span) {
            let index = self.problems.len();
            self.report_mistake(Certainty::Always, diagnostic);
            self.add_call_remedy(index, call, &arguments);
            return Type::UNKNOWN;
        }
        self.convert_and_evaluate(signature, call, arguments)
    }

    /// Evaluates a call such as `max(0, var.sizes...)`, which has one argument for each element of its last argument.
    fn expand_and_evaluate(
        &mut self,
        signature: &FunctionSignature,
        call: &FuncCall,
        span: Span,
        mut arguments: Vec<Type>,
    ) -> Type {
        // The parser only accepts `...` after an argument.
        let Some(list) = arguments.pop() else { return Type::UNKNOWN };
        if list.is_null() || list.is_primitive() || list.is_keyed() {
            let span = self.argument_span(call, arguments.len());
            let reason = list.instead_of("a list");
            let diagnostic = wrong_type::mismatch_in_expression(span, &"`...`", &reason);
            return self.fail(Certainty::of(&list), diagnostic);
        }

        let items = match list.items() {
            Some(items) if list.is_present() => items,
            _ => return result_for_unknown_arguments(signature),
        };
        arguments.extend(items.iter().map(|item| item.clone().marked(list.marks())));

        // The number of arguments depends on a value, so a wrong number is a failure that `try` can catch.
        if let Some(diagnostic) = check_argument_count(signature, arguments.len(), span) {
            return self.fail(Certainty::of(&list), diagnostic);
        }
        self.convert_and_evaluate(signature, call, arguments).marked(list.marks() & Marks::DEFERRED)
    }

    /// Returns the signature of the called function, and reports an unknown name.
    fn resolve_signature(
        &mut self,
        call: &FuncCall,
        span: Span,
    ) -> Option<&'static FunctionSignature> {
        let functions = self.scope.functions()?;

        let name = call.name.name.as_str();
        let name_span = match &call.name.namespace[..] {
            [] => Span { end: span.end.min(span.start + name.len() as u32), ..span },
            // core::length(…)
            [namespace] if Some(namespace.as_str()) == functions.namespace => {
                self.span(&call.name.name)
            }
            _ => return None,
        };

        let signature = functions.get(name);
        if signature.is_none() {
            self.report_unknown_function(functions, name, name_span);
        }
        signature
    }

    /// Reports a name that is not in `functions`, and suggests the function that is probably meant.
    fn report_unknown_function(
        &mut self,
        functions: &'static FunctionTable,
        name: &str,
        span: Span,
    ) {
        if let Some(example) = functions.removed.get(name) {
            self.report_mistake(Certainty::Always, unknown_function::removed(span, name, example));
            return;
        }

        let names: Vec<&str> = functions.signatures().map(|signature| signature.name).collect();
        let replacement = functions.replacements.get(name).copied();
        let suggestion = replacement.or_else(|| similar_name(name, &names));

        // An unknown name may be a function of a newer version, so it is only an error if it looks like a
        // typo. `similar_name` is also asked about each name alone, in case it finds no single best match.
        let is_typo = suggestion.is_some()
            || names.iter().any(|candidate| similar_name(name, &[candidate]).is_some());
        let certainty = if is_typo { Certainty::Always } else { Certainty::Possible };
        self.report_mistake(certainty, unknown_function::unknown(span, name, suggestion));
    }

    /// Returns the span of an argument. The arguments that `...` expands share the span of the expanded list.
    pub(super) fn argument_span(&self, call: &FuncCall, index: usize) -> Span {
        let last = call.args.len().saturating_sub(1);
        match call.args.get(index.min(last)) {
            Some(argument) => self.span(argument),
            None => self.span(call),
        }
    }

    /// Converts the arguments to the types of the parameters, and applies the rule of the function.
    fn convert_and_evaluate(
        &mut self,
        signature: &FunctionSignature,
        call: &FuncCall,
        mut arguments: Vec<Type>,
    ) -> Type {
        let start = self.problems.len();
        for index in 0..arguments.len() {
            let value = &arguments[index];
            let Some(parameter) = signature.parameter(index) else { continue };
            let needs_no_conversion = if value.is_null() {
                parameter.is_nullable
            } else {
                parameter.value_type.is_unknown()
            };
            if needs_no_conversion {
                continue;
            }

            let span = self.argument_span(call, index);
            if is_misplaced_collection(value, &parameter.value_type) {
                self.misplaced_collections.push(span);
            }

            let subject = format_args!("argument `{}` of `{}`", parameter.name, signature.name);
            let converted =
                self.require(value, span, &parameter.value_type, &subject, Certainty::Always);
            if self.problems.len() > start {
                self.add_call_remedy(start, call, &arguments);
                return Type::UNKNOWN;
            }
            arguments[index] = converted;
        }

        let result = self.evaluate_call(signature, call, &arguments);
        self.add_call_remedy(start, call, &arguments);
        result
    }

    /// Infers a call such as `convert(var.ports, list(number))`, whose second argument is a type.
    fn infer_convert(&mut self, expr: &'a Expression, constraint: &Expression) -> Type {
        let mut diagnostics = Vec::new();
        let target = read_constraint(constraint, self.text, self.span_in_file, &mut diagnostics);
        for diagnostic in diagnostics {
            self.report_mistake(Certainty::Always, diagnostic);
        }

        let value = self.infer_expression(expr);
        if value.is_null() {
            return target.null();
        }
        self.require(&value, self.span(expr), &target, &"`convert`", Certainty::Always)
    }
}

/// Checks whether a collection is passed for a primitive type, as in `lower(["a"])`, which no input can repair.
fn is_misplaced_collection(argument: &Type, parameter_type: &Type) -> bool {
    // A build can replace a data file, and a test may allow for another structure in it.
    if argument.marks().intersects(Marks::FROM_FILE) {
        return false;
    }
    (argument.is_sequence() || argument.is_keyed()) && parameter_type.is_primitive()
}

/// Returns a diagnostic if the function does not take `count` arguments.
fn check_argument_count(
    signature: &FunctionSignature,
    count: usize,
    span: Span,
) -> Option<Diagnostic> {
    let minimum = signature.min_arguments;
    let maximum = signature.max_arguments();
    if count >= minimum && maximum.is_none_or(|maximum| count <= maximum) {
        return None;
    }

    let expected = (minimum, maximum);
    Some(invalid_call::argument_count(span, signature.name, signature.label, expected, count))
}

/// Returns the result of a call such as `merge(var.maps...)`, whose number of arguments is unknown.
fn result_for_unknown_arguments(signature: &FunctionSignature) -> Type {
    // The signature of `merge` only says `any`, but its result is always a map or an object.
    if signature.rule_name == "merge" {
        return Type::collection(CollectionKind::Mapping, Type::UNKNOWN).not_null();
    }
    signature.result.clone().marked(Marks::DEFERRED)
}
