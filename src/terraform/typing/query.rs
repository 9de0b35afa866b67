//! Types at a position in a module, for editors. They also work in files with syntax errors.

use super::checker::Checker;
use super::context::Context;
use crate::db::Files;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::terraform::model::{Module, Sources};
use crate::types::{Type, infer_tree};

/// A position in a module.
#[derive(Clone, Copy, Default)]
pub(crate) struct Position {
    pub(crate) file: usize,
    pub(crate) offset: usize,
}

/// The search for the [`Context`] of a position, which runs along with the checker.
#[derive(Default)]
pub(super) struct Query<'m> {
    position: Position,
    /// The start of the last attribute that starts before the position.
    start: usize,
    /// The context of that attribute.
    context: Context<'m>,
}

impl<'m> Query<'m> {
    /// Records the context of an attribute, if it is the nearest one so far that starts before the position.
    pub(super) fn enter(&mut self, attribute: Node<'_>, context: &Context<'m>) {
        let start = attribute.name_span().start as usize;
        if attribute.file == self.position.file
            && (self.start..=self.position.offset).contains(&start)
        {
            self.start = start;
            self.context = context.clone();
        }
    }
}

/// Infers the types of a module, and records the context of `position` on the way.
fn run_checker<'m>(sources: &'m Sources<'m>, files: Files<'m>, position: Position) -> Checker<'m> {
    let mut checker = Checker::new(sources, files);
    checker.query = Some(Query { position, ..Query::default() });
    checker.run();
    checker
}

/// Returns the smallest expression at a position with its type: for the `b` in `var.a.b.c`, it is
/// `var.a.b`. On the name in a declaration, returns that name and the type of the symbol.
pub(crate) fn type_at(
    module: &Module,
    files: Files<'_>,
    position: Position,
) -> Option<(Span, Type)> {
    let sources = Sources::new(module, files);
    let checker = run_checker(&sources, files, position);

    let named = module.declarations.iter().find(|declaration| {
        declaration.file == position.file && declaration.name.contains(position.offset)
    });
    if let Some(declaration) = named {
        let of = match &checker.inputs[declaration.id] {
            Some(variable) => &variable.constraint,
            None => checker.declaration_values[declaration.id].as_ref()?,
        };
        return Some((declaration.name, of.clone()));
    }

    let (span, of) = checker.types.innermost(position.file, position.offset)?;
    Some((span, of.clone()))
}

/// Returns the type that the expression `source` would have in the attribute at a position.
pub(crate) fn type_of(
    module: &Module,
    files: Files<'_>,
    position: Position,
    source: &str,
) -> Option<Type> {
    let tree = ValueTree::of_text(source)?;
    let sources = Sources::new(module, files);
    let mut checker = run_checker(&sources, files, position);

    checker.file = position.file;
    checker.context = checker.query.as_ref()?.context.clone();
    Some(infer_tree(&mut checker, &tree).of)
}
