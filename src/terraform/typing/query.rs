//! Types at a position in a module, for editors. They also work in files with syntax errors.

use super::checker::{Checker, Context};
use super::declarations::Declarations;
use super::entry::Entry;
use crate::db::Files;
use crate::span::Span;
use crate::syntax::parse::expression;
use crate::terraform::ModuleFiles;
use crate::types::{Type, infer};

/// Index of a file of a module, and an offset in it.
type Position = (usize, u32);

/// What the analysis has found at a position so far.
#[derive(Default)]
pub(super) struct Query<'m> {
    position: Position,
    /// Start and context of the last attribute that starts before the position.
    attribute: (u32, Context<'m>),
    /// The smallest expression around the position.
    found: Option<(Span, Type)>,
}

impl<'m> Query<'m> {
    pub(super) fn enter(&mut self, entry: Entry, context: &Context<'m>) {
        let (file, offset) = self.position;
        if entry.file == file && (self.attribute.0..=offset).contains(&entry.name.start) {
            self.attribute = (entry.name.start, context.clone());
        }
    }

    pub(super) fn observe(&mut self, file: usize, span: Span, of: &Type) {
        let is_around =
            file == self.position.0 && (span.start..span.end).contains(&self.position.1);
        if is_around && self.found.as_ref().is_none_or(|(other, _)| span.len() <= other.len()) {
            self.found = Some((span, of.clone()));
        }
    }
}

fn run<T>(
    module: &ModuleFiles,
    files: Files<'_>,
    position: Position,
    finish: impl for<'m> FnOnce(Checker<'m>, Query<'m>) -> Option<T>,
) -> Option<T> {
    let declarations = Declarations::new(module, true);
    let mut checker = Checker::new(module, &declarations, files);
    checker.query = Some(Query { position, ..Query::default() });
    checker.run();
    let query = checker.query.replace(Query::default())?;
    finish(checker, query)
}

/// Returns the smallest expression at a position with its type: for the `b` in `var.a.b.c`, it is
/// `var.a.b`. On the name in a declaration, returns that name and the type of the symbol.
pub(crate) fn type_at(
    module: &ModuleFiles,
    files: Files<'_>,
    position: Position,
) -> Option<(Span, Type)> {
    run(module, files, position, |checker, mut query| {
        for (declaration, symbol) in checker.declarations.all.iter().zip(&checker.symbols) {
            let declared = symbol.variable.as_ref().map(|variable| &variable.constraint);
            if let Some(of) = declared.or(symbol.value.as_ref()) {
                query.observe(declaration.file, declaration.name, of);
            }
        }
        query.found
    })
}

/// Returns the type that the expression `source` would have in the attribute at a position.
pub(crate) fn type_of(
    module: &ModuleFiles,
    files: Files<'_>,
    position: Position,
    source: &str,
) -> Option<Type> {
    let tree = expression(source)?;
    run(module, files, position, |mut checker, query| {
        (checker.file, checker.context) = (position.0, query.attribute.1);
        Some(infer(&mut checker, &tree, source, &|_| Span::default()).of)
    })
}
