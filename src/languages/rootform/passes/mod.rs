//! The passes of lints for Rootform, their inputs, and helpers that several lints share.

mod assertions;
mod assumptions;
mod condition;
mod explanation;
pub(crate) mod link_names;
mod one_line;

pub(crate) use condition::{Condition, Conditions};
pub(crate) use explanation::without_comment;

use super::bodies::{SourceBody, bodies};
use super::built_in_dialects::BuiltInDialect;
use super::evidence::{DialectProviders, ProviderBinding};
use super::model::{File, decode};
use super::root::{FileIndex, Finding, Linked, PolicyIndex, Root};
use super::typing::SymbolKind;
use crate::db::ParsedFile;
use crate::diagnostic::{Diagnostic, Location, Texts, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::interface::{EnabledPasses, FileReport, Options, Pass, SingleFile};
use crate::messages::nesting_too_deep;
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::Document;
use std::cell::OnceCell;
use std::sync::Arc;

/// Checks the model of a source. Blocks with syntax errors are not part of it.
pub(crate) struct SourcePass(pub(crate) fn(&Source<'_, '_>, &mut Vec<Diagnostic>));

/// Checks all files of a source root together.
pub(crate) struct RootPass(pub(crate) fn(&Root, &RootContext<'_>, &mut Vec<UnitDiagnostic>));

/// Checks a policy against the dialects that its pack is linked with. It only runs if all names in the policy resolve.
pub(crate) struct PolicyPass(pub(crate) fn(&Linked<'_>, &PolicyIndex, &mut Vec<Diagnostic>));

/// Checks the rules of a dialect against the schemas of its providers.
pub(crate) struct ProviderPass(
    pub(crate) fn(&Root, &DialectProviders, Texts<'_>, &mut Vec<UnitDiagnostic>),
);

/// Checks the `presentation.json` of a dialect.
pub(crate) struct PresentationPass(pub(crate) fn(&Presentation<'_>, &mut Vec<Diagnostic>));

impl Pass for SourcePass {}

impl Pass for RootPass {
    fn reads_unit(&self) -> bool {
        true
    }
}

impl Pass for PolicyPass {
    fn reads_unit(&self) -> bool {
        true
    }
}

impl Pass for ProviderPass {
    fn reads_unit(&self) -> bool {
        true
    }

    fn reads_dialect_schemas(&self) -> bool {
        true
    }
}

impl Pass for PresentationPass {
    fn reads_unit(&self) -> bool {
        true
    }
}

/// A function that calls its argument with each [`Peer`] of a source root.
pub(crate) type VisitPeers<'a> = &'a dyn Fn(&mut dyn FnMut(&Peer<'_>));

/// What a [`RootPass`] gets in addition to the source root.
pub(crate) struct RootContext<'a> {
    pub(crate) texts: Texts<'a>,
    /// Parses a file of the root again, for a fix that edits it.
    pub(crate) parsed: &'a dyn Fn(FileId) -> Arc<ParsedFile>,
    /// The options of the file that contains the manifest.
    pub(crate) options: &'a Options,
    pub(crate) providers: &'a DialectProviders,
    /// Visits the dialects that share a provider with this dialect. Searches the repository.
    pub(crate) visit_peers: VisitPeers<'a>,
    /// Checks whether a policy may refer to the symbol of this dialect with a kind and a name. Searches the
    /// repository.
    pub(crate) is_in_policy: &'a dyn Fn(SymbolKind, &str) -> bool,
    /// Reads all dialects that are available to this root, which may include itself. Searches the repository.
    pub(crate) available_dialects: &'a dyn Fn() -> Vec<Arc<Root>>,
    /// Like `available_dialects`, if a lock or `[link] complete` says that there are no others.
    pub(crate) selected_dialects: &'a dyn Fn() -> Option<SelectedDialects>,
    /// Returns the manifest of an outer root that Rootform reads this one as a part of.
    pub(crate) enclosing_manifest: &'a dyn Fn() -> Option<Location>,
}

/// All dialects that are used together with a root, in any of its projects.
#[derive(Default)]
pub(crate) struct SelectedDialects {
    pub(crate) found: Vec<Arc<Root>>,
    pub(crate) built_in: Vec<&'static BuiltInDialect>,
}

/// Returns the location of `span` in `file`, for a diagnostic in `diagnostic_file` of the same source root.
pub(crate) fn locate(
    file: FileId,
    span: Span,
    diagnostic_file: FileId,
    texts: Texts<'_>,
) -> Location {
    Location { file: (file != diagnostic_file).then(|| texts(file)), span }
}

/// Another dialect that binds a provider of the checked dialect.
pub(crate) struct Peer<'a> {
    pub(crate) root: &'a Root,
    pub(crate) texts: Texts<'a>,
}

/// The `presentation.json` of a dialect, as it is passed to lints.
pub(crate) struct Presentation<'a> {
    pub(crate) text: &'a str,
    pub(crate) root: &'a Root,
    pub(crate) options: &'a Options,
}

/// A Rootform source, as it is passed to lints.
pub(crate) struct Source<'a, 't> {
    /// The document.
    pub(crate) document: Document<'t>,
    /// The type of the file.
    pub(crate) file_type: FileType,
    /// The model.
    pub(crate) file: &'a File<'t>,
    /// The options of lints for this file.
    pub(crate) options: &'a Options,
    /// Cache for [`Source::conditions`].
    pub(crate) conditions: Conditions<'a, 't>,
    /// Cache for [`Source::bodies`].
    pub(crate) bodies: OnceCell<Vec<SourceBody<'t>>>,
}

impl<'t> Source<'_, 't> {
    /// Returns all bodies that the language declares; see [`bodies`]. Computed once for all lints.
    pub(crate) fn bodies(&self) -> &[SourceBody<'t>] {
        self.bodies.get_or_init(|| bodies(self.document, &self.file.broken))
    }
}

/// Decodes a source, and runs the passes for its model. Returns its index.
pub(crate) fn check_source(input: &SingleFile<'_>, report: &mut FileReport) -> FileIndex {
    let SingleFile { document, file_type, syntax_errors, passes, .. } = *input;

    let mut out = Vec::new();
    let file = decode(document, syntax_errors, &mut out);

    let passes_start = out.len();
    let source = Source {
        document,
        file_type,
        file: &file,
        options: &passes.options,
        conditions: Conditions::default(),
        bodies: OnceCell::new(),
    };

    // The syntax check stops at the limit, and a pass would take quadratic time in the rest of the value.
    if syntax_errors.iter().all(|error| error.lint != nesting_too_deep::NAME) {
        for (_, SourcePass(check)) in passes.of_type() {
            check(&source, &mut out);
        }
    }

    assumptions::remove_in_refused_blocks(&file.refused, passes_start, passes, &mut out);
    assumptions::apply_assumptions(&file, passes, &mut out);
    report.add_all(out);

    // These also apply to the fixes of the lints for all languages, which have already run.
    assertions::withhold_erasing_fixes(document.text(), &file, &mut report.diagnostics);
    if let Document::Native { text, tokens, outline } = document {
        one_line::mark_unsafe_fixes(text, tokens, outline, &mut report.diagnostics);
    }

    let mut index = FileIndex::of(&file);
    index.findings = Finding::take_all(&mut report.diagnostics, &file);
    if !syntax_errors.is_empty() {
        index.findings.iter_mut().for_each(|finding| finding.draft.replace_fix_with_help());
    }
    if !file.dialects.is_empty() {
        index.bindings = ProviderBinding::read_all(document).unwrap_or_default();
    }
    index
}

/// Checks the files of a source root together, and runs the passes that do so.
pub(crate) fn check_root(
    root: &Root,
    context: &RootContext<'_>,
    passes: &EnabledPasses,
) -> Vec<UnitDiagnostic> {
    let providers = context.providers;
    let mut out: Vec<_> = root.check(false, context.texts);
    for (_, RootPass(check)) in passes.of_type() {
        check(root, context, &mut out);
    }
    if !providers.with_schema.is_empty() {
        for (_, ProviderPass(check)) in passes.of_type() {
            check(root, providers, context.texts, &mut out);
        }
    }
    out
}

/// Checks the references of a policy pack, and runs the passes for its policies.
pub(crate) fn check_policies(
    pack: &Root,
    linked: &Linked<'_>,
    passes: &EnabledPasses,
) -> Vec<UnitDiagnostic> {
    linked.check(pack, |policy, out| {
        for (_, PolicyPass(check)) in passes.of_type() {
            check(linked, policy, out);
        }
    })
}

/// Runs the passes for the presentation of a dialect, whose text is `text`.
pub(crate) fn check_presentation(
    text: &str,
    root: &Root,
    passes: &EnabledPasses,
) -> Vec<Diagnostic> {
    let mut out = Vec::new();
    for (_, PresentationPass(check)) in passes.of_type() {
        check(&Presentation { text, root, options: &passes.options }, &mut out);
    }
    out
}
