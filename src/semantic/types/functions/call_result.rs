//! The result of a call whose arguments match the signature: its value, its marks, or its failure.
//!
//! The [rule](super::rule) of the function computes the value, and the [`Marks`] come from the arguments:
//!
//! ```hcl
//! lower(var.password)        # sensitive, like its argument
//! upper(aws_instance.web.id) # late: only known after the apply
//! ```
//!
//! An argument is *deferred* if the tool needs all inputs to know its type, as for `[for zone in var.zones : zone]`.
//! A failure that such an argument may cause is not certain.

use super::patterns::CachedPattern;
use super::regexes::pattern_to_match;
use super::rule::{CallFailure, CallFailureKind};
use super::{FunctionProperty, FunctionSignature};
use crate::diagnostic::omission::{FileProblem, UncheckedValues};
use crate::messages::{invalid_call, wrong_type};
use crate::semantic::types::convert::convert;
use crate::semantic::types::infer::Inference;
use crate::semantic::types::infer::operators::with_operand_marks;
use crate::semantic::types::scope::Certainty;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{CollectionKind, Type};
use crate::syntax::parse::builtin_call;
use hcl_edit::expr::FuncCall;

impl Inference<'_> {
    /// Returns the result of a call whose arguments match the signature, and reports a failure of its rule.
    pub(super) fn evaluate_call(
        &mut self,
        signature: &FunctionSignature,
        call: &FuncCall,
        arguments: &[Type],
    ) -> Type {
        self.charge_for_call(signature.rule_name, arguments);

        if let ("lookup", [map, key, default @ ..]) = (signature.rule_name, arguments)
            && self.scope.is_after_apply()
            && let Some(element) = look_up_after_apply(map, key, default.first())
        {
            return element;
        }
        if let Some(failure) = self.scope.check_call(call, arguments, self.span(call)) {
            return self.fail(Certainty::Evaluated, failure);
        }
        if let Some(result) = self.scope.evaluate_call(call, arguments) {
            return result;
        }

        let result = match signature.apply_rule(arguments) {
            Ok(Some(result)) => result,
            Ok(None) => {
                self.record_undecoded_file(signature, arguments);
                self.read_file(signature, call, arguments)
                    .unwrap_or_else(|| signature.result.clone())
            }
            Err(CallFailure { kind: CallFailureKind::ConflictingKey, .. })
                if !self.scope.rejects_conflicting_keys() =>
            {
                self.scope.record_omission(UncheckedValues::ConflictingJsonKey);
                Type::UNKNOWN
            }
            Err(failure) => return self.fail_call(signature, call, arguments, &failure),
        };

        let result = with_guarantee(result, signature);
        if decodes_shown_file(signature, call, arguments) {
            let text = arguments[0].clone().unmarked(Marks::HIDDEN);
            return mark_result(result, signature, &[text]);
        }
        mark_result(result, signature, arguments)
    }

    /// Spends steps for compiling a pattern or decoding a text, which takes more work than the size
    /// of the arguments suggests.
    fn charge_for_call(&self, rule: &str, arguments: &[Type]) {
        let Some(budget) = &self.work.budget else { return };

        if let Some((source, text)) = pattern_to_match(rule, arguments) {
            budget.spend_once(source, || CachedPattern::get(source).steps());
            budget.spend(text.len());
        } else if let ("csvdecode" | "jsondecode" | "yamldecode", [argument]) = (rule, arguments)
            && let Some(text) = argument.as_str()
        {
            budget.spend(text.len() / 2);
        }
    }

    /// Tells the scope if a function has not decoded a file, because `rf` only knows a part of its format.
    fn record_undecoded_file(&mut self, signature: &FunctionSignature, arguments: &[Type]) {
        let problem = match signature.rule_name {
            "csvdecode" => FileProblem::UnsupportedCsv,
            "yamldecode" => FileProblem::UnsupportedYaml,
            _ => return,
        };

        // Both functions have exactly one parameter.
        let text = &arguments[0];
        if let Some(contents) = text.as_str()
            && text.marks().intersects(Marks::FROM_FILE)
        {
            let name = self.scope.name_of_read_file(&|candidate| candidate == contents);
            self.scope.record_omission(UncheckedValues::File { name, problem });
        }
    }

    /// Reports the failure of a rule at the argument that causes it.
    fn fail_call(
        &mut self,
        signature: &FunctionSignature,
        call: &FuncCall,
        arguments: &[Type],
        failure: &CallFailure,
    ) -> Type {
        let parameter =
            signature.parameter(failure.argument).map_or("", |parameter| parameter.name);
        let subject = format!("argument `{parameter}` of `{}`", signature.name);
        let span = self.argument_span(call, failure.argument);

        let diagnostic = match failure.kind {
            CallFailureKind::WrongType => {
                wrong_type::mismatch_in_expression(span, &subject, &failure.reason)
            }
            CallFailureKind::InvalidArgument
            | CallFailureKind::InvalidValue
            | CallFailureKind::ConflictingKey => {
                invalid_call::argument(span, &subject, &failure.reason)
            }
        };
        let diagnostic =
            match arguments.get(failure.argument).and_then(|text| self.source_file(text)) {
                Some(file) => diagnostic.label(format!("this is the text of `{file}`")),
                None => diagnostic,
            };
        self.fail(certainty_of_failure(failure, signature, arguments), diagnostic)
    }

    /// Returns the name of the file whose whole text is the `argument`.
    fn source_file(&self, argument: &Type) -> Option<String> {
        if !argument.marks().intersects(Marks::FROM_FILE) {
            return None;
        }
        let content = argument.as_str()?;
        self.scope.name_of_read_file(&|text| text == content)
    }
}

/// Returns the result of `lookup` in a partly known map.
///
/// The rule of `lookup` gives no value for such a map, since the tool does not during a plan. After an apply, the
/// tool knows the whole map, so the element can be returned.
fn look_up_after_apply(map: &Type, key: &Type, default: Option<&Type>) -> Option<Type> {
    let is_partly_known = map.is_present() && !map.is_constant();
    if !is_partly_known || map.fields().is_none() {
        return None;
    }

    let element = map.field(key.as_str()?).or(default)?;
    let element_type = if map.kind().is_some() { map.element() } else { Type::UNKNOWN };
    let converted = convert(element, &element_type).ok()?;
    Some(converted.marked(map.marks() | key.marks()))
}

/// Returns the condition under which the failure of a rule makes the tool fail.
fn certainty_of_failure(
    failure: &CallFailure,
    signature: &FunctionSignature,
    arguments: &[Type],
) -> Certainty {
    if marks_from_arguments(signature, arguments).intersects(Marks::DEFERRED) {
        if is_independent_of_deferred_arguments(failure, signature, arguments) {
            return Certainty::Evaluated;
        }
        return Certainty::Possible;
    }

    // The tool only rejects a value once it knows all arguments.
    let needs_more_values =
        failure.kind == CallFailureKind::InvalidValue && !arguments.iter().all(Type::is_constant);
    if needs_more_values || is_skipped_by_tool(arguments) {
        return Certainty::Evaluated;
    }
    Certainty::Always
}

/// Checks whether a call fails whatever its deferred arguments turn out to be.
fn is_independent_of_deferred_arguments(
    failure: &CallFailure,
    signature: &FunctionSignature,
    arguments: &[Type],
) -> bool {
    // An invalid value cannot be due to arguments whose values are unknown.
    let is_known_and_deferred =
        |value: &Type| value.is_present() && value.all_marks().intersects(Marks::DEFERRED);
    let is_invalid_by_itself = failure.kind == CallFailureKind::InvalidValue
        && !arguments.iter().any(is_known_and_deferred);
    if !is_invalid_by_itself && !signature.is(FunctionProperty::Independent) {
        return false;
    }

    !arguments[failure.argument].marks().intersects(Marks::DEFERRED)
}

/// Checks whether an argument has an unknown type. The tool does not check such a call.
fn is_skipped_by_tool(arguments: &[Type]) -> bool {
    arguments.iter().any(Type::is_unknown)
}

/// Records that an unknown result is not `null` or not empty, if the function guarantees that for all arguments.
fn with_guarantee(result: Type, signature: &FunctionSignature) -> Type {
    if result.is_present() {
        result
    } else if signature.is(FunctionProperty::NotEmpty) {
        result.not_empty()
    } else if signature.is(FunctionProperty::NotNull) || signature.is_test() {
        result.not_null()
    } else {
        result
    }
}

/// Checks for `yamldecode(file(…))` with `--show-files`. A line like `password: …` hides the file's whole text, but in the
/// decoded value, it only has to hide that field.
fn decodes_shown_file(signature: &FunctionSignature, call: &FuncCall, arguments: &[Type]) -> bool {
    matches!(arguments, [text] if text.marks() & Marks::ORIGIN == Marks::HIDDEN)
        && matches!(signature.rule_name, "jsondecode" | "yamldecode")
        && call.args.get(0).is_some_and(|text| builtin_call(text, "file").is_some())
}

/// Adds the marks that the result of a call gets from its arguments.
fn mark_result(result: Type, signature: &FunctionSignature, arguments: &[Type]) -> Type {
    let are_constant = arguments.iter().all(Type::is_constant);

    // The tool computes a result for all constant arguments, even where `rf` does not, so that result may
    // be a guard. Conversely, `rf` can compute a result from partly known arguments before the tool does.
    let is_only_known_to_tool = are_constant && !result.is_constant();
    let is_only_known_here = !are_constant && result.is_constant() && result.is_primitive();
    let marks = marks_from_arguments(signature, arguments)
        | Marks::GUARD.when(is_only_known_to_tool)
        | Marks::DEFERRED.when(is_only_known_here);

    let is_unchecked = !are_constant && is_skipped_by_tool(arguments);
    let result = result.marked(Marks::DEFERRED.when(is_unchecked));

    // If no parameter has `any` in its type, the type of the result does not depend on the arguments.
    let is_generic = signature.parameters.iter().any(|parameter| parameter.value_type.is_open());
    if is_generic { result.marked(marks) } else { with_operand_marks(result, marks) }
}

/// Returns the marks that the result of a call certainly gets from its arguments.
fn marks_from_arguments(signature: &FunctionSignature, arguments: &[Type]) -> Marks {
    let marks = ArgumentMarks::new(arguments);
    let passed_by_all_functions = marks.deep & (Marks::INHERITED | Marks::GUARD);
    marks.confidential(signature) | marks.late(signature, arguments) | passed_by_all_functions
}

/// The marks in the arguments of a call.
#[derive(Clone, Copy, Default)]
struct ArgumentMarks {
    /// The marks of the first argument as a whole.
    first: Marks,
    /// The marks of each argument as a whole.
    shallow: Marks,
    /// The marks of each argument and of its parts, such as the secret in `[var.password]`.
    deep: Marks,
}

impl ArgumentMarks {
    fn new(arguments: &[Type]) -> Self {
        let first = arguments.first().map_or(Marks::empty(), Type::marks);

        let mut marks = Self { first, ..Self::default() };
        for argument in arguments {
            marks.shallow |= argument.marks();
            marks.deep |= argument.all_marks();
        }
        marks
    }

    /// Returns the marks that make the result sensitive or ephemeral.
    fn confidential(self, signature: &FunctionSignature) -> Marks {
        let sources = match signature.rule_name {
            "nonsensitive" => self.shallow.difference(Marks::SENSITIVE),
            "ephemeralasnull" => self.shallow.difference(Marks::EPHEMERAL),
            _ if signature.is(FunctionProperty::NotSecret) => Marks::empty(),
            "lookup" => self.first,
            _ if signature.is(FunctionProperty::Shallow) => self.shallow,
            _ => self.deep,
        };
        sources & Marks::CONFIDENTIAL
    }

    /// Returns [`Marks::LATE`] if the result is unknown until the apply.
    fn late(self, signature: &FunctionSignature, arguments: &[Type]) -> Marks {
        let is_set = |value: &Type| value.kind() == Some(CollectionKind::Set);

        let sources = if signature.is(FunctionProperty::Lazy) {
            self.first
        } else if signature.rule_name == "issensitive" && self.first.intersects(Marks::SENSITIVE) {
            // The plan already has the mark.
            Marks::empty()
        } else if signature.rule_name == "length" && arguments.iter().any(is_set) {
            // The tool knows that a set with an unknown element is not empty.
            Marks::empty()
        } else if signature.is(FunctionProperty::Deep) {
            self.deep
        } else {
            self.shallow
        };
        sources & Marks::LATE
    }
}
