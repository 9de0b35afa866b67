//! Passes that can ask for the expressions of a unit and their types, in any language with inference.

use super::{EnabledPasses, Pass};
use crate::diagnostic::edit::Safety;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::FileId;
use crate::semantic::types::{Marks, STANDARD_FUNCTIONS, Type, TypeShape};
use crate::source::file_types::Family;
use crate::span::Span;
use crate::syntax::document::{Document, Node, ValueTree};
use hcl_edit::expr::Expression;
use std::cell::RefCell;
use std::path::Path;

/// Checks a unit. Types are only inferred if a lint asks for them.
pub(crate) struct UnitPass(pub(crate) fn(&UnitContext<'_>));

impl Pass for UnitPass {
    fn reads_unit(&self) -> bool {
        true
    }
}

/// The inferred types of a unit, which each language provides. By default, everything is unknown.
pub(crate) trait TypedUnit {
    /// Returns the type of the expression at a span, if it was inferred.
    fn type_at(&self, _file: FileId, _span: Span) -> Option<Type> {
        None
    }

    /// Checks whether the expression at a span is not `null` for any known input of the unit.
    fn is_never_null_in_known_runs(
        &self,
        _file: FileId,
        _span: Span,
        _expression: &Expression,
    ) -> bool {
        false
    }

    /// Checks whether the expression at a span is `null` by default, or for a known input of the unit.
    fn may_expect_null(&self, _file: FileId, _span: Span, _expression: &Expression) -> bool {
        false
    }

    /// Checks whether the language has a function with this name.
    fn has_function(&self, name: &str) -> bool {
        STANDARD_FUNCTIONS.get(name).is_some()
    }

    /// Checks whether an address belongs to a resource without `count` and `for_each`, which takes no index.
    /// Returns `None` if its definition cannot be read.
    fn is_single_instance(&self, _address: &str) -> Option<bool> {
        Some(false)
    }
}

/// A file of a unit that has no syntax errors.
#[derive(Clone, Copy)]
pub(crate) struct UnitFile<'a> {
    /// Its index in the unit.
    pub(crate) index: FileId,
    pub(crate) path: &'a Path,
    pub(crate) document: Document<'a>,
}

/// The unit that a [`UnitPass`] checks, and the diagnostics that it has reported.
pub(crate) struct UnitContext<'a> {
    files: &'a [UnitFile<'a>],
    unit: &'a dyn TypedUnit,
    diagnostics: RefCell<Vec<UnitDiagnostic>>,
}

impl UnitContext<'_> {
    /// Returns the type of the expression at a span. It can be unknown, or include the exact value.
    pub(crate) fn type_at(&self, file: FileId, span: Span) -> Type {
        self.unit.type_at(file, span).unwrap_or(Type::UNKNOWN)
    }

    /// Checks whether the expression at a span is not `null` for any known input of the unit.
    pub(crate) fn is_never_null_in_known_runs(
        &self,
        file: FileId,
        span: Span,
        expression: &Expression,
    ) -> bool {
        self.type_at(file, span).is_never_null()
            || self.unit.is_never_null_in_known_runs(file, span, expression)
    }

    /// See [`TypedUnit::may_expect_null`].
    pub(crate) fn may_expect_null(
        &self,
        file: FileId,
        span: Span,
        expression: &Expression,
    ) -> bool {
        self.type_at(file, span).is_null() || self.unit.may_expect_null(file, span, expression)
    }

    /// Returns the safety of a fix that uses the value at a span in place of its conversion to a bool. Returns `None`
    /// unless the value is a bool. The fix is unsafe if the value can be `null`, for which the conversion fails.
    pub(crate) fn safety_as_bool(&self, file: FileId, span: Span) -> Option<Safety> {
        let value = self.type_at(file, span);
        // A deferred type, such as that of `each.value`, is only settled in a plan.
        if !matches!(value.shape(), TypeShape::Bool(_)) || value.marks().intersects(Marks::DEFERRED)
        {
            return None;
        }
        Some(if value.is_never_null() { Safety::Safe } else { Safety::Unsafe })
    }

    /// Returns the document of a file that [`Self::visit_values`] has visited.
    pub(crate) fn document(&self, file: FileId) -> Document<'_> {
        let file = self.files.iter().find(|member| member.index == file);
        file.expect("only the files of the unit are visited").document
    }

    /// See [`TypedUnit::has_function`].
    pub(crate) fn has_function(&self, name: &str) -> bool {
        self.unit.has_function(name)
    }

    /// See [`TypedUnit::is_single_instance`].
    pub(crate) fn is_single_instance(&self, address: &str) -> Option<bool> {
        self.unit.is_single_instance(address)
    }

    /// Returns the attribute that contains a span.
    pub(crate) fn attribute_at(&self, file: FileId, span: Span) -> Option<Node<'_>> {
        let file = self.files.iter().find(|member| member.index == file)?;
        file.document.attribute_at(span)
    }

    /// Calls `visit` with the index of the file and the tree of each value that has one of the `words`: the
    /// name of a called function, or an operator.
    pub(crate) fn visit_values(
        &self,
        words: &[&str],
        mut visit: impl FnMut(FileId, &ValueTree<'_>),
    ) {
        for file in self.files {
            let expressions = file.document.expressions_in_file(file.path);
            expressions.visit_trees_with(words, |tree| visit(file.index, tree));
        }
    }

    pub(crate) fn report(&self, file: FileId, diagnostic: Diagnostic) {
        self.diagnostics.borrow_mut().push(UnitDiagnostic::new(file, diagnostic));
    }
}

impl UnitPass {
    pub(crate) fn run(&self, files: &[UnitFile<'_>], unit: &dyn TypedUnit) -> Vec<UnitDiagnostic> {
        let context = UnitContext { files, unit, diagnostics: RefCell::default() };
        (self.0)(&context);
        context.diagnostics.into_inner()
    }
}

impl EnabledPasses {
    /// Runs the passes of the lints for `language` on a unit.
    pub(crate) fn run_on_unit(
        &self,
        language: Family,
        files: &[UnitFile<'_>],
        unit: &dyn TypedUnit,
    ) -> Vec<UnitDiagnostic> {
        self.of_type::<UnitPass>()
            .filter(|(lint, _)| {
                lint.languages == [Family::All] || lint.languages.contains(&language)
            })
            .flat_map(|(_, pass)| pass.run(files, unit))
            .collect()
    }
}
