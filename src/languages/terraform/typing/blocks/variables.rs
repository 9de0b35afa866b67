//! Reads and checks `variable` blocks: their types, defaults and validations.

use super::bodies::check_conditions;
use super::flags::FlagValue;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::{Declaration, Module};
use crate::languages::terraform::typing::analysis::context::BlockSection;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::languages::terraform::typing::analysis::functions::{FUNCTIONS, OLDER_FUNCTIONS};
use crate::languages::terraform::typing::inputs::requirements::VariableInput;
use crate::languages::terraform::typing::inputs::validation_blocks::{
    ConditionOutcome, ValidationBlock,
};
use crate::messages::{invalid_type, wrong_type};
use crate::semantic::types::may_hide_secret_flag;
use crate::semantic::types::{
    CollectionKind, FunctionTable, Marks, Type, convert, declared_type, infer_constant,
};
use crate::syntax::document::Node;
use crate::version::MinorRelease;
use std::sync::Arc;

/// The valid default of a variable, converted to its type.
pub(crate) struct DefaultValue {
    pub(crate) value: Type,
    /// Whether the default stands for no value: it's `null`, empty, or a text that a validation rejects by name. A
    /// validation may reject such a default on purpose.
    pub(crate) is_blank: bool,
}

/// Reads a `variable` block. Returns its requirements, and its default if the default is valid.
pub(crate) fn declare_variable(
    evaluator: &mut BlockEvaluator<'_>,
    variable: &Declaration,
) -> (VariableInput, Option<DefaultValue>) {
    let items = evaluator.facts.sources.items(variable);
    let input = read_input(evaluator, variable, &items);
    let default = item_named(&items, "default")
        .and_then(|default| check_default(evaluator, default, variable, &input));
    (input, default)
}

/// Returns what the items of a `variable` block require of its value. Reports an invalid `type`.
fn read_input(
    evaluator: &mut BlockEvaluator<'_>,
    variable: &Declaration,
    items: &[Node<'_>],
) -> VariableInput {
    let constraint = match item_named(items, "type") {
        Some(attribute) if let Some(mistake) = check_quoted_collection(attribute, items) => {
            evaluator.enter_file(attribute.file);
            evaluator.report_mistake(mistake);
            Type::UNKNOWN
        }
        Some(attribute) => read_constraint(evaluator, attribute),
        None => Type::UNKNOWN,
    };

    let is_sensitive = FlagValue::read(items, "sensitive").is_true();
    let ephemeral = FlagValue::read(items, "ephemeral");
    let nullable = FlagValue::read(items, "nullable");

    let is_broken = evaluator.facts.sources.nodes(variable).any(Node::is_broken);
    let may_hide_flag = evaluator.facts.sources.nodes(variable).any(may_hide_secret_flag);

    let validations = items
        .iter()
        .filter(|item| item.is("validation"))
        .flat_map(|item| item.blocks(0))
        .map(|block| ValidationBlock {
            file: block.file,
            parsed: Arc::clone(evaluator.facts.sources.parsed(block.file)),
            block: block.id(),
        })
        .collect();

    VariableInput {
        name: variable.symbol.name().into(),
        declared_at: (variable.file, variable.name),
        constraint,
        marks: Marks::SENSITIVE.when(is_sensitive) | Marks::EPHEMERAL.when(ephemeral.is_true()),
        is_secret: is_sensitive || ephemeral.is_true() || may_hide_flag,
        is_nullable: nullable != FlagValue::False,
        has_default: item_named(items, "default").is_some() || is_broken,
        may_be_ephemeral: ephemeral.may_be_true() || is_broken,
        validations,
        forwards: Vec::new(),
    }
}

/// Reports `type = "list"` or `"map"`, if the default among the `items` has elements that the usual replacement for
/// strings would reject.
fn check_quoted_collection(attribute: Node<'_>, items: &[Node<'_>]) -> Option<Diagnostic> {
    let (word, kind) = match attribute.text(attribute.value_span()) {
        _ if attribute.is_json() => return None,
        "\"list\"" => ("list", CollectionKind::List),
        "\"map\"" => ("map", CollectionKind::Map),
        _ => return None,
    };
    let default = infer_constant(item_named(items, "default")?).value;
    if default.parts().all(|element| convert(element, &Type::STRING).is_ok()) {
        return None;
    }

    // All elements of a `list(any)` need the same type.
    let is_uniform = convert(&default, &Type::collection(kind, Type::UNKNOWN)).is_ok();
    let suggestion = if is_uniform { format!("{word}(any)") } else { "any".to_owned() };
    Some(invalid_type::quoted_for_default(attribute.value_span(), word, &suggestion))
}

/// Reads the `type` of a variable or an output.
pub(super) fn read_constraint(evaluator: &mut BlockEvaluator<'_>, attribute: Node<'_>) -> Type {
    evaluator.enter_file(attribute.file);
    let source = if attribute.is_json() {
        attribute.word().trim()
    } else {
        attribute.text(attribute.value_span())
    };
    if let Some(constraint) = single_word_type(source) {
        return constraint;
    }

    let Some(tree) = attribute.tree() else {
        // The parser rejects some valid types. So a JSON string is only reported if it cannot be a type:
        // it starts with an interpolation, or is neither a known word nor a call such as `list(…)`.
        if attribute.is_json() && (source.starts_with('$') || !source.contains('(')) {
            evaluator.report_mistake(invalid_type::not_a_type(attribute.value_span()));
        }
        return Type::UNKNOWN;
    };

    let mut errors = Vec::new();
    let constraint = declared_type(&tree, &mut errors);
    for error in errors {
        evaluator.report_mistake(error);
    }
    constraint
}

/// Returns the type for a single word such as `string`. Most types have this form, and need no parsing.
fn single_word_type(word: &str) -> Option<Type> {
    match word {
        "list" => Some(Type::collection(CollectionKind::List, Type::UNKNOWN)),
        "map" => Some(Type::collection(CollectionKind::Map, Type::UNKNOWN)),
        word => Type::named(word),
    }
}

/// Checks a default against the type and the validations of its variable, and returns it if it is valid.
fn check_default(
    evaluator: &mut BlockEvaluator<'_>,
    default: Node<'_>,
    variable: &Declaration,
    input: &VariableInput,
) -> Option<DefaultValue> {
    let inferred = evaluator.finish_inference(default, infer_constant(default));
    let unconverted = match evaluator.facts.secrets.get(&variable.id) {
        Some(secrecy) => input.marked(&secrecy.hide(&inferred)),
        None => input.marked(&inferred),
    };
    if unconverted.is_null() && !input.is_nullable {
        evaluator.report_mistake(wrong_type::not_nullable(default.value_span(), &input.name));
        return None;
    }

    let value = evaluator.convert_or_report(default, &unconverted, &input.constraint)?;

    let mut is_blank = unconverted.is_null()
        || unconverted.as_str() == Some("")
        || unconverted.length() == Some(0);

    let functions = validation_functions(input, evaluator.facts.module);
    if let Some(violation) = input.find_violation(&value, functions, &evaluator.values.budget) {
        // Modules use a blank default that fails a validation to force their callers to set a value.
        is_blank |= input.rejects_by_name(&value, functions, &evaluator.values.budget);
        let is_intended = is_blank && violation.outcome == ConditionOutcome::False;
        if !is_intended {
            let diagnostic =
                violation.at_value(default.value_span(), &input.name)
                    .help("the default fails its own validation; change it, or remove it to make the variable required");
            evaluator.report_mistake(diagnostic.likely_mistake());
            return None;
        }
    }

    Some(DefaultValue { value, is_blank })
}

/// Returns the functions with which the validations of a variable are evaluated for its default.
fn validation_functions(input: &VariableInput, module: &Module) -> &'static FunctionTable {
    // Since Terraform 1.16, `contains` accepts `null`. The version only matters if there is a validation.
    let contains_accepts_null = !input.validations.is_empty()
        && module.requirements.required_version().is_at_least(MinorRelease::new(1, 16));

    if contains_accepts_null { &FUNCTIONS } else { &OLDER_FUNCTIONS }
}

/// Checks the conditions and messages in the `validation` blocks of a variable.
pub(crate) fn check_validations(evaluator: &mut BlockEvaluator<'_>, variable: &Declaration) {
    for item in evaluator.facts.sources.items(variable) {
        if item.is("validation") {
            check_conditions(evaluator, item, BlockSection::Condition);
        }
    }
}
