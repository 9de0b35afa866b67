//! Checks `output` blocks, and computes the values that callers see.

use super::{add_dependencies, check_conditions};
use crate::diagnostic::Severity;
use crate::diagnostic::edit::Edit;
use crate::languages::terraform::model::{Declaration, ReferencedAddress};
use crate::languages::terraform::typing::analysis::context::BlockSection;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::languages::terraform::typing::blocks::flags::FlagValue;
use crate::languages::terraform::typing::blocks::variables::read_constraint;
use crate::languages::terraform::typing::references::block_references::call_instance;
use crate::messages::exposed_value;
use crate::semantic::eval::Number;
use crate::semantic::types::{Certainty, Marks, Type};
use crate::syntax::document::Node;
use crate::syntax::edit::Position;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{Expression, TraversalOperator};

/// The value of an output.
pub(crate) struct OutputValue {
    /// The value as callers see it before a plan: only with the marks that the output declares.
    pub(crate) value: Type,
    /// Whether the value is sensitive although the output has no `sensitive = true`.
    pub(crate) is_undeclared_sensitive: bool,
}

/// The `sensitive` and `ephemeral` arguments of an output. Nothing is reported about an argument whose value is
/// unknown.
#[derive(Clone, Copy)]
struct OutputFlags {
    sensitive: FlagValue,
    ephemeral: FlagValue,
}

/// Checks an `output` block, and returns its value.
pub(crate) fn check_output(
    evaluator: &mut BlockEvaluator<'_>,
    output: &Declaration,
) -> Option<OutputValue> {
    let items = &evaluator.facts.sources.items(output);
    for &item in items {
        match &*item.name() {
            "depends_on" => add_dependencies(evaluator, item),
            "precondition" => check_conditions(evaluator, item, BlockSection::Condition),
            _ => {}
        }
    }

    infer_output_value(evaluator, output, items)
}

/// Checks the `value` among the items of an output, and returns it.
pub(crate) fn infer_output_value(
    evaluator: &mut BlockEvaluator<'_>,
    output: &Declaration,
    items: &[Node<'_>],
) -> Option<OutputValue> {
    let attribute = item_named(items, "value")?;
    let constraint = item_named(items, "type").map(|item| read_constraint(evaluator, item));
    let value = evaluator.infer(attribute);

    let flags = OutputFlags {
        sensitive: FlagValue::read(items, "sensitive"),
        ephemeral: FlagValue::read(items, "ephemeral"),
    };
    report_exposed_output(evaluator, output, attribute, &value, flags);

    let marks = value.all_marks();
    let converted = match constraint {
        Some(constraint) => {
            evaluator.convert_or_report(attribute, &value, &constraint).unwrap_or(Type::UNKNOWN)
        }
        None => value,
    };

    // The plan of a caller marks the whole value of such an output as sensitive. So a value that only has
    // sensitive parts does not count.
    let is_unmarked =
        converted.marks().intersects(Marks::SENSITIVE) && !flags.sensitive.may_be_true();

    // `sensitive = true` makes any value sensitive, but `ephemeral = true` only permits an ephemeral value.
    let is_ephemeral = flags.ephemeral.is_true() && marks.intersects(Marks::EPHEMERAL);
    let declared_marks =
        Marks::SENSITIVE.when(flags.sensitive.is_true()) | Marks::EPHEMERAL.when(is_ephemeral);
    let value = converted.unmarked(Marks::SENSITIVE | Marks::EPHEMERAL).marked(declared_marks);
    Some(OutputValue { value, is_undeclared_sensitive: is_unmarked })
}

/// Reports an output that exposes an ephemeral or sensitive value, or is ephemeral in a root module.
fn report_exposed_output(
    evaluator: &mut BlockEvaluator<'_>,
    output: &Declaration,
    attribute: Node<'_>,
    value: &Type,
    flags: OutputFlags,
) {
    let span = attribute.value_span();
    let marks = value.all_marks();

    // The ephemeral value comes first, since it is a mistake in any module, not only in a root module.
    if marks.intersects(Marks::EPHEMERAL) && !flags.ephemeral.may_be_true() {
        let place = "an output without `ephemeral = true`";
        evaluator.report_failure(Certainty::of(value), exposed_value::ephemeral(span, place));
    } else if flags.ephemeral.is_true() {
        evaluator.report_in_root(output.file, exposed_value::ephemeral_output(output.name));
    } else if marks.intersects(Marks::SENSITIVE) && !flags.sensitive.may_be_true() {
        let count = count_of_optional_source(evaluator, attribute);
        if count == InstanceCount::Zero {
            return;
        }

        // The mark can come from a schema that does not match the provider version in use.
        let is_guess = marks.intersects(Marks::DEFERRED) && evaluator.values.has_guess.get();
        let edits = if is_guess { None } else { mark_as_sensitive(evaluator, output, attribute) };
        let diagnostic =
            exposed_value::sensitive_output(span, output.symbol.name(), sensitive_attribute(value))
                .fix_from_help(edits);
        let severity = Severity::likely_mistake_if(is_guess || count == InstanceCount::Unknown);
        evaluator.report_in_root(attribute.file, diagnostic.at_most(severity));
    }
}

/// The number of instances that a module call has with any inputs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum InstanceCount {
    Zero,
    Unknown,
    Some,
}

/// Returns the number of instances of the calls whose sensitive outputs a `value` reads in a branch. A plan ignores
/// that branch if there are none, as in `length(module.db) > 0 ? module.db[0].password : ""`.
fn count_of_optional_source(evaluator: &mut BlockEvaluator<'_>, value: Node<'_>) -> InstanceCount {
    // A plan knows the instances.
    let Some(tree) = value.tree().filter(|_| !evaluator.walk.has_inputs()) else {
        return InstanceCount::Some;
    };

    let mut counts = Vec::new();
    visit_parts(tree.expression(), &mut |part, reach| {
        let Some(call) = call_with_sensitive_output(evaluator, part) else { return };
        let is_in_branch = reach.conditions().next().is_some();
        counts.push(if is_in_branch {
            instance_count(evaluator, call)
        } else {
            InstanceCount::Some
        });
        evaluator.enter_file(value.file);
    });
    counts.into_iter().max().unwrap_or(InstanceCount::Some)
}

/// Returns the call in `module.db[0].password`, if that output is sensitive.
fn call_with_sensitive_output<'a>(
    evaluator: &BlockEvaluator<'a>,
    expression: &Expression,
) -> Option<&'a Declaration> {
    let traversal = expression.as_traversal()?;
    let call = evaluator.referenced(ReferencedAddress::of_traversal(traversal)?)?;
    call.call()?;

    let output = traversal.operators.iter().skip(1).find_map(|step| match step.value() {
        TraversalOperator::GetAttr(name) => Some(name),
        _ => None,
    })?;
    let marks = call_instance(call, evaluator.facts).field(output.as_str())?.all_marks();
    marks.intersects(Marks::SENSITIVE).then_some(call)
}

fn instance_count(evaluator: &mut BlockEvaluator<'_>, call: &Declaration) -> InstanceCount {
    let sources = &evaluator.facts.sources;
    let Some(repetition) =
        sources.argument(call, "count").or_else(|| sources.argument(call, "for_each"))
    else {
        return InstanceCount::Some;
    };

    let value = evaluator.infer_without_reporting(repetition);
    match value.as_number().map_or_else(|| value.length(), Number::as_index) {
        Some(0) => InstanceCount::Zero,
        Some(_) => InstanceCount::Some,
        None => InstanceCount::Unknown,
    }
}

/// Returns the name of the first sensitive attribute inside a value, unless its name may be secret.
fn sensitive_attribute(value: &Type) -> Option<String> {
    let is_sensitive = |part: &Type| part.all_marks().intersects(Marks::SENSITIVE);
    if value.marks().intersects(Marks::SECRET) || !is_sensitive(value) {
        return None;
    }

    match value.fields() {
        Some(fields) => {
            let field = fields.iter().find(|field| is_sensitive(&field.value))?;
            sensitive_attribute(&field.value).or_else(|| Some(field.name.to_string()))
        }
        None if value.items().is_some() => value.parts().find_map(sensitive_attribute),
        None => sensitive_attribute(&value.element()),
    }
}

/// Returns the edits that add `sensitive = true` to the block with the `value` of an output, unless it sets that flag.
fn mark_as_sensitive(
    evaluator: &BlockEvaluator<'_>,
    output: &Declaration,
    value: Node<'_>,
) -> Option<Vec<Edit>> {
    let sources = &evaluator.facts.sources;
    if sources.argument(output, "sensitive").is_some() {
        return None;
    }

    let has_value =
        |block: &Node<'_>| block.file == value.file && block.extent().covers(value.extent());
    let block = sources.nodes(output).find(has_value)?;
    block.edit().insert(block.document().attribute_code("sensitive", "true"), Position::Last)
}
