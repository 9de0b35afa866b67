//! Linting a single file.

use super::assumptions::{keep_outside, rest_on_root};
use super::{
    Conditions, Directives, Lint, LintSet, Options, Source, check_document, check_model,
    check_text, find, one_line,
};
use crate::db::ParsedFile;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::{FileType, Semantics};
use crate::messages::{duplicate_attribute, duplicate_object_key, syntax_error};
use crate::rootform::model::decode_with_keywords;
use crate::rootform::root::FileIndex;
use crate::schema::find::Subject;
use crate::schema::redact::hide;
use crate::span::Span;
use crate::syntax::document::{Document, is_bodies};
use crate::syntax::json;
use crate::syntax::native::Reader;
use crate::terraform;
use crate::text::contains_rare;
use std::collections::HashSet;
use std::sync::Arc;

/// Lints single texts, without the other files of their units.
#[derive(Default)]
#[non_exhaustive]
pub struct Linter {}

/// The diagnostics of one file, before suppressions are applied.
#[derive(Clone, Default, Debug)]
pub struct LintedFile {
    /// The diagnostics of all levels, in no particular order. Those of the source root can be added
    /// later.
    pub diagnostics: Vec<Diagnostic>,
    /// The suppressions in the text.
    pub directives: Directives,
    /// The index of a Rootform source, for the check of its source root.
    pub index: Option<Arc<FileIndex>>,
    /// The index of a Terraform file, for the check of its module.
    pub terraform: Option<Arc<terraform::FileIndex>>,
    /// The spans of sensitive values, in order.
    pub sensitive: Vec<Span>,
    /// Assumptions of diagnostics that are refuted by the source root.
    pub refuted: Assumptions,
}

impl LintedFile {
    /// Checks whether there is nothing to report, at any level.
    pub fn is_empty(&self) -> bool {
        self.diagnostics.is_empty() && self.directives.is_empty()
    }

    /// Adds diagnostics of the source root.
    pub fn add(&mut self, diagnostics: &[Diagnostic]) {
        // The unit can know a better fix for the same problem.
        let added: foldhash::HashSet<_> =
            diagnostics.iter().map(|new| (new.span, &*new.message)).collect();
        self.diagnostics
            .retain(|old| old.fix.is_none() || !added.contains(&(old.span, &*old.message)));
        let from = self.diagnostics.len();
        self.diagnostics.extend_from_slice(diagnostics);
        hide(&mut self.diagnostics[from..], &self.sensitive);
    }

    /// Applies the suppressions. Returns the diagnostics of the `wanted` lints that are not
    /// suppressed, and those about unused suppressions.
    ///
    /// `whole_root` is whether the diagnostics of the source root were added. Otherwise
    /// suppressions of lints that check roots are not reported as unused; see
    /// [`Directives::apply`].
    pub fn apply(mut self, wanted: impl Fn(&Lint) -> bool, whole_root: bool) -> Vec<Diagnostic> {
        let is_wanted = |diagnostic: &Diagnostic| find(diagnostic.lint).is_none_or(&wanted);
        self.diagnostics.retain(is_wanted);
        let ran = |lint: &Lint| wanted(lint) && (whole_root || !lint.scope.has_several_files());
        let (mut kept, unused) = self.directives.apply(self.diagnostics, ran);
        kept.retain(|diagnostic| !diagnostic.assumptions.meet(self.refuted));
        kept.extend(unused.into_iter().filter(is_wanted));
        kept
    }
}

impl Linter {
    /// Lints `text`, the text of a file of this type.
    ///
    /// If the text has syntax errors, its diagnostics have no fixes, because it is not certain what
    /// is a value and what is syntax.
    pub fn lint(&mut self, text: &str, file_type: FileType) -> LintedFile {
        self.lint_with(text, file_type, &Options::default())
    }

    /// Lints `text` with these options.
    pub fn lint_with(&mut self, text: &str, file_type: FileType, options: &Options) -> LintedFile {
        lint_parsed(&ParsedFile::new(text.into(), file_type), None, options, LintSet::ALL)
    }

    /// Lints `text`, the text of `subject`, and checks it against its schema. Lints that are not
    /// `wanted` may be skipped, but can still report diagnostics.
    pub fn lint_file(
        &mut self,
        text: &str,
        subject: &Subject<'_>,
        options: &Options,
        wanted: LintSet,
    ) -> LintedFile {
        let file = ParsedFile::new(text.into(), subject.file_type);
        let terraform = match file.file_type.semantics() {
            Semantics::Terraform => Some(terraform::Index::new(&file, subject.path).names),
            Semantics::Terragrunt => file.document().and_then(terraform::FileIndex::of_terragrunt),
            _ => None,
        };
        LintedFile {
            terraform: terraform.map(Arc::new),
            ..lint_parsed(&file, Some(subject), options, wanted)
        }
    }
}

/// Lints a file, and checks it against the schema of `subject`.
pub(crate) fn lint_parsed(
    file: &ParsedFile,
    subject: Option<&Subject<'_>>,
    options: &Options,
    wanted: LintSet,
) -> LintedFile {
    let how = How { file_type: file.file_type, options, wanted, subject };
    let mut found = LintedFile { diagnostics: file.diagnostics.clone(), ..LintedFile::default() };
    match &file.native {
        Some(reader) => lint_native(&file.text, reader, how, &mut found),
        None => lint_json(&file.text, file.json.as_ref(), how, &mut found),
    }
    found.diagnostics.extend(found.directives.take_faults());
    if file.has_conflict() {
        found.diagnostics = file.errors().cloned().collect();
    }
    hide(&mut found.diagnostics, &found.sensitive);
    if found.diagnostics.iter().any(|f| find(f.lint).is_some_and(|lint| lint.fixed_level)) {
        for diagnostic in &mut found.diagnostics {
            diagnostic.fix_in_words();
        }
    }
    found
}

fn lint_native(text: &str, reader: &Reader, how: How<'_>, found: &mut LintedFile) {
    let Reader { tokens, outline } = reader;
    found.directives = Directives::native(text, tokens, outline);
    found.check(Document::Native { text, tokens, outline }, how);
    let heredocs = if contains_rare(text, "<<") { reader.heredoc_texts() } else { Vec::new() };
    check_text(text, &heredocs, how.wanted, &mut found.diagnostics);
    if how.file_type.semantics() == Semantics::Rootform {
        one_line::choose(text, tokens, outline, &mut found.diagnostics);
    }
}

/// How a text is linted.
#[derive(Clone, Copy)]
struct How<'a> {
    file_type: FileType,
    options: &'a Options,
    wanted: LintSet,
    /// The file, if a schema may apply to it.
    subject: Option<&'a Subject<'a>>,
}

fn lint_json(text: &str, tree: Option<&json::Document>, how: How<'_>, found: &mut LintedFile) {
    let is_rootform = how.file_type.semantics() == Semantics::Rootform;
    let dialect = if is_rootform { json::Dialect::Rootform } else { json::Dialect::Hcl };
    if let Some(tree) = tree {
        found.diagnostics = json::duplicates(text, tree, dialect);
        found.directives = Directives::json(text, tree);
        if dialect == json::Dialect::Hcl && !is_bodies(&tree.value) {
            found.diagnostics.push(no_document(&tree.value));
        }
        found.check(Document::Json { text, value: &tree.value }, how);
    } else {
        found.index = is_rootform.then(|| Arc::new(FileIndex::unread()));
        found.sensitive =
            how.subject.map(|subject| subject.secrets_of_unread(text)).unwrap_or_default();
    }
    check_text(text, &[], how.wanted, &mut found.diagnostics);
}

/// Returns the diagnostic for a JSON text that is not an object or an array of objects.
fn no_document(value: &json::Value) -> Diagnostic {
    let mut elements = value.as_array().unwrap_or_default().iter();
    let value = elements.find(|element| element.as_object().is_none()).unwrap_or(value);
    syntax_error::not_a_body(value.span, value.noun())
}

impl LintedFile {
    /// Adds the diagnostics of a schema. It detects duplicate attributes more precisely than the
    /// syntax check, so its diagnostics about them replace those at the same span.
    fn add_checked(&mut self, diagnostics: Vec<Diagnostic>) {
        let is_duplicate = |diagnostic: &Diagnostic| diagnostic.lint == duplicate_attribute::NAME;
        let (mut twice, others): (Vec<_>, Vec<_>) = diagnostics.into_iter().partition(is_duplicate);
        if !twice.is_empty() {
            let mut here = HashSet::new();
            twice.retain(|diagnostic| here.insert(diagnostic.span));
            self.diagnostics.retain(|diagnostic| {
                let is_key = diagnostic.lint == duplicate_object_key::NAME;
                !((is_duplicate(diagnostic) || is_key) && here.contains(&diagnostic.span))
            });
        }
        self.diagnostics.extend(twice);
        self.diagnostics.extend(others);
    }

    /// Runs the remaining checks on `document`, for which only syntax was checked so far.
    fn check(&mut self, document: Document<'_>, how: How<'_>) {
        let How { file_type, options, wanted, subject } = how;
        let unread =
            |diagnostic: &&Diagnostic| find(diagnostic.lint).is_some_and(|lint| lint.fixed_level);
        let errors: Vec<Diagnostic> = self.diagnostics.iter().filter(unread).cloned().collect();
        if errors.is_empty() {
            check_document(document, file_type, wanted, &mut self.diagnostics);
        }
        if let Some(subject) = subject {
            if errors.is_empty() {
                super::literal_json::drop_in_literals(
                    document,
                    subject.path,
                    &mut self.diagnostics,
                );
                let checked = subject.check(document);
                self.sensitive = checked.sensitive;
                self.add_checked(checked.diagnostics);
                if file_type.semantics() == Semantics::Terraform && !checked.has_schema {
                    self.diagnostics.extend(terraform::check_blocks(document, subject.path));
                }
            } else {
                // After a syntax error, attributes could be reported as missing that are not.
                self.sensitive = subject.secrets_of_unread(document.text());
            }
        }
        if file_type.semantics() == Semantics::Rootform {
            let from = self.diagnostics.len();
            let (file, keywords) = decode_with_keywords(document, &errors, &mut self.diagnostics);
            let conditions = Conditions::default();
            let bodies = std::cell::OnceCell::new();
            let source = Source { document, file_type, file: &file, options, conditions, bodies };
            let decoded = self.diagnostics.len();
            check_model(&source, wanted, &mut self.diagnostics);
            keep_outside(&file.refused, decoded, &mut self.diagnostics);
            rest_on_root(&file, from, &mut self.diagnostics);
            self.index = Some(Arc::new(FileIndex::with_keywords(&file, &keywords)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_with_syntax_errors_has_no_fixes() {
        for (text, file_type) in
            [("\u{feff}a = \n", FileType::HCL), ("\u{feff}{\"a\": }\n", FileType::HCL_JSON)]
        {
            let found = Linter::default().lint(text, file_type).diagnostics;
            let mark = found.iter().find(|f| f.lint == "byte-order-mark").expect("the mark");
            assert_eq!(mark.fix, None);
            assert!(mark.help.is_some());
        }
    }

    #[test]
    fn line_endings_in_heredocs_are_part_of_the_value() {
        let text = "a = 1 < 2\nb = <<END\nx\r\nEND\n";
        assert_eq!(Linter::default().lint(text, FileType::HCL).diagnostics, []);
    }

    #[test]
    fn legacy_index_is_found_after_spaces_and_comments() {
        for gap in ["", " ", "/* a. */", "# a\n"] {
            let text = format!("concept \"a\" {{\n  description = ([\"b\"].{gap}0)\n}}\n");
            let found = Linter::default().lint(&text, FileType::ROOTFORM).diagnostics;
            assert!(found.iter().any(|found| found.lint == "legacy-index"), "{text}");
        }
    }

    #[test]
    fn disabled_lints_do_not_run() {
        let text = "a = \"${b.c}\"\r\nc = 1\n";
        let found = |wanted: LintSet| {
            let options = &Options::default();
            let file = ParsedFile::new(text.into(), FileType::HCL);
            let found = lint_parsed(&file, None, options, wanted).diagnostics;
            found.into_iter().map(|diagnostic| diagnostic.lint).collect::<Vec<_>>()
        };
        assert_eq!(found(LintSet::ALL), ["interpolation-only", "mixed-line-endings"]);
        assert_eq!(found(LintSet::of(|lint| lint.name == "mixed-line-endings")).len(), 1);
        assert_eq!(found(LintSet::NONE), [""; 0]);
    }

    #[test]
    fn diagnostics_are_filtered_by_lint_and_directive() {
        let text = "# rf-lint: allow(duplicate-attribute)\nb {\n  a = 1\n  a = 2\n}\n\
                    # rf-lint: allow(duplicate-object-key)\nc = 1\n";
        let found = |ran: &dyn Fn(&Lint) -> bool| {
            let kept = Linter::default().lint(text, FileType::HCL).apply(ran, true);
            kept.into_iter().map(|diagnostic| diagnostic.lint).collect::<Vec<_>>()
        };
        assert_eq!(found(&|_| true), ["unused-allow"]);
        assert_eq!(found(&|lint| lint.name != "duplicate-object-key"), [""; 0]);
        assert_eq!(found(&|lint| lint.name != "unused-allow"), [""; 0]);
    }
}
