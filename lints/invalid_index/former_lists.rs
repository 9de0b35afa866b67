//! `[0]`, `one(…)` and loops for an attribute that an upgrade turns from a list into an object, and `lookup` for one
//! that it removes.
//!
//! Inference finds some of these too, but not those in `try`, whose fallback would silently take over.

use super::messages::{of_former_attribute, of_former_list};
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::FullDiagnostic;
use crate::providers::Member;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::step_name;
use crate::syntax::reach::visit_parts;
use crate::terraform::nested_blocks::attributes_in;
use crate::terraform::origins::{Origin, origins_of_part};
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::SchemaFit;
use crate::terraform::typing::Typing;
use crate::terraform::upgrade::upgrades;
use crate::version::Version;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator};
use hcl_edit::{Decorated, Ident};
use std::sync::Arc;

pub(super) fn check(context: &ModuleContext<'_>) {
    if upgrades(context.files()).is_empty() {
        return;
    }

    let items = context.module.file_ids().flat_map(|file| context.sources().top_level(file));
    for item in attributes_in(items) {
        if let Some(tree) = item.tree().filter(|_| !item.is_json()) {
            let search = Search { context, attribute: item, tree: &tree };
            visit_parts(tree.expression(), &mut |part, _| search.visit(part));
        }
    }
}

struct Search<'a> {
    context: &'a ModuleContext<'a>,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
}

impl Search<'_> {
    fn visit(&self, part: &Expression) {
        match part {
            Expression::Traversal(traversal) => self.check_indexes(traversal),
            Expression::FuncCall(call) => {
                match (call.name.name.as_str(), call.args.get(0), call.args.get(1)) {
                    ("one", Some(argument @ Expression::Traversal(list)), None) => {
                        let span = self.tree.span_of(argument);
                        let edit =
                            Edit::replace(self.tree.span_of(part), self.attribute.text(span));
                        let fix = Fix::risky("remove `one`", [edit]);
                        self.check(&list.expr, &list.operators, span, fix);
                    }
                    ("lookup", Some(resource), Some(key)) => self.check_lookup(resource, key),
                    _ => {}
                }
            }
            Expression::ForExpr(each) => {
                if let collection @ Expression::Traversal(list) = &each.intro.collection_expr {
                    let span = self.tree.span_of(collection);
                    let edit = Edit::replace(span, format!("[{}]", self.attribute.text(span)));
                    let fix = Fix::risky("put it in a list", [edit]);
                    self.check(&list.expr, &list.operators, span, fix);
                }
            }
            _ => {}
        }
    }

    /// Checks each `[0]` and `.0` in a traversal.
    fn check_indexes(&self, traversal: &Traversal) {
        for (at, step) in traversal.operators.iter().enumerate() {
            let is_first = match step.value() {
                TraversalOperator::Index(Expression::Number(index)) => index.as_u64() == Some(0),
                TraversalOperator::LegacyIndex(index) => *index.value() == 0,
                _ => false,
            };
            if is_first {
                let span = self.tree.span_of(step);
                let fix = Fix::risky("remove the index", [Edit::delete(span)]);
                self.check(&traversal.expr, &traversal.operators[..at], span, fix);
            }
        }
    }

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
        let Some(last) = steps.last().filter(|_| !steps.iter().any(is_splat)) else { return };

        // The search ignores indexes, so a local value may also be a list of such objects.
        let (context, file) = (self.context, self.attribute.file);
        let inferred =
            context.typing().types.get(file, self.tree.span_of(start).to(self.tree.span_of(last)));
        let is_object = inferred.is_some_and(|value| value.fields().is_some());
        let is_whole = |name: &str| is_object || step_name(last) == Some(name);

        let all: Option<Vec<_>> = self
            .attributes(start, steps)
            .into_iter()
            .map(|found| {
                let found = found?;
                let is_single_object =
                    |member: &Member| member.layers.is_empty() && member.body().is_some();
                let has_changed = is_single_object(found.new.as_deref()?)
                    && !found.old.as_deref().is_some_and(is_single_object);
                (has_changed && is_whole(&found.name)).then_some(found)
            })
            .collect();
        let Some(Attribute { name, schema_fit, .. }) = all.and_then(|all| all.into_iter().next())
        else {
            return;
        };
        let Some(new) = &schema_fit.upgrade else { return };

        let mut diagnostic = FullDiagnostic::from(of_former_list(span, &name));
        diagnostic.set_migration(fix, Vec::new());
        diagnostic.set_fix_needs(schema_fit.provider.address(), &Version::start_of(new.major));
        if let Some(reason) = context.why_not_rewritable(file) {
            diagnostic.withhold_fix(reason);
        }
        context.report(file, schema_fit.adjust_error(diagnostic));
    }

    fn check_lookup(&self, resource: &Expression, key: &Expression) {
        let Some(name) = key.as_str().and_then(|name| Ident::try_new(name).ok()) else { return };
        let step = Decorated::new(TraversalOperator::GetAttr(name.into()));

        let is_removed = |found: &Attribute| {
            found.new.is_none() && found.old.is_some() && found.schema_fit.upgrade.is_some()
        };
        if let Some(found) =
            self.attributes(resource, &[step]).into_iter().flatten().find(is_removed)
        {
            let diagnostic = of_former_attribute(self.tree.span_of(key), &found.name);
            self.context.report(self.attribute.file, found.schema_fit.adjust_error(diagnostic));
        }
    }

    /// Returns the attribute of a resource for each origin of `start` with its `steps`, if it is one.
    fn attributes(
        &self,
        start: &Expression,
        steps: &[Decorated<TraversalOperator>],
    ) -> Vec<Option<Attribute>> {
        let files = self.context.files();
        let attribute = |origin: Origin| {
            let Origin::Attribute(found) = origin else { return None };
            let typing = files.get::<Typing>(&found.directory);
            let resource = typing.interface.module.symbol(&found.address)?;
            let schema_fit = typing.schema_fit(resource)?.clone();

            let names = found.path.iter().map(|step| step.name.as_str());
            let path: Vec<_> =
                resource.symbol.type_name().into_iter().chain(names.clone()).collect();
            let mut rest = names;
            let first = typing.schema(resource)?.get(rest.next()?).cloned();
            let new = rest.fold(first, |member, name| member?.get(name).cloned());
            Some(Attribute {
                name: (*path.last()?).to_owned(),
                old: schema_fit.former(&path),
                new,
                schema_fit,
            })
        };
        origins_of_part((self.attribute, self.tree), (start, steps), self.context.sources(), files)
            .into_iter()
            .map(attribute)
            .collect()
    }
}

/// An attribute of a resource, in the new version of its provider and in the one before.
struct Attribute {
    name: String,
    old: Option<Arc<Member>>,
    new: Option<Arc<Member>>,
    schema_fit: SchemaFit,
}
