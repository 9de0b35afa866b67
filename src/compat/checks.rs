//! Running the lints of one kind, without a project.

use crate::compat::module::{LocalModules, Module};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::id::FileId;
use crate::languages::interface::{TypedUnit, UnitFile, UnitPass};
use crate::languages::rootform::passes::{Context, Source};
use crate::languages::rootform::root::Root;
use crate::lint::LintSet;
use crate::lint::ParenthesisCheck;
use crate::lints::empty_collection_comparison;
use crate::source::file_types::{FileType, Language, Semantics};
use crate::span::Span;
use crate::syntax::document::Document;
use std::path::Path;

/// How a lint is checked.
#[derive(Clone, Copy, Debug)]
#[deprecated(note = "use `project::Project`, which runs all lints")]
pub enum Check {
    /// Its diagnostics are reported while the file is read.
    Reading,
    /// Checks the text. The spans are those that are part of a value, such as the text of heredocs,
    /// in order and not overlapping.
    Text(fn(&str, &[Span], &mut Vec<Diagnostic>)),
    /// Checks the suppressions of the file.
    Directives,
    /// Checks a document without syntax errors, in any language based on HCL.
    Document(fn(Document<'_>, &Language, &mut Vec<Diagnostic>)),
    /// Checks the model of a Rootform source. Blocks with syntax errors are not part of it.
    Model(fn(&Source<'_, '_>, &mut Vec<Diagnostic>)),
    /// Checks a document without syntax errors that is not a Rootform source.
    Other(fn(Document<'_>, &Language, &mut Vec<Diagnostic>)),
    /// Checks all files of a source root together.
    Root(fn(&Root, &Context<'_>, &mut Vec<FileDiagnostic>)),
    /// Checks the text of the `presentation.json` of a dialect.
    Presentation(fn(&str, &Root, &mut Vec<Diagnostic>)),
    /// Checks a Terraform module. [`LocalModules`] returns the modules that it calls.
    Module(fn(&Module<'_>, LocalModules<'_>, &Context<'_>, &mut Vec<FileDiagnostic>)),
}

/// Returns the checks of the `wanted` lints.
fn checks(wanted: LintSet) -> impl Iterator<Item = &'static Check> {
    wanted.lints().flat_map(|lint| lint.checks)
}

/// Runs the `wanted` lints that check the text. `protected` are the spans that are part of a value,
/// in order and not overlapping.
#[deprecated(note = "use `project::Project`, which runs all lints")]
pub fn check_text(text: &str, protected: &[Span], wanted: LintSet, out: &mut Vec<Diagnostic>) {
    for check in checks(wanted) {
        if let Check::Text(check) = check {
            check(text, protected, out);
        }
    }
}

/// Runs the `wanted` lints that check a document, the text of a file of this type without syntax
/// errors.
#[deprecated(note = "use `project::Project`, which runs all lints")]
pub fn check_document(
    document: Document<'_>,
    file_type: FileType,
    wanted: LintSet,
    out: &mut Vec<Diagnostic>,
) {
    let is_rootform = file_type.semantics() == Semantics::Rootform;
    let mut found = Vec::new();
    for check in checks(wanted) {
        match check {
            Check::Document(check) => check(document, file_type.language, &mut found),
            Check::Other(check) if !is_rootform => check(document, file_type.language, &mut found),
            _ => {}
        }
    }

    let mut parentheses = ParenthesisCheck::default();
    for mut diagnostic in found.into_iter().map(FullDiagnostic::from) {
        parentheses.run(&mut diagnostic, document.text(), || Some(document));
        out.push(diagnostic.into_public());
    }
}

/// Runs the `wanted` lints that check the model of a Rootform source.
#[deprecated(note = "use `project::Project`, which runs all lints")]
pub fn check_model(source: &Source<'_, '_>, wanted: LintSet, out: &mut Vec<Diagnostic>) {
    for check in checks(wanted) {
        if let Check::Model(check) = check {
            check(source, out);
        }
    }
}

/// Checks the files of a source root together, and runs the `wanted` lints that do so.
///
/// `manifest_expected` is passed to [`Root::check`].
#[deprecated(note = "use `project::Project`, which runs all lints")]
pub fn check_root(
    root: &Root,
    manifest_expected: bool,
    context: &Context<'_>,
    wanted: LintSet,
) -> Vec<FileDiagnostic> {
    let mut out = root.check(manifest_expected, context.texts);
    for check in checks(wanted) {
        if let Check::Root(check) = check {
            check(root, context, &mut out);
        }
    }
    out
}

/// Runs the `wanted` lints that check Terraform modules.
#[deprecated(note = "use `project::Project`, which runs all lints")]
pub fn check_module(
    module: &Module<'_>,
    local: LocalModules<'_>,
    context: &Context<'_>,
    wanted: LintSet,
) -> Vec<FileDiagnostic> {
    let mut out = Vec::new();
    for check in checks(wanted) {
        if let Check::Module(check) = check {
            check(module, local, context, &mut out);
        }
    }

    // The pass of this lint needs the syntax, which a view of a module lacks.
    if wanted.has(empty_collection_comparison::NAME) {
        out.extend(module.empty_comparisons());
    }
    out
}

/// Runs the `wanted` lints that check the presentation of a dialect, whose text is `text`.
#[deprecated(note = "use `project::Project`, which runs all lints")]
pub fn check_presentation(text: &str, root: &Root, wanted: LintSet) -> Vec<Diagnostic> {
    let mut out = Vec::new();
    for check in checks(wanted) {
        if let Check::Presentation(check) = check {
            check(text, root, &mut out);
        }
    }
    out
}

/// Runs a pass for units on a Terraform document, in which all types are unknown.
pub(crate) fn run_without_types(
    pass: &UnitPass,
    document: Document<'_>,
    language: &Language,
) -> Vec<Diagnostic> {
    if language.semantics != Semantics::Terraform {
        return Vec::new();
    }

    let file = UnitFile { index: FileId::FIRST, path: Path::new(""), document };
    let findings = pass.run(&[file], &UntypedUnit);
    findings.into_iter().map(|finding| finding.diagnostic.into_public()).collect()
}

/// A unit in which no type is known.
pub(super) struct UntypedUnit;

impl TypedUnit for UntypedUnit {}
