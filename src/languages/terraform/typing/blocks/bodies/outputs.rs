//! Checks `output` blocks, and computes the values that callers see.

use super::{add_dependencies, check_conditions};
use crate::diagnostic::Severity;
use crate::diagnostic::edit::Edit;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::analysis::context::BlockSection;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::languages::terraform::typing::blocks::flags::FlagValue;
use crate::languages::terraform::typing::blocks::variables::read_constraint;
use crate::messages::exposed_value;
use crate::schema::insertion::{Position, insert_into};
use crate::semantic::types::{Certainty, Marks, Type};
use crate::syntax::document::Node;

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
        // The mark can come from a schema that does not match the provider version in use.
        let is_guess = marks.intersects(Marks::DEFERRED) && evaluator.values.has_guess.get();
        let edits = if is_guess { None } else { mark_as_sensitive(evaluator, output, attribute) };
        let diagnostic =
            exposed_value::sensitive_output(span, output.symbol.name(), sensitive_attribute(value))
                .fix_from_help(edits);
        let severity = Severity::warning_if(is_guess);
        evaluator.report_in_root(attribute.file, diagnostic.at_most(severity));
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
    insert_into(sources.nodes(output).find(has_value)?, "sensitive = true", Position::Last).ok()
}
