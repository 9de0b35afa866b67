//! Uses of an attribute that an upgrade turns from a list into an object.
//!
//! ```hcl
//! a = helm_release.web.metadata[0].name
//! b = one(helm_release.web.metadata)
//! c = [for entry in helm_release.web.metadata : entry.name]
//! ```
//!
//! Inference finds some of these mistakes too, but not inside `try`, whose fallback would silently take over.
//!
//! The *origins* of a value are the places that it can come from. With `info = helm_release.web.metadata` in `locals`,
//! that attribute is the origin of `local.info`, so `local.info[0]` is reported too.

use super::messages::index_on_former_list;
use super::upgraded_attribute::UpgradedAttribute;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::origins::{ValueOrigin, origins_of_part};
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::upgrade::upgrades;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{builtin_call, step_name};
use crate::syntax::reach::visit_parts;
use crate::version::Version;
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator};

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
            Expression::FuncCall(_) => self.check_call(part),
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

    /// Checks `one(list)`.
    fn check_call(&self, expression: &Expression) {
        if let Some(call) = builtin_call(expression, "one")
            && let (Some(argument @ Expression::Traversal(list)), None) =
                (call.args.get(0), call.args.get(1))
        {
            let list_use = ListUse::One { call: self.tree.span_of(expression) };
            self.check_list_use(AccessPath::of(list), list_use, self.tree.span_of(argument));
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

        let fix = self
            .fix_for(list_use, span)
            .migration_to(schema_fit.provider.address(), &Version::start_of(new_version.major));
        let mut diagnostic = index_on_former_list(span, &former_list.name).fix(fix);
        if let Some(refusal) = self.context.why_not_rewritable(self.attribute.file) {
            diagnostic.withhold_fix(refusal);
        }
        self.context.report(self.attribute.file, schema_fit.adjust_error(diagnostic));
    }

    /// Returns the fix that makes a use work with an object. `span` is the span of the diagnostic.
    fn fix_for(&self, list_use: ListUse, span: Span) -> Fix {
        let text = self.attribute.text(span);
        match list_use {
            ListUse::FirstElement => Fix::unsafe_edits("remove the index", [Edit::delete(span)]),
            ListUse::One { call } => Fix::unsafe_edits("remove `one`", [Edit::replace(call, text)]),
            ListUse::Loop => {
                Fix::unsafe_edits("put it in a list", [Edit::replace(span, format!("[{text}]"))])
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

        let (sources, files) = (self.context.sources(), self.context.files());

        // Origins ignore indexes, so a local value may also be a list of such objects.
        let as_former_list = |origin: &ValueOrigin| {
            let ValueOrigin::Attribute(attribute) = origin else { return None };
            UpgradedAttribute::of(attribute, files).filter(|origin| {
                (is_object || step_name(last_step) == Some(&origin.name))
                    && origin.has_become_object()
            })
        };

        let is_other = |origin: &ValueOrigin| as_former_list(origin).is_none();
        let origins =
            origins_of_part((self.attribute, self.tree), (start, steps), &is_other, sources, files);
        if is_other(origins.last()?) { None } else { as_former_list(origins.first()?) }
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
