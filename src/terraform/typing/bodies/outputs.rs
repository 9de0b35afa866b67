//! Checks `output` blocks, and computes the values that callers see.

use super::{add_dependencies, check_conditions};
use crate::diagnostic::Severity;
use crate::messages::exposed_value;
use crate::syntax::document::Node;
use crate::terraform::model::Declaration;
use crate::terraform::typing::context::Section;
use crate::terraform::typing::evaluator::{Evaluator, find, flag};
use crate::terraform::typing::variables::constraint;
use crate::types::{Certainty, Marks, Type};

/// The value of an output.
pub(crate) struct OutputValue {
    /// The value as callers see it before a plan: only with the marks that the output declares.
    pub(crate) value: Type,
    /// Whether it is sensitive although the output has no `sensitive = true`.
    pub(crate) is_unmarked: bool,
}

/// The `sensitive` and `ephemeral` arguments of an output. Each is `None` if it is not a literal, and nothing
/// is reported about it then.
#[derive(Clone, Copy)]
struct OutputFlags {
    is_sensitive: Option<bool>,
    is_ephemeral: Option<bool>,
}

/// Checks an `output` block, and returns its value.
pub(crate) fn check_output(
    evaluator: &mut Evaluator<'_>,
    output: &Declaration,
) -> Option<OutputValue> {
    let items = &evaluator.facts.sources.items(output);
    for &item in items {
        match &*item.name() {
            "depends_on" => add_dependencies(evaluator, item),
            "precondition" => check_conditions(evaluator, item, Section::Condition),
            _ => {}
        }
    }

    output_value(evaluator, output, items)
}

/// Checks the `value` among the items of an output, and returns it.
pub(crate) fn output_value(
    evaluator: &mut Evaluator<'_>,
    output: &Declaration,
    items: &[Node<'_>],
) -> Option<OutputValue> {
    let attribute = find(items, "value")?;
    let target = find(items, "type").map(|declared| constraint(evaluator, declared));
    evaluator.context.output_value = Some(attribute.value_span());
    let value = evaluator.infer(attribute);

    let flags = OutputFlags {
        is_sensitive: flag(items, "sensitive", false),
        is_ephemeral: flag(items, "ephemeral", false),
    };
    report_exposed_output(evaluator, output, attribute, &value, flags);

    let marks = value.all_marks();
    let converted = match target {
        Some(target) => {
            evaluator.convert_or_report(attribute, &value, &target).unwrap_or(Type::UNKNOWN)
        }
        None => value,
    };

    // Marks on parts do not count here, since the plans of callers mark such an output as a whole.
    let is_unmarked = converted.marks().has(Marks::SENSITIVE) && flags.is_sensitive == Some(false);
    let kept = Marks::SENSITIVE.when(flags.is_sensitive == Some(true))
        | (marks & Marks::EPHEMERAL.when(flags.is_ephemeral == Some(true)));
    let value = converted.unmarked(Marks::SENSITIVE | Marks::EPHEMERAL).marked(kept);
    Some(OutputValue { value, is_unmarked })
}

/// Reports an output that exposes an ephemeral or sensitive value, or is ephemeral in a root module.
fn report_exposed_output(
    evaluator: &mut Evaluator<'_>,
    output: &Declaration,
    attribute: Node<'_>,
    value: &Type,
    flags: OutputFlags,
) {
    let OutputFlags { is_sensitive, is_ephemeral } = flags;
    let span = attribute.value_span();
    let marks = value.all_marks();

    // The ephemeral value comes first, since it is a mistake in any module, not only in a root module.
    if marks.has(Marks::EPHEMERAL) && is_ephemeral == Some(false) {
        let place = "an output without `ephemeral = true`";
        evaluator.fail(Certainty::of(value), exposed_value::ephemeral(span, place));
    } else if is_ephemeral == Some(true) {
        evaluator.report_in_root(output.file, exposed_value::ephemeral_output(output.name));
    } else if marks.has(Marks::SENSITIVE) && is_sensitive == Some(false) {
        // The mark can come from a schema that is not that of the provider version in use.
        let is_guess = marks.has(Marks::DEFERRED) && evaluator.values.has_guess.get();
        let diagnostic = exposed_value::sensitive_output(span, output.symbol.name());
        evaluator
            .report_in_root(attribute.file, diagnostic.at_most(Severity::warning_if(is_guess)));
    }
}
