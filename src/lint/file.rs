//! Checking a single file: its syntax, its schema, and the passes that need no other file.

use super::custom::{self, CustomLints};
use super::{Directives, is_syntax_error};
use crate::analysis::{Analyzer, DocumentPass, FileReport, Passes, SingleFile, TextPass};
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::languages::FileType;
use crate::languages::literal_json::literal_values;
use crate::lints::{constant_conditional, legacy_index};
use crate::messages::{duplicate_attribute, duplicate_object_key, syntax_error};
use crate::schema::find::Subject;
use crate::source::text::BOM;
use crate::span::Span;
use crate::syntax::document::{Document, is_bodies};
use crate::syntax::json;
use crate::syntax::native::Reader;
use crate::text::contains_rare;
use foldhash::HashSet;
use std::path::Path;

/// Checks a file, also against the schema of `subject`. Returns the result and the suppressions in it.
///
/// If the text has syntax errors, its diagnostics have no fixes, because it is not certain what is a
/// value and what is syntax.
pub(crate) fn check_file(
    file: &ParsedFile,
    subject: Option<&Subject<'_>>,
    analyzer: Option<&dyn Analyzer>,
    passes: &Passes,
) -> (FileReport, Directives) {
    let mut report = FileReport::without_checks(file);
    report.diagnostics.clone_from(&file.diagnostics);

    let custom_names = &passes.custom_names;
    if file.file_type == FileType::MARKDOWN {
        let mut directives = Directives::markdown(&file.text, custom_names);
        report.diagnostics = directives.take_faults();
        return (report, directives);
    }

    let mut directives = Directives::default();
    let mut heredocs = Vec::new();
    if let Some(reader @ Reader { tokens, outline }) = &file.native {
        directives = Directives::native_with(&file.text, tokens, outline, custom_names);
        if contains_rare(&file.text, "<<") {
            heredocs = reader.heredoc_texts();
        }
    } else if let Some(tree) = &file.json {
        directives = Directives::json_with(&file.text, tree, custom_names);
        check_json(file, tree, &mut report.diagnostics);
    }

    let checker = FileChecker { subject, analyzer, passes };
    checker.check_document(file, &mut report);
    for (_, TextPass(check)) in passes.of_type() {
        check(&file.text, &heredocs, &mut report.diagnostics);
    }
    report.diagnostics.extend(directives.take_faults());

    // A file with a merge conflict contains two versions at once, so only its syntax errors are kept.
    if file.has_conflict() {
        report.diagnostics = file.errors().cloned().collect();
    }

    if report.diagnostics.iter().any(is_syntax_error) {
        report.diagnostics.iter_mut().for_each(Diagnostic::fix_in_words);
    }

    // This comes last, so that the fix for the mark stays. The grammar of Terraform reports it itself.
    let is_json_of_hcl = |subject: &Subject<'_>| {
        [".rf.json", ".hcl.json"].iter().any(|end| subject.path.to_string_lossy().ends_with(end))
    };
    if file.text.starts_with(BOM) && subject.is_some_and(is_json_of_hcl) {
        let mark = Span::new(0, BOM.len_utf8());
        report.diagnostics.push(syntax_error::byte_order_mark(mark, "the HCL library"));
    }
    (report, directives)
}

/// Reports duplicate properties, and a text that is not an object or an array of objects.
fn check_json(file: &ParsedFile, tree: &json::Document, out: &mut Vec<Diagnostic>) {
    let dialect = file.file_type.json_dialect();
    out.extend(json::duplicates(&file.text, tree, dialect));

    if dialect == json::Dialect::Hcl && !is_bodies(&tree.value) {
        // In an array, point at the first element that is not an object.
        let mut elements = tree.value.as_array().unwrap_or_default().iter();
        let value = elements.find(|element| element.as_object().is_none()).unwrap_or(&tree.value);
        out.push(syntax_error::not_a_body(value.span, value.noun()));
    }
}

/// The checks that read the document of a file, and not only its text.
struct FileChecker<'a> {
    /// The file, if a schema may apply to it.
    subject: Option<&'a Subject<'a>>,
    analyzer: Option<&'a dyn Analyzer>,
    passes: &'a Passes,
}

impl FileChecker<'_> {
    fn check_document(&self, file: &ParsedFile, report: &mut FileReport) {
        let syntax_errors: Vec<Diagnostic> =
            report.diagnostics.iter().filter(|found| is_syntax_error(found)).cloned().collect();

        let mut grammar_path = None;
        // A syntax error can hide attributes, which would then be reported as missing.
        if syntax_errors.is_empty()
            && let Some(document) = file.document()
        {
            self.run_passes(document, report);
            if let Some(subject) = self.subject {
                remove_diagnostics_in_literals(document, subject.path, &mut report.diagnostics);
                grammar_path = check_schema(subject, document, report);
            }
        } else if let Some(subject) = self.subject {
            // The schema is not checked, but its sensitive values still have to be hidden.
            report.sensitive = subject.secrets_of_unread(&file.text);
        }

        if let Some(analyzer) = self.analyzer
            && let Some(document) = file.document()
        {
            let single = SingleFile {
                document,
                file_type: file.file_type,
                syntax_errors: &syntax_errors,
                grammar_path,
                grammar_errors: &file.grammar_errors,
                passes: self.passes,
            };
            analyzer.check_file(&single, report);
        }
    }

    fn run_passes(&self, document: Document<'_>, report: &mut FileReport) {
        let language = report.file_type.language;
        for (_, DocumentPass(check)) in self.passes.of_type() {
            check(document, language, &mut report.diagnostics);
        }
    }
}

/// Checks a document against the user's schema, or as a file of custom lints. Returns the
/// [`SingleFile::grammar_path`]: the path of the file, unless a schema replaces its grammar.
fn check_schema<'a>(
    subject: &Subject<'a>,
    document: Document<'_>,
    report: &mut FileReport,
) -> Option<&'a Path> {
    let checked = subject.check(document);
    report.sensitive = checked.sensitive;
    add_schema_diagnostics(&mut report.diagnostics, checked.diagnostics);
    if checked.has_schema {
        return None;
    }

    if custom::grammar_of(subject.path).is_some() {
        let shows_source = true;
        report.diagnostics.extend(CustomLints::default().add(document, shows_source));
    }
    Some(subject.path)
}

/// Removes the diagnostics about expressions in JSON strings that look like templates, but that the tool
/// reads as plain text.
fn remove_diagnostics_in_literals(
    document: Document<'_>,
    path: &Path,
    diagnostics: &mut Vec<Diagnostic>,
) {
    const ABOUT_EXPRESSIONS: [&str; 2] = [constant_conditional::NAME, legacy_index::NAME];

    if document.is_json() {
        let literals = literal_values(document, path);
        diagnostics.retain(|found| {
            !ABOUT_EXPRESSIONS.contains(&found.lint) || literals.around(found.span).is_none()
        });
    }
}

/// Adds the diagnostics of a schema. It detects duplicate attributes more precisely than the syntax
/// check, so its diagnostics about them replace those at the same span.
fn add_schema_diagnostics(diagnostics: &mut Vec<Diagnostic>, from_schema: Vec<Diagnostic>) {
    let is_duplicate = |diagnostic: &Diagnostic| diagnostic.lint == duplicate_attribute::NAME;
    let (mut duplicates, others): (Vec<_>, Vec<_>) =
        from_schema.into_iter().partition(is_duplicate);

    if !duplicates.is_empty() {
        let mut spans = HashSet::default();
        duplicates.retain(|diagnostic| spans.insert(diagnostic.span));
        diagnostics.retain(|diagnostic| {
            let is_replaceable =
                is_duplicate(diagnostic) || diagnostic.lint == duplicate_object_key::NAME;
            !(is_replaceable && spans.contains(&diagnostic.span))
        });
    }

    diagnostics.extend(duplicates);
    diagnostics.extend(others);
}

#[cfg(test)]
mod tests {
    #![expect(deprecated)]

    use super::*;
    use crate::languages::FileType;
    use crate::lint::{Lint, LintSet, Linter, Options};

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
            let file = ParsedFile::new(text.into(), FileType::HCL);
            let found =
                check_file(&file, None, None, &wanted.passes(Options::default())).0.diagnostics;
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
