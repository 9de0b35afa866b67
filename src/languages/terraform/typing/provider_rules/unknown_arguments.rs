//! Checks the arguments that no schema defines, such as the arguments of provisioners and of unknown providers.

use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::analysis::context::BlockSection;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::messages::exposed_value;
use crate::semantic::types::{Certainty, Marks};
use crate::syntax::document::Node;

/// Infers an argument that no schema defines, and reports an ephemeral value that Terraform would store.
pub(crate) fn check_unknown_argument(evaluator: &mut BlockEvaluator<'_>, argument: Node<'_>) {
    if !evaluator.walk.needs_value(argument) {
        return;
    }

    let Some(value) = evaluator.try_infer(argument) else { return };
    let Some(owner) = evaluator.owner.map(|owner| &owner.symbol) else { return };

    // Terraform does not store the arguments of provisioners, ephemeral resources and providers.
    let is_stored = evaluator.context.section == BlockSection::Arguments
        && !matches!(owner.kind, SymbolKind::Ephemeral | SymbolKind::Provider);
    if !is_stored {
        return;
    }
    if !value.all_marks().intersects(Marks::EPHEMERAL) {
        return;
    }

    // A write-only argument accepts ephemeral values, and only the provider knows which arguments are write-only.
    let is_nested = evaluator.context.depth > 0;
    let is_never_write_only = owner.kind == SymbolKind::Data
        || (owner.type_name() == Some("terraform_data") && !is_nested);

    let certainty = if is_never_write_only {
        Certainty::of(&value)
    } else if is_nested || has_write_only_name(argument) {
        return;
    } else {
        Certainty::Possible
    };

    let place = "an argument that is not write-only";
    evaluator.report_failure(certainty, exposed_value::ephemeral(argument.value_span(), place));
}

/// Checks whether the name of an argument has the word `wo`, as `password_wo` does. That is the convention for
/// write-only arguments.
fn has_write_only_name(argument: Node<'_>) -> bool {
    argument.name().split('_').any(|word| word == "wo")
}
