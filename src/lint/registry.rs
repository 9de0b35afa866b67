//! The description of a lint ([`Lint`]), finding lints by name or code, and running them.

use super::{Conditions, Group, LintSet, OptionEntry, Options};
use crate::diagnostic::{Diagnostic, FileDiagnostic, Texts};
use crate::languages::{FileType, Language, Semantics};
use crate::lints;
use crate::rootform::bodies::{SourceBody, bodies};
use crate::rootform::model::File;
use crate::rootform::root::Root;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::terraform::{LocalModules, Module};
use foldhash::HashMap;
use std::cell::OnceCell;
use std::sync::LazyLock;

/// Files that a lint checks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scope {
    /// Every HCL file, native or JSON.
    All,
    /// Rootform sources.
    Rf,
    /// Rootform sources, all files of a source root together.
    Root,
    /// Rootform source roots and Terraform modules.
    RootAndModule,
    /// Rootform sources and Terraform modules.
    RfAndModule,
    /// Terraform files, all files of a module together.
    Module,
    /// Several source roots together.
    Roots,
    /// Files that a schema applies to.
    Schema,
    /// Rootform sources, Terraform files and files that a schema applies to, each on its own.
    Structure,
}

impl Scope {
    /// Checks whether several files are checked together.
    pub const fn has_several_files(self) -> bool {
        matches!(
            self,
            Self::Root | Self::RootAndModule | Self::RfAndModule | Self::Module | Self::Roots
        )
    }

    /// Returns the name that is shown in tables.
    pub const fn name(self) -> &'static str {
        match self {
            Self::All => "all",
            Self::Rf | Self::Root | Self::Roots => "Rootform",
            Self::RootAndModule | Self::RfAndModule => "Rootform, Terraform",
            Self::Module => "Terraform",
            Self::Schema => "with a schema",
            Self::Structure => "Rootform, Terraform, with a schema",
        }
    }
}

/// Kinds of fixes that the diagnostics of a lint can have. Not every diagnostic has one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FixKind {
    /// No fixes.
    None,
    /// Safe fixes.
    Safe,
    /// Unsafe fixes.
    Unsafe,
    /// Safe and unsafe fixes.
    Either,
}

impl FixKind {
    /// Returns the name that is shown in tables; empty for none.
    pub const fn name(self) -> &'static str {
        match self {
            Self::None => "",
            Self::Safe => "safe",
            Self::Unsafe => "unsafe",
            Self::Either => "safe or unsafe",
        }
    }
}

/// How a lint is checked.
#[derive(Clone, Copy, Debug)]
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

/// What a lint gets in addition to files that are checked together.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    /// Returns the texts of the files.
    pub texts: Texts<'a>,
    /// The options of the file that contains the manifest, or of the first file.
    pub options: &'a Options,
}

/// A Rootform source, as it is passed to lints.
pub struct Source<'a, 't> {
    /// The document.
    pub document: Document<'t>,
    /// The type of the file.
    pub file_type: FileType,
    /// The model.
    pub file: &'a File<'t>,
    /// The options of lints for this file.
    pub options: &'a Options,
    /// Cache for [`Source::conditions`].
    pub conditions: Conditions<'a, 't>,
    /// Cache for [`Source::bodies`].
    pub bodies: OnceCell<Vec<SourceBody<'t>>>,
}

impl<'t> Source<'_, 't> {
    /// Returns all bodies that the language declares; see [`bodies`]. Computed once for all lints.
    pub fn bodies(&self) -> &[SourceBody<'t>] {
        self.bodies.get_or_init(|| bodies(self.document, &self.file.broken))
    }
}

/// Description of a lint.
#[derive(Debug)]
pub struct Lint {
    /// The name in kebab-case, as in `allow(NAME)`.
    pub name: &'static str,
    /// The group, which determines the default level.
    pub group: Group,
    /// The codes with which Rootform's compiler reports the same errors.
    pub codes: &'static [&'static str],
    /// The files that it checks.
    pub scope: Scope,
    /// A short description.
    pub summary: &'static str,
    /// The documentation in Markdown, as `rf explain` prints it, with at most 80 columns.
    pub page: &'static str,
    /// The kinds of fixes that its diagnostics can have.
    pub fix: FixKind,
    /// Whether its level is always deny, because a file with such an error cannot be read further.
    pub fixed_level: bool,
    /// The options that can be set in addition to the level.
    pub options: &'static [OptionEntry],
    /// How it is checked. Each check is for other files or another way of reading them.
    pub checks: &'static [Check],
}

/// Returns the lint with this name.
pub fn find(name: &str) -> Option<&'static Lint> {
    position(name).map(|at| lints::ALL[at])
}

/// Checks whether a diagnostic is an error at the default levels.
pub(crate) fn is_error(diagnostic: &Diagnostic) -> bool {
    let group = find(diagnostic.lint).map(|lint| lint.group);
    !diagnostic.mild && matches!(group, Some(Group::Correctness | Group::Schema))
}

/// Returns the index of the lint with this name in [`lints::ALL`].
pub(super) fn position(name: &str) -> Option<usize> {
    static BY_NAME: LazyLock<HashMap<&str, usize>> =
        LazyLock::new(|| lints::ALL.iter().map(|lint| lint.name).zip(0..).collect());
    BY_NAME.get(lints::renamed::current(name)).copied()
}

/// Returns the lints that report Rootform's diagnostic `code`, which is in upper case.
pub fn find_code(code: &str) -> impl Iterator<Item = &'static Lint> {
    lints::ALL.iter().copied().filter(move |lint| lint.codes.contains(&code))
}

/// Returns the checks of the `wanted` lints.
fn checks(wanted: LintSet) -> impl Iterator<Item = &'static Check> {
    // In one array, since it is searched several times for each file.
    static ALL: LazyLock<Vec<(usize, Check)>> = LazyLock::new(|| {
        let all = lints::ALL
            .iter()
            .enumerate()
            .flat_map(|(at, lint)| lint.checks.iter().map(move |check| (at, *check)));
        all.filter(|(_, check)| !matches!(check, Check::Reading)).collect()
    });
    ALL.iter().filter(move |(at, _)| wanted.has(*at)).map(|(_, check)| check)
}

/// Runs the `wanted` lints that check the text. `protected` are the spans that are part of a value,
/// in order and not overlapping.
pub fn check_text(text: &str, protected: &[Span], wanted: LintSet, out: &mut Vec<Diagnostic>) {
    for check in checks(wanted) {
        if let Check::Text(check) = check {
            check(text, protected, out);
        }
    }
}

/// Runs the `wanted` lints that check a document, the text of a file of this type without syntax
/// errors.
pub fn check_document(
    document: Document<'_>,
    file_type: FileType,
    wanted: LintSet,
    out: &mut Vec<Diagnostic>,
) {
    let is_rootform = file_type.semantics() == Semantics::Rootform;
    for check in checks(wanted) {
        match check {
            Check::Document(check) => check(document, file_type.language, out),
            Check::Other(check) if !is_rootform => check(document, file_type.language, out),
            _ => {}
        }
    }
}

/// Runs the `wanted` lints that check the model of a Rootform source.
pub fn check_model(source: &Source<'_, '_>, wanted: LintSet, out: &mut Vec<Diagnostic>) {
    for check in checks(wanted) {
        if let Check::Model(check) = check {
            check(source, out);
        }
    }
}

/// Checks the files of a source root together, and runs the `wanted` lints that do so.
///
/// `manifest_expected` is that of [`Root::check`].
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
    out
}

/// Runs the `wanted` lints that check the presentation of a dialect, whose text is `text`.
pub fn check_presentation(text: &str, root: &Root, wanted: LintSet) -> Vec<Diagnostic> {
    let mut out = Vec::new();
    for check in checks(wanted) {
        if let Check::Presentation(check) = check {
            check(text, root, &mut out);
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_can_belong_to_several_lints() {
        let names: Vec<_> = find_code("HCL_PARSE").map(|lint| lint.name).collect();
        assert_eq!(names, ["syntax-error", "duplicate-attribute"]);
        assert_eq!(find_code("hcl_parse").count(), 0);
    }

    #[test]
    fn only_complete_names_are_found() {
        assert_eq!(find("byte-order-mark").unwrap().group, Group::Style);
        assert!(find("byte-order").is_none());
    }
}
