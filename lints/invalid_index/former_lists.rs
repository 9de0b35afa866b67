//! Uses of an attribute that an upgrade turns from a list into an object, and `lookup` of an attribute that an
//! upgrade removes.
//!
//! ```hcl
//! a = helm_release.web.metadata[0].name
//! b = one(helm_release.web.metadata)
//! c = [for entry in helm_release.web.metadata : entry.name]
//! d = lookup(aws_batch_compute_environment.main, "compute_environment_name", "")
//! ```
//!
//! Inference finds some of these mistakes too, but not inside `try`, whose fallback would silently take over.
//!
//! The *origins* of a value are the places that it can come from. With `info = helm_release.web.metadata` in `locals`,
//! that attribute is the origin of `local.info`, so `local.info[0]` is reported too.

use super::messages::{index_on_former_list, lookup_of_removed};
use crate::db::Files;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::origins::{ValueOrigin, origins_of_part};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::SchemaFit;
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::upgrade::upgrades;
use crate::providers::SchemaMember;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{builtin_name, step_name};
use crate::syntax::reach::visit_parts;
use crate::version::Version;
use hcl_edit::expr::{Expression, FuncCall, Traversal, TraversalOperator};
use hcl_edit::{Decorated, Ident};
use std::sync::Arc;

pub(super) fn check(context: &ModuleContext<'_>) {
    if upgrades(context.files()).is_empty() {
        return;
    }

    let items = context.module.file_ids().flat_map(|file| context.sources().top_level(file));
    for attribute in attributes_in(items) {
        if attribute.is_json() {
            continue;
        }
        let Some(tree) = attribute.tree() else { continue };

        let checker = FormerListChecker { context, attribute, tree: &tree };
        visit_parts(tree.expression(), &mut |part, _| checker.visit(part));
    }
}

/// An expression with some steps after it, such as the part of `helm_release.web.metadata[0]` before the index.
#[derive(Clone, Copy)]
struct AccessPath<'e> {
    start: &'e Expression,
    steps: &'e [Decorated<TraversalOperator>],
}

impl<'e> AccessPath<'e> {
    fn of(traversal: &'e Traversal) -> Self {
        Self { start: &traversal.expr, steps: &traversal.operators }
    }
}

/// The way in which code treats a value as a list.
#[derive(Clone, Copy)]
enum ListUse {
    /// `list[0]` or `list.0`
    FirstElement,
    /// `one(list)`, with the span of the call.
    One { call: Span },
    /// `[for element in list : …]`
    Loop,
}

/// A checker for the value of one attribute.
struct FormerListChecker<'a> {
    context: &'a ModuleContext<'a>,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
}

impl FormerListChecker<'_> {
    fn visit(&self, part: &Expression) {
        match part {
            Expression::Traversal(traversal) => self.check_indexes(traversal),
            Expression::FuncCall(call) => self.check_call(call, self.tree.span_of(part)),
            Expression::ForExpr(for_expr) => self.check_loop(&for_expr.intro.collection_expr),
            _ => {}
        }
    }

    /// Checks each `[0]` and `.0` in a traversal.
    fn check_indexes(&self, traversal: &Traversal) {
        for (position, step) in traversal.operators.iter().enumerate() {
            if selects_first_element(step) {
                let list =
                    AccessPath { start: &traversal.expr, steps: &traversal.operators[..position] };
                self.check_list_use(list, ListUse::FirstElement, self.tree.span_of(step));
            }
        }
    }

    /// Checks `one(list)` and `lookup(resource, "name", …)`.
    fn check_call(&self, call: &FuncCall, call_span: Span) {
        let Some(function) = builtin_name(call) else { return };
        match (function, call.args.get(0), call.args.get(1)) {
            ("one", Some(argument @ Expression::Traversal(list)), None) => {
                let list_use = ListUse::One { call: call_span };
                self.check_list_use(AccessPath::of(list), list_use, self.tree.span_of(argument));
            }
            ("lookup", Some(resource), Some(key)) => self.check_lookup(resource, key),
            _ => {}
        }
    }

    /// Checks the collection in `[for element in collection : …]`.
    fn check_loop(&self, collection: &Expression) {
        if let Expression::Traversal(list) = collection {
            self.check_list_use(AccessPath::of(list), ListUse::Loop, self.tree.span_of(collection));
        }
    }

    /// Reports a use of `list` if it is an object in the new version. `span` is the index, or else the list itself.
    fn check_list_use(&self, list: AccessPath<'_>, list_use: ListUse, span: Span) {
        let Some(former_list) = self.former_list(list) else { return };
        let schema_fit = &former_list.schema_fit;
        let Some(new_version) = &schema_fit.upgrade else { return };

        let mut diagnostic = index_on_former_list(span, &former_list.name);
        diagnostic.set_migration(self.fix_for(list_use, span), Vec::new());
        diagnostic
            .set_fix_needs(schema_fit.provider.address(), &Version::start_of(new_version.major));
        if let Some(refusal) = self.context.why_not_rewritable(self.attribute.file) {
            diagnostic.withhold_fix(refusal);
        }
        self.context.report(self.attribute.file, schema_fit.adjust_error(diagnostic));
    }

    /// Returns the fix that makes a use work with an object. `span` is the span of the diagnostic.
    fn fix_for(&self, list_use: ListUse, span: Span) -> Fix {
        let text = self.attribute.text(span);
        match list_use {
            ListUse::FirstElement => Fix::risky("remove the index", [Edit::delete(span)]),
            ListUse::One { call } => Fix::risky("remove `one`", [Edit::replace(call, text)]),
            ListUse::Loop => {
                Fix::risky("put it in a list", [Edit::replace(span, format!("[{text}]"))])
            }
        }
    }

    /// Returns the first origin of a value, if all its origins are lists that have become objects.
    fn former_list(&self, path: AccessPath<'_>) -> Option<UpgradedAttribute> {
        let AccessPath { start, steps } = path;

        // After a splat, the list contains the instances of the resource.
        if steps.iter().any(|step| is_splat(step)) {
            return None;
        }
        let last_step = steps.last()?;

        let span = self.tree.span_of(start).to(self.tree.span_of(last_step));
        let inferred = self.context.typing().types.get(self.attribute.file, span);
        let is_object = inferred.is_some_and(|value| value.fields().is_some());

        // Origins ignore indexes, so a local value may also be a list of such objects.
        let is_former_list = |origin: &UpgradedAttribute| {
            (is_object || step_name(last_step) == Some(&origin.name)) && origin.has_become_object()
        };
        let is_other = |origin: Option<&UpgradedAttribute>| !origin.is_some_and(is_former_list);

        let origins = self.origins_until(path, is_other);
        if is_other(origins.last()?.as_ref()) { None } else { origins.into_iter().next()? }
    }

    /// Reports the `key` in `lookup(resource, key, …)` if it names a removed attribute.
    fn check_lookup(&self, resource: &Expression, key: &Expression) {
        // `lookup(resource, "name", …)` has the same origins as `resource.name`.
        let Some(name) = key.as_str().and_then(|name| Ident::try_new(name).ok()) else { return };
        let step = Decorated::new(TraversalOperator::GetAttr(name.into()));

        let is_removed =
            |origin: Option<&UpgradedAttribute>| origin.is_some_and(UpgradedAttribute::is_removed);
        let origins =
            self.origins_until(AccessPath { start: resource, steps: &[step] }, is_removed);
        if let Some(Some(removed_attribute)) = origins.last()
            && removed_attribute.is_removed()
        {
            let diagnostic = lookup_of_removed(self.tree.span_of(key), &removed_attribute.name);
            self.context
                .report(self.attribute.file, removed_attribute.schema_fit.adjust_error(diagnostic));
        }
    }

    /// Returns the origins of a value, up to the first that `is_answer` accepts. An origin is `None` if it's not the
    /// attribute of a resource with a known schema.
    fn origins_until(
        &self,
        AccessPath { start, steps }: AccessPath<'_>,
        is_answer: impl Fn(Option<&UpgradedAttribute>) -> bool,
    ) -> Vec<Option<UpgradedAttribute>> {
        let (sources, files) = (self.context.sources(), self.context.files());
        let is_answer =
            |origin: &ValueOrigin| is_answer(UpgradedAttribute::of(origin, files).as_ref());

        let origins = origins_of_part(
            (self.attribute, self.tree),
            (start, steps),
            &is_answer,
            sources,
            files,
        );
        origins.iter().map(|origin| UpgradedAttribute::of(origin, files)).collect()
    }
}

/// An attribute of a resource, in the new version of its provider and in the previous major version.
struct UpgradedAttribute {
    name: String,
    /// The old definition, if it is known.
    old: Option<Arc<SchemaMember>>,
    /// The new definition, or `None` if the new version lacks the attribute.
    new: Option<Arc<SchemaMember>>,
    schema_fit: SchemaFit,
}

impl UpgradedAttribute {
    /// Returns `None` unless the origin is an attribute of a resource with a known schema.
    fn of(origin: &ValueOrigin, files: Files<'_>) -> Option<Self> {
        let ValueOrigin::Attribute(attribute) = origin else { return None };
        let typing = files.get::<Typing>(&attribute.directory);
        let resource = typing.interface.module.symbol(&attribute.address)?;
        let schema_fit = typing.schema_fit(resource)?.clone();

        let (outermost, nested) = attribute.path.split_first()?;
        let mut new = typing.resource_schema(resource)?.get(&outermost.name);
        for step in nested {
            new = new.and_then(|parent| parent.get(&step.name));
        }

        let mut path = Vec::from_iter(resource.symbol.type_name());
        path.extend(attribute.path.iter().map(|step| step.name.as_str()));
        let old = schema_fit.former_member(&path);

        Some(Self {
            name: attribute.path.last()?.name.to_string(),
            old,
            new: new.cloned(),
            schema_fit,
        })
    }

    fn has_become_object(&self) -> bool {
        // A member without layers is not wrapped in a list, a set or a map.
        let is_object = |member: &SchemaMember| member.layers.is_empty() && member.body().is_some();
        self.new.as_deref().is_some_and(is_object) && !self.old.as_deref().is_some_and(is_object)
    }

    fn is_removed(&self) -> bool {
        self.new.is_none() && self.old.is_some() && self.schema_fit.upgrade.is_some()
    }
}

fn selects_first_element(step: &TraversalOperator) -> bool {
    match step {
        TraversalOperator::Index(Expression::Number(index)) => index.as_u64() == Some(0),
        TraversalOperator::LegacyIndex(index) => *index.value() == 0,
        _ => false,
    }
}

fn is_splat(step: &TraversalOperator) -> bool {
    matches!(step, TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_))
}
