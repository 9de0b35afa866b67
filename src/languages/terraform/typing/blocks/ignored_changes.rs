//! Checks that the paths in `ignore_changes` exist in the schema of their resource.
//!
//! ```hcl
//! lifecycle {
//!   ignore_changes = [tags["owner"], "ami"]
//! }
//! ```

use crate::diagnostic::Severity;
use crate::diagnostic::omission::OmissionKind;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::providers::{BoundMember, PathOutcome, PathStart};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::messages::invalid_address;
use crate::semantic::types::{
    InferenceScope, ResolvedSymbol, StepAccess, TraversalStep, Type, TypeProblem, ValueReference,
    infer_tree,
};
use crate::syntax::document::Node;

/// Checks the paths in `ignore_changes`. Each path can be in quotes.
pub(super) fn check_ignored_changes(evaluator: &mut BlockEvaluator<'_>, list: Node<'_>) {
    evaluator.enter_file(list.file);
    let paths = list.elements().unwrap_or_default();
    let resource = evaluator.owner.and_then(|owner| evaluator.facts.schemas.resource_member(owner));
    let unquoted = |span| list.text(span).trim_matches('"');

    // The keyword `all` cannot be in a list, but a few resources have an attribute with this name.
    let lists_all = paths.iter().any(|path| unquoted(path.span()) == "all");
    if lists_all && resource.is_none_or(|resource| resource.member.get("all").is_none()) {
        // Without a schema, this resource may have such an attribute.
        let severity = Severity::error_if(resource.is_some());
        let keyword = if list.is_json() { "\"all\"" } else { "all" };
        let diagnostic = invalid_address::all_in_list(list.value_span(), keyword);
        evaluator.report_mistake(diagnostic.at_most(severity));
        return;
    }

    let Some(declaration) = evaluator.owner else { return };
    let Some(resource) = resource else { return };

    let mut scope = ResourceScope { declaration, resource, outcomes: Vec::new() };
    for path in paths {
        // A plain attribute name is valid, and needs no parsing.
        if resource.member.get(unquoted(path.span())).is_some() {
            continue;
        }

        let Some(tree) = list.document().unquoted_tree(path) else { continue };
        if tree.expression().is_variable() || tree.expression().is_traversal() {
            // The type does not matter. Resolving the path collects its outcome in the scope.
            infer_tree(&mut scope, &tree);
        }
    }

    for mut outcome in scope.outcomes {
        for (path, reason) in outcome.unchecked.drain(..) {
            evaluator.omissions().add(OmissionKind::Arguments, reason, [path]);
        }
        if let Some(diagnostic) = outcome.into_mistake() {
            evaluator.report_mistake(diagnostic);
        }
    }
}

/// A scope in which the names are the attributes of a resource.
struct ResourceScope<'a> {
    declaration: &'a Declaration,
    resource: BoundMember<'a>,
    outcomes: Vec<PathOutcome>,
}

impl InferenceScope for ResourceScope<'_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        // The root of the reference is the first attribute of the resource.
        let first_step =
            TraversalStep { access: StepAccess::Attribute(reference.root), span: reference.span };
        let steps = [&[first_step], reference.steps].concat();

        let BoundMember { schema_fit, member } = self.resource;
        let start = PathStart::default();
        self.outcomes.push(schema_fit.follow_path(self.declaration, member, None, start, &steps));
        ResolvedSymbol::new(Type::UNKNOWN, reference.steps.len())
    }
}
