//! Inference of calls: the name, the number and types of the arguments, and `try` and `can`.

use super::patterns::Pattern;
use super::rule::{self, Failure};
use super::strings::pattern_to_match;
use super::{Functions, Signature};
use crate::messages::{invalid_call, unknown_function, wrong_type};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::types::constraint::constraint;
use crate::types::infer::{Inference, Reach};
use crate::types::marks::Marks;
use crate::types::operators::derived;
use crate::types::scope::Certainty;
use crate::types::unify::common;
use crate::types::value::{Collection, Type};
use hcl_edit::expr::{Expression, FuncCall};

impl<'a> Inference<'a> {
    pub(in crate::types) fn call(&mut self, call: &'a FuncCall, span: Span) -> Type {
        if self.scope.takes_call(call, span, &mut self.problems) {
            call.args.iter().for_each(|argument| drop(self.expression(argument)));
            return Type::UNKNOWN;
        }
        let signature = self.scope.functions().and_then(|all| self.signature(all, call, span));
        let Some(signature) = signature else {
            // Any function can be one that catches failures.
            let infer = |argument| {
                (
                    self.within(Reach::Sometimes, |this| this.expression(argument)),
                    self.span(argument),
                )
            };
            let arguments: Vec<_> = call.args.iter().map(infer).collect();
            let named = (call, self.span(&call.name.name));
            return self.scope.call(named, &arguments, &mut self.problems).unwrap_or(Type::UNKNOWN);
        };
        match (signature.rule, call.args.get(0), call.args.get(1), call.args.get(2)) {
            _ if call.args.expand_final() => {}
            ("try", Some(_), ..) => return self.first_success(call, span),
            ("can", Some(expr), None, _) => {
                let (value, succeeds) = self.attempt(expr);
                let marks = Marks::GUARD | (value.marks() & Marks::DEFERRED);
                return derived(succeeds.map_or(Type::BOOL, Type::bool), marks);
            }
            ("convert", Some(value), Some(of), None) => return self.conversion(value, of),
            _ => {}
        }
        let start = self.problems.len();
        let mut arguments: Vec<Type> = call
            .args
            .iter()
            .map(|argument| self.expression(argument).without_alternatives())
            .collect();
        if self.problems[start..].iter().any(|problem| problem.certainty > Certainty::Possible) {
            return Type::UNKNOWN;
        }
        let mut deferred = Marks::NONE;
        if let Some(last) = arguments.pop_if(|_| call.args.expand_final()) {
            if last.is_null() || last.is_primitive() || last.is_keyed() {
                let span = self.argument(call, usize::MAX);
                let reason = last.instead_of("a list");
                let diagnostic = wrong_type::in_expression(span, &"`...`", &reason);
                return self.fail(Certainty::of(&last), diagnostic);
            }
            let Some(items) = last.items().filter(|_| last.is_present()) else {
                return match signature.rule {
                    "merge" => Type::collection(Collection::Mapping, Type::UNKNOWN),
                    _ => signature.result.clone().marked(Marks::DEFERRED),
                };
            };
            deferred = last.marks() & Marks::DEFERRED;
            arguments.extend(items.iter().map(|item| item.clone().marked(last.marks())));
        }
        let least = signature.required;
        let found = arguments.len();
        let most = (!signature.is_variadic).then_some(signature.parameters.len());
        if found < least || most.is_some_and(|most| found > most) {
            let Signature { name, label, .. } = signature;
            let diagnostic = invalid_call::argument_count(span, name, label, (least, most), found);
            if call.args.expand_final() {
                return self.fail(Certainty::of(&Type::UNKNOWN.marked(deferred)), diagnostic);
            }
            self.report(Certainty::Always, diagnostic);
            return Type::UNKNOWN;
        }
        self.apply(signature, call, arguments).marked(deferred)
    }

    /// Returns the signature of the called function, and reports an unknown name.
    fn signature(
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
        functions.get(name).or_else(|| {
            let names: Vec<&str> = functions.all().map(|signature| signature.name).collect();
            let replacement = functions.replacements.get(name).copied();
            let suggestion = replacement.or_else(|| similar_name(name, &names));
            // A newer version can have added a function, but hardly one with such a similar name.
            let is_typo = suggestion.is_some()
                || names.iter().any(|known| similar_name(name, &[known]).is_some());
            let certainty = if is_typo { Certainty::Always } else { Certainty::Possible };
            self.report(certainty, unknown_function::unknown(span, name, suggestion));
            None
        })
    }

    /// Returns the span of an argument. Those that `...` expands have the span of the last one.
    pub(super) fn argument(&self, call: &FuncCall, at: usize) -> Span {
        let written = call.args.get(at.min(call.args.len().saturating_sub(1)));
        written.map_or_else(|| self.span(call), |argument| self.span(argument))
    }

    fn apply(&mut self, signature: &Signature, call: &FuncCall, mut arguments: Vec<Type>) -> Type {
        let name = signature.name;
        let start = self.problems.len();
        for (at, value) in arguments.iter_mut().enumerate() {
            let Some(parameter) = signature.parameter(at) else { continue };
            if if value.is_null() { !parameter.is_nullable } else { !parameter.of.is_unknown() } {
                let subject = format_args!("argument `{}` of `{name}`", parameter.name);
                let given = (&*value, self.argument(call, at));
                *value = self.require(given, &parameter.of, &subject, Certainty::Always);
            }
            if self.problems.len() > start {
                return Type::UNKNOWN;
            }
        }
        self.pay_for_call(signature.rule, &arguments);
        if let ("lookup", [map, key, default @ ..]) = (signature.rule, &arguments[..])
            && self.scope.is_applied()
            && map.is_present()
            && let Some((name, _)) = key.as_str().zip(map.fields())
            && let Some(found) = map.field(name).or(default.first())
        {
            return found.clone();
        }
        let are_constant = arguments.iter().all(Type::is_constant);
        // The tool does not look at a call with an argument of unknown type.
        let is_skipped = arguments.iter().any(Type::is_unknown);
        let marks = rule::marks(signature.rule, &arguments);
        let failure = match rule::apply(signature.rule, &arguments, &signature.result) {
            Ok(result) => {
                let result = result.or_else(|| self.read_file(signature, call, &arguments));
                let result = result.unwrap_or_else(|| signature.result.clone());
                // The tool can know the result where it is unknown here, and the other way round.
                let guard = Marks::GUARD.when(are_constant && !result.is_constant());
                let is_early = !are_constant && result.is_constant() && result.is_primitive();
                let marks = marks | guard | Marks::DEFERRED.when(is_early);
                let is_deferred = is_skipped && !are_constant;
                let result = result.marked(Marks::DEFERRED.when(is_deferred));
                let is_generic =
                    signature.parameters.iter().any(|parameter| parameter.of.is_open());
                return if is_generic { result.marked(marks) } else { derived(result, marks) };
            }
            Err(failure) => failure,
        };
        let (Failure::Type(at, reason)
        | Failure::Argument(at, reason)
        | Failure::Value(at, reason)) = &failure;
        // These test each argument on its own.
        let is_independent = matches!(signature.rule, "merge" | "concat")
            && Certainty::of(&arguments[*at]) == Certainty::Always;
        let certainty = match failure {
            _ if marks.has(Marks::DEFERRED) && is_independent => Certainty::Evaluated,
            _ if marks.has(Marks::DEFERRED) => Certainty::Possible,
            Failure::Value(..) if !are_constant => Certainty::Evaluated,
            _ if is_skipped => Certainty::Evaluated,
            _ => Certainty::Always,
        };
        let parameter = signature.parameter(*at).map_or("", |parameter| parameter.name);
        let subject = format!("argument `{parameter}` of `{name}`");
        let span = self.argument(call, *at);
        let diagnostic = match failure {
            Failure::Type(..) => wrong_type::in_expression(span, &subject, reason),
            _ => invalid_call::argument(span, &subject, reason),
        };
        self.fail(certainty, diagnostic)
    }

    /// Pays for the work of a function that is not in proportion to the parts of its arguments.
    fn pay_for_call(&self, rule: &str, arguments: &[Type]) {
        let Some(budget) = &self.budget else { return };
        if let Some(source) = pattern_to_match(rule, arguments) {
            budget.spend_once(source, || Pattern::get(source).steps());
        } else if let ("jsondecode" | "yamldecode", [text]) = (rule, arguments) {
            budget.spend(text.as_str().map_or(0, str::len));
        }
    }

    /// Infers an expression that may fail. Also returns whether it succeeds, if that is known.
    fn attempt(&mut self, expr: &'a Expression) -> (Type, Option<bool>) {
        let start = self.problems.len();
        let unknowns = self.unknowns;
        let value = self.expression(expr);
        let succeeds = match self.problems[start..].iter().map(|problem| problem.certainty).max() {
            Some(Certainty::Always) => Some(false),
            None if self.unknowns == unknowns => Some(true),
            None if self.scope.is_applied() && value.is_constant() => Some(true),
            _ => None,
        };
        self.limit(start, Reach::Guarded);
        (value, succeeds)
    }

    /// Infers a call of `try`.
    fn first_success(&mut self, call: &'a FuncCall, span: Span) -> Type {
        let mut candidates = Vec::new();
        let mut is_decided = false;
        let start = self.problems.len();
        for argument in &call.args {
            let (value, succeeds) = self.attempt(argument);
            if !is_decided && succeeds != Some(false) {
                candidates.push(value.without_alternatives());
                is_decided = succeeds.is_some();
            }
        }
        match &candidates[..] {
            [] if self.problems.len() == start => {
                self.fail(Certainty::Always, invalid_call::no_success(span))
            }
            [only] if is_decided => only.clone(),
            all => common(all).marked(Marks::GUARD),
        }
    }

    /// Infers a call of `convert`, whose second argument is a type.
    fn conversion(&mut self, expr: &'a Expression, of: &Expression) -> Type {
        let mut errors = Vec::new();
        let target = constraint(of, self.text, self.place, &mut errors);
        for error in errors {
            self.report(Certainty::Always, error);
        }
        let value = self.expression(expr);
        if value.is_null() {
            return target.null();
        }
        self.require((&value, self.span(expr)), &target, &"`convert`", Certainty::Always)
    }
}
