//! Resolution of the names in expressions.

use super::{Checker, Item, Kind, Mention, last_part};
use crate::db::EntryKind;
use crate::diagnostic::Diagnostic;
use crate::messages::{non_constant_value, unknown_symbol};
use crate::span::Span;
use crate::types::{
    Access, Certainty, Field, File, FileRequest, Functions, Marks, Problem, Reference, Scope,
    StepBudget, Type,
};
use hcl_edit::expr::FuncCall;
use std::rc::Rc;

/// The scope of the value of an attribute.
pub(super) struct AttributeScope<'c, 'a> {
    pub(super) checker: &'c mut Checker<'a>,
    pub(super) attribute: Item<'a>,
}

/// A call of a function.
#[derive(Clone, Copy)]
pub(crate) struct Call<'e, 'a> {
    pub(crate) expression: &'e FuncCall,
    pub(crate) span: Span,
    /// The attribute whose value contains it.
    pub(crate) attribute: Item<'a>,
}

impl<'e> Call<'e, '_> {
    pub(crate) fn function(self) -> &'e str {
        self.expression.name.name.as_str()
    }
}

/// A step of a reference that selects something by its name.
#[derive(Clone, Copy)]
pub(crate) struct NamedStep<'r> {
    pub(crate) name: &'r str,
    pub(crate) span: Span,
}

/// Returns a step of a reference, if it is an attribute or a quoted index.
pub(crate) fn named_step<'r>(reference: &Reference<'r>, index: usize) -> Option<NamedStep<'r>> {
    let step = reference.steps.get(index)?;
    let name = match step.access {
        Access::Attribute(name) => name,
        Access::Index(key) => key.as_str()?,
        _ => return None,
    };
    Some(NamedStep { name, span: step.span })
}

/// Checks whether a value of the type `of` can take the step of a reference with this index, if there is one.
pub(crate) fn fits_step(of: &Type, reference: &Reference<'_>, index: usize) -> bool {
    match reference.steps.get(index).map(|step| step.access) {
        Some(Access::Attribute(_)) => !of.is_primitive() && !of.is_sequence(),
        Some(Access::Index(_) | Access::LegacyIndex(_)) => !of.is_primitive(),
        Some(Access::Splat | Access::LegacySplat) | None => true,
    }
}

/// Returns a problem that `try` catches.
pub(crate) fn failure(diagnostic: Diagnostic) -> Problem {
    Problem::failure(Certainty::Always, diagnostic)
}

/// Returns the type of an object whose attributes all have the type `of`.
pub(crate) fn object(names: &[&str], of: &Type) -> Type {
    Type::object(names.iter().map(|name| Field::new(*name, of.clone())))
}

impl AttributeScope<'_, '_> {
    /// Checks whether `name` is the element of a `dynamic` block around the attribute.
    fn is_iterator(&self, name: &str) -> bool {
        // The collection of a `dynamic` block cannot use its own elements.
        let is_collection = self.attribute.name() == "for_each" && self.attribute.is_in("dynamic");
        let mut blocks = self.attribute.ancestors().skip(1 + usize::from(is_collection));
        blocks.any(|block| block.iterator.as_deref() == Some(name))
    }

    fn unknown_root(&mut self, reference: &Reference<'_>) -> Diagnostic {
        let kinds = self.checker.tool.kinds;
        let name = reference.name(0).unwrap_or(reference.root);
        let intended =
            kinds.iter().map(|kind| Mention::new(kind, name, self.attribute, reference.span));
        self.checker.intended.extend(intended);

        let roots = kinds.iter().filter_map(|kind| kind.root);
        let suggestion = self.checker.searches.similar_name(reference.root, roots);
        unknown_symbol::unknown(reference.span, "name", reference.root, suggestion, true)
    }
}

impl Scope for AttributeScope<'_, '_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        if self.is_iterator(reference.root) {
            return (object(&["key", "value"], &Type::UNKNOWN), 0);
        }

        let tool = self.checker.tool;
        if let Some(found) = tool.rules.resolve(self.checker, self.attribute, reference, problems) {
            return found;
        }
        if let Some(kind) = tool.kind_with_root(reference.root).or_else(|| tool.kind_with_root(""))
        {
            return self.checker.resolve(kind, self.attribute, reference, problems);
        }

        // In JSON, a `dynamic` block in the body of a plugin looks like a value.
        if !self.attribute.node.is_json() {
            problems.push(failure(self.unknown_root(reference)));
        }
        (Type::UNKNOWN, 0)
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.checker.steps))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(&self.checker.tool.functions)
    }

    fn intercept_call(
        &mut self,
        expression: &FuncCall,
        span: Span,
        problems: &mut Vec<Problem>,
    ) -> bool {
        let call = Call { expression, span, attribute: self.attribute };
        self.checker.tool.rules.call(self.checker, call, problems)
    }

    fn file(&mut self, path: &Type, request: FileRequest) -> File {
        let files = self.checker.files;
        let path = path.as_str().filter(|path| !path.starts_with('~'));
        let Some((path, base)) = path.zip(self.checker.tool.rules.base(self.attribute)) else {
            return File::Unknown;
        };

        match files.locate(base, path.as_ref()) {
            None if files.is_build_product(base, path.as_ref()) => File::Unknown,
            None if files.is_in_missing_submodule(base, path.as_ref()) => File::Unknown,
            None => File::Missing,
            Some((path, EntryKind::File)) if request == FileRequest::Template => {
                File::Template(files.get(&path), Marks::OF_FILE)
            }
            Some(_) => File::Unknown,
        }
    }

    fn observe(&mut self, span: Span, of: &Type) {
        self.checker.expression_types.record(self.attribute.file, span, of);
    }
}

impl<'a> Checker<'a> {
    /// Resolves a reference to a name of this kind, like [`Scope::resolve`].
    pub(crate) fn resolve(
        &mut self,
        kind: &'static Kind,
        attribute: Item<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> (Type, usize) {
        let steps = if kind.root == Some("") { 0 } else { kind.parts() };
        let parts: Option<Vec<_>> =
            (0..steps).map(|index| Some(named_step(reference, index)?.name)).collect();
        let (name, span) = match parts {
            Some(_) if steps == 0 => (reference.root.to_owned(), reference.span),
            Some(parts) => (parts.join("."), reference.steps[steps - 1].span),
            None => {
                self.names.add_computed(kind, attribute.file, reference.span);
                return (Type::UNKNOWN, 0);
            }
        };

        problems.extend(self.add_use(kind, &name, attribute, span).map(failure));
        let Some(id) = self.definition(kind, &name, attribute.file) else {
            return (Type::UNKNOWN, steps);
        };
        if kind.is_value && !attribute.is_in("validation") {
            self.add_dependency(attribute, id, reference.span_to(steps));
        }
        (self.type_of_definition(id), steps)
    }

    /// Reports a reference in a default that has to be constant.
    pub(crate) fn resolve_in_default(
        &mut self,
        default: Item<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> (Type, usize) {
        let diagnostic =
            non_constant_value::not_constant(reference.span_to(1), default.name(), false);
        problems.push(failure(diagnostic));
        if let Some(kind) = self.tool.kind_with_root(reference.root)
            && let Some(step) = named_step(reference, 0)
        {
            self.names.uses.push(Mention::new(kind, step.name, default, step.span));
        }
        (Type::UNKNOWN, 0)
    }

    /// Records that the definition around `item` needs the definition `id`.
    pub(crate) fn add_dependency(&mut self, item: Item<'_>, id: usize, span: Span) {
        if let Some(owner) =
            item.ancestors().find_map(|outer| self.definition_of_item.get(&outer.id))
        {
            self.dependencies[*owner].push((id, span));
        }
    }

    /// Records a use of a name. Returns a diagnostic if nothing defines it.
    pub(crate) fn add_use(
        &mut self,
        kind: &'static Kind,
        name: &str,
        item: Item<'a>,
        span: Span,
    ) -> Option<Diagnostic> {
        self.names.uses.push(Mention::new(kind, name, item, span));
        if !self.names.find(kind, name).is_empty()
            || !self.unit.is_complete
            || self.tool.rules.is_defined_elsewhere(item, kind, name, self.files)
        {
            return None;
        }

        let suggestion = self.searches.similar_name(name, self.names.defined(kind));
        self.intended
            .extend(suggestion.map(|suggestion| Mention::new(kind, suggestion, item, span)));
        Some(unknown_name(item, span, kind.noun, name, suggestion))
    }
}

/// Reports a name in `item` that is not defined, with a fix if it is written out.
pub(crate) fn unknown_name(
    item: Item<'_>,
    span: Span,
    noun: &str,
    name: &str,
    suggestion: Option<&str>,
) -> Diagnostic {
    let written = last_part(item.node.text(span), span, name).filter(|_| !name.contains('.'));
    let is_identifier = |name| hcl_edit::Ident::try_new(name).is_ok();
    let can_fix = written.is_some() && suggestion.is_some_and(is_identifier);
    unknown_symbol::unknown(written.unwrap_or(span), noun, name, suggestion, can_fix)
}
