//! `[0]` and `one(…)` for an attribute that an upgrade turns from a list into an object.
//!
//! Inference finds some of these too, but not those in `try`, whose fallback would silently take over.

use super::messages::of_former_list;
use crate::edit::{Edit, Fix};
use crate::full_diagnostic::FullDiagnostic;
use crate::providers::Member;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::terraform::model::Declaration;
use crate::terraform::origins::{Origin, origins_of_part};
use crate::terraform::pass::ModuleContext;
use crate::terraform::upgrade::upgrades;
use crate::version::Version;
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator};
use hcl_edit::visit::{Visit, visit_expr, visit_traversal};

pub(super) fn check(context: &ModuleContext<'_>) {
    if upgrades(context.files()).is_empty() {
        return;
    }

    let mut pending: Vec<_> =
        context.module.file_ids().flat_map(|file| context.sources().top_level(file)).collect();
    while let Some(item) = pending.pop() {
        if item.is_block() {
            pending.extend(item.items().iter());
        } else if let Some(tree) = item.tree().filter(|_| !item.is_json()) {
            Search { context, attribute: item, tree: &tree }.visit_expr(tree.expression());
        }
    }
}

struct Search<'a> {
    context: &'a ModuleContext<'a>,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
}

impl Visit for Search<'_> {
    fn visit_traversal(&mut self, node: &Traversal) {
        for (at, step) in node.operators.iter().enumerate() {
            let is_first = match step.value() {
                TraversalOperator::Index(Expression::Number(index)) => index.as_u64() == Some(0),
                TraversalOperator::LegacyIndex(index) => *index.value() == 0,
                _ => false,
            };
            if is_first {
                let span = self.tree.span_of(step);
                self.check(
                    &node.expr,
                    &node.operators[..at],
                    span,
                    Fix::risky("remove the index", [Edit::delete(span)]),
                );
            }
        }
        visit_traversal(self, node);
    }

    fn visit_expr(&mut self, node: &Expression) {
        if let Expression::FuncCall(call) = node
            && call.name.name.as_str() == "one"
            && let Some(argument @ Expression::Traversal(list)) = call.args.get(0)
        {
            let span = self.tree.span_of(argument);
            let edit = Edit::replace(self.tree.span_of(node), self.attribute.text(span));
            self.check(&list.expr, &list.operators, span, Fix::risky("remove `one`", [edit]));
        }
        visit_expr(self, node);
    }
}

impl Search<'_> {
    /// Reports the use of a list at `span`, if `start` with its `steps` is an object in the new version.
    fn check(
        &self,
        start: &Expression,
        steps: &[Decorated<TraversalOperator>],
        span: Span,
        fix: Fix,
    ) {
        // After a splat, the list is that of the instances.
        let is_splat = |step: &Decorated<TraversalOperator>| {
            matches!(
                step.value(),
                TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_)
            )
        };
        let Some(TraversalOperator::GetAttr(name)) = steps.last().map(Decorated::value) else {
            return;
        };
        if steps.iter().any(is_splat) {
            return;
        }

        let (context, file) = (self.context, self.attribute.file);
        let origins = origins_of_part(
            (self.attribute, self.tree),
            (start, steps),
            context.sources(),
            context.files(),
        );
        let resources: Option<Vec<_>> =
            origins.iter().map(|origin| self.resource_with_object(origin, name)).collect();
        let Some(&resource) = resources.as_ref().and_then(|all| all.first()) else { return };
        let Some((schema_fit, provider)) =
            context.typing().schema_fit(resource).zip(resource.provider_name())
        else {
            return;
        };
        let Some(new) = &schema_fit.upgrade else { return };

        let mut diagnostic = FullDiagnostic::from(of_former_list(span, name));
        diagnostic.set_migration(fix, Vec::new());
        diagnostic.set_fix_needs(
            &context.module.requirements.address(provider),
            &Version::start_of(new.major),
        );
        if let Some(reason) = context.why_not_rewritable(file) {
            diagnostic.withhold_fix(reason);
        }
        context.report(file, schema_fit.adjust_error(diagnostic));
    }

    /// Returns the resource of the module whose attribute `name` is an origin, if that is a single object.
    fn resource_with_object(&self, origin: &Origin, name: &str) -> Option<&Declaration> {
        let module = self.context.module;
        let Origin::Attribute(found) = origin else { return None };
        let resource =
            module.symbol(&found.address).filter(|_| found.directory == module.directory)?;

        let mut member: &Member = self.context.schema(resource)?;
        for step in &found.path {
            member = member.get(&step.name)?;
        }
        (*member.name == *name && member.layers.is_empty() && member.body().is_some())
            .then_some(resource)
    }
}
