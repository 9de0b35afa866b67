//! Checks the values in `import` blocks: the `id`, the `identity`, and the key of the target.
//!
//! ```hcl
//! import {
//!   to = aws_instance.web["a"]
//!   id = "i-0123"
//! }
//! ```

use super::check_items_except;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::constructs::address::{AddressStep, ObjectAddress, lacks_key};
use crate::languages::terraform::model::Module;
use crate::languages::terraform::providers::BoundMember;
use crate::languages::terraform::purpose::has_state;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::blocks::repetition::check_iteration;
use crate::languages::terraform::typing::inputs::ValueSite;
use crate::messages::{invalid_address, invalid_value, late_repetition};
use crate::semantic::types::{Certainty, Marks, Type, TypeProblem};
use crate::span::Span;
use crate::syntax::document::Node;

/// Checks one `import` block.
pub(super) fn check_import(evaluator: &mut BlockEvaluator<'_>, block: Node<'_>) {
    let module = evaluator.facts.module;
    if let Some(for_each) = block.attribute("for_each") {
        evaluator.context.each = Some(check_iteration(evaluator, for_each));
    } else if let Some(instance) = ImportedInstance::of(block, module)
        && let Some(repetition) = instance.repetition(evaluator.facts)
        && let Some(diagnostic) =
            instance.check(&evaluator.infer_without_reporting(repetition), module)
    {
        evaluator.enter_file(block.file);
        evaluator.report_failure(Certainty::Possible, diagnostic);
    }

    if let Some(id) = block.attribute("id") {
        check_import_id(evaluator, id);
    }

    let meta_arguments = ["for_each", "to", "provider", "id", "identity"];
    check_items_except(evaluator, block.items().iter(), &meta_arguments);
    check_identity(evaluator, block);
}

/// Checks that the `id` of an import is a string that is not empty, and is known in the plan.
fn check_import_id(evaluator: &mut BlockEvaluator<'_>, id: Node<'_>) {
    let value = evaluator.infer(id);
    evaluator.expect_type(id, &value, &Type::STRING);

    let span = id.value_span();
    if value.as_str() == Some("") {
        let diagnostic = invalid_value::expected(span, "id", "a string that is not empty")
            .given(Assumptions::TERRAFORM_1_7);
        evaluator.report_failure(Certainty::of(&value).min(Certainty::Evaluated), diagnostic);
    } else if value.marks().intersects(Marks::LATE)
        && !has_state(evaluator.facts.module, evaluator.facts.files)
    {
        // With a state, an `id` such as `aws_vpc.main.id` is probably known in the plan.
        evaluator.report_failure(Certainty::Possible, late_repetition::import_id(span));
    }
}

/// The instance with a literal key at which the target of an `import` starts, such as `aws_instance.web[2]`.
pub(crate) struct ImportedInstance {
    pub(crate) file: FileId,
    span: Span,
    pub(crate) target: DeclarationId,
    key: String,
}

impl ImportedInstance {
    /// Returns the instance that an `import` block needs in every plan.
    pub(crate) fn of(import: Node<'_>, module: &Module) -> Option<Self> {
        // With `for_each`, the import can be turned off where its target does not exist.
        let to = import.attribute("to").filter(|_| import.attribute("for_each").is_none())?;
        let address = ObjectAddress::of(to.document().text(), to.value()?)?;
        let object = address.first_object()?;
        let AddressStep::Key(key) = address.instance_key_of(object)? else { return None };

        // An override, or another declaration with this address, may have the key.
        let target = module.symbol(&address.object_symbol(object))?;
        if module.may_be_overridden() || !target.alternatives.is_empty() {
            return None;
        }

        Some(Self { file: to.file, span: to.value_span(), target: target.id, key: key.clone() })
    }

    /// Returns the `count` or `for_each` of the target.
    pub(crate) fn repetition<'m>(&self, facts: &ModuleFacts<'m>) -> Option<Node<'m>> {
        let target = &facts.module.declarations[self.target];
        item_named(&facts.sources.items(target), target.repetition?.argument())
    }

    /// Returns the diagnostic if the value of `count` or `for_each` does not create the instance.
    pub(crate) fn check(&self, instances: &Type, module: &Module) -> Option<Diagnostic> {
        let target = &module.declarations[self.target];
        let repetition = target.repetition?;
        if !lacks_key(instances, repetition, &self.key)? {
            return None;
        }

        let reason = format!("its `{}` does not have this key", repetition.argument());
        Some(invalid_address::missing_import_instance(self.span, &target.symbol.address, &reason))
    }
}

/// Checks the `identity` of an `import` block against the schema of the resource that `to` names.
fn check_identity(evaluator: &mut BlockEvaluator<'_>, import: Node<'_>) {
    let Some(attribute) = import.attribute("identity") else { return };
    let Some(value) = evaluator.try_infer(attribute) else { return };
    let Some(resource) = imported_resource(import, evaluator.facts) else { return };
    let Some(identity) = resource.identity() else { return };

    let conversion = ValueSite::of(attribute).convert(&value, &identity.constraint());
    for problem in conversion.problems {
        let diagnostic = resource.schema_fit.adjust_error(problem.diagnostic);
        evaluator.report_problem(TypeProblem { diagnostic, ..problem });
    }
}

/// Returns the schema of the target of an `import` block, if the target is a resource of this module.
fn imported_resource<'m>(import: Node<'_>, facts: &ModuleFacts<'m>) -> Option<BoundMember<'m>> {
    let address = ObjectAddress::of(import.document().text(), import.attribute("to")?.value()?)?;
    let object = address.first_object()?;

    // The address goes on into a called module, as in `module.network.aws_vpc.main`.
    if object.end != address.steps.len() {
        return None;
    }

    let resource = facts.module.symbol(&address.object_symbol(object))?;
    facts.schemas.resource_member(resource)
}
