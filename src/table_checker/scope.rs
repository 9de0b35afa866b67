//! Resolution of the names in expressions.

use crate::db::EntryKind;
use crate::diagnostic::Diagnostic;
use crate::messages::{non_constant_value, unknown_symbol};
use crate::span::Span;
use crate::table_checker::names::last_part;
use crate::table_checker::{Checker, Kind, Mention, Node};
use crate::types::{
    Access, Certainty, Field, File, Functions, Problem, Reference, Scope, StepBudget, Type,
};
use hcl_edit::expr::FuncCall;
use std::rc::Rc;

/// The scope of the value of an attribute.
pub(crate) struct InAttribute<'c, 'a> {
    pub(crate) checker: &'c mut Checker<'a>,
    pub(crate) at: Node<'a>,
}

/// Returns a problem that `try` catches.
pub(crate) fn failure(diagnostic: Diagnostic) -> Problem {
    Problem { diagnostic, certainty: Certainty::Always, is_static: false }
}

/// Returns the name in a step of a reference, which can also be a quoted index.
pub(crate) fn step<'r>(reference: &Reference<'r>, at: usize) -> Option<(&'r str, Span)> {
    let step = reference.steps.get(at)?;
    match step.access {
        Access::Attribute(name) => Some((name, step.span)),
        Access::Index(key) => Some((key.as_str()?, step.span)),
        _ => None,
    }
}

/// Returns the type of an object whose attributes all have the type `of`.
pub(crate) fn object(names: &[&str], of: &Type) -> Type {
    Type::object(names.iter().map(|name| Field::new(*name, of.clone())))
}

impl Scope for InAttribute<'_, '_> {
    fn resolve(&mut self, reference: &Reference<'_>, problems: &mut Vec<Problem>) -> (Type, usize) {
        let (checker, at, root) = (&mut *self.checker, self.at, reference.root);
        let is_collection =
            at.name() == "for_each" && at.parent().is_some_and(|it| it.name() == "dynamic");
        if at
            .ancestors()
            .skip(1 + usize::from(is_collection))
            .any(|it| it.iterator.as_deref() == Some(root))
        {
            return (object(&["key", "value"], &Type::UNKNOWN), 0);
        }
        let tool = checker.tool;
        if let Some(found) = tool.rules.resolve(checker, at, reference, problems) {
            return found;
        }
        let with_root = |root| tool.kinds.iter().find(|kind| kind.root == Some(root));
        if let Some(kind) = with_root(root).or_else(|| with_root("")) {
            return checker.resolve(kind, at, reference, problems);
        }
        // In JSON, a `dynamic` block in the body of a plugin looks like a value.
        if !at.document.is_json() {
            let meant =
                checker.budget.similar_name(root, tool.kinds.iter().filter_map(|kind| kind.root));
            problems.push(failure(unknown_symbol::unknown(
                reference.span,
                "name",
                root,
                meant,
                true,
            )));
            for kind in tool.kinds {
                let name = reference.name(0).unwrap_or(root);
                checker.intended.push(Mention::new(kind, name, at, reference.span));
            }
        }
        (Type::UNKNOWN, 0)
    }

    fn budget(&self) -> Option<Rc<StepBudget>> {
        Some(Rc::clone(&self.checker.steps))
    }

    fn functions(&self) -> Option<&'static Functions> {
        Some(&self.checker.tool.functions)
    }

    fn takes_call(&mut self, call: &FuncCall, span: Span, problems: &mut Vec<Problem>) -> bool {
        self.checker.tool.rules.call(self.checker, self.at, (call, span), problems)
    }

    fn file(&mut self, path: &Type, read: bool) -> File {
        let (files, path) = (self.checker.files, path.as_str().filter(|it| !it.starts_with('~')));
        let Some((path, base)) = path.zip(self.checker.tool.rules.base(self.at)) else {
            return File::Unknown;
        };
        match files.locate(base, path.as_ref()) {
            None => File::Missing,
            Some((path, EntryKind::File)) if read => File::Template(files.get(&path)),
            Some(_) => File::Unknown,
        }
    }
}

impl<'a> Checker<'a> {
    /// Resolves a reference to a name of this kind, like [`Scope::resolve`].
    pub(crate) fn resolve(
        &mut self,
        kind: &'static Kind,
        at: Node<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> (Type, usize) {
        let used = if kind.root == Some("") { 0 } else { kind.parts() };
        let parts: Option<Vec<_>> = (0..used).map(|at| Some(step(reference, at)?.0)).collect();
        let (name, span) = match parts {
            Some(_) if used == 0 => (reference.root.to_owned(), reference.span),
            Some(parts) => (parts.join("."), reference.steps[used - 1].span),
            None => {
                self.names.computed.push((kind.noun, at.file, reference.span));
                return (Type::UNKNOWN, 0);
            }
        };
        problems.extend(self.refer(kind, &name, at, span).map(failure));
        let Some(id) = self.definition(kind, &name, at.file) else { return (Type::UNKNOWN, used) };
        if kind.is_value && at.parent().is_none_or(|it| it.name() != "validation") {
            self.depend(at, id, reference.span_to(used));
        }
        (self.type_of_definition(id), used)
    }

    /// Reports a reference in a default that has to be constant.
    pub(crate) fn in_default(
        &mut self,
        at: Node<'a>,
        reference: &Reference<'_>,
        problems: &mut Vec<Problem>,
    ) -> (Type, usize) {
        problems.push(failure(non_constant_value::not_constant(
            reference.span_to(1),
            at.name(),
            false,
        )));
        let kind = self.tool.kinds.iter().find(|kind| kind.root == Some(reference.root));
        self.names.uses.extend(
            kind.zip(step(reference, 0))
                .map(|(kind, (name, span))| Mention::new(kind, name, at, span)),
        );
        (Type::UNKNOWN, 0)
    }

    /// Records that the definition around `at` needs the definition `id`.
    pub(crate) fn depend(&mut self, at: Node<'_>, id: usize, span: Span) {
        if let Some(owner) = at.ancestors().find_map(|it| self.owners.get(&it.id)) {
            self.edges[*owner].push((id, span));
        }
    }

    /// Records a use of a name. Returns a diagnostic if nothing defines it.
    pub(crate) fn refer(
        &mut self,
        kind: &'static Kind,
        name: &str,
        at: Node<'a>,
        span: Span,
    ) -> Option<Diagnostic> {
        self.names.uses.push(Mention::new(kind, name, at, span));
        if !self.names.find(kind.noun, name).is_empty()
            || !self.tree.is_complete
            || self.tool.rules.is_defined_elsewhere(at, kind, name, self.files)
        {
            return None;
        }
        let meant = self.budget.similar_name(name, self.names.all(kind.noun));
        self.intended.extend(meant.map(|meant| Mention::new(kind, meant, at, span)));
        Some(unknown_name(at, span, kind.noun, name, meant))
    }
}

/// Reports a name in `at` that is not defined, with a fix if it is written out.
pub(crate) fn unknown_name(
    at: Node<'_>,
    span: Span,
    noun: &str,
    name: &str,
    meant: Option<&str>,
) -> Diagnostic {
    let written = last_part(at.document.text(), span, name).filter(|_| !name.contains('.'));
    let is_plain =
        written.is_some() && meant.is_some_and(|it| hcl_edit::Ident::try_new(it).is_ok());
    unknown_symbol::unknown(written.unwrap_or(span), noun, name, meant, is_plain)
}
