//! Checking a single file: its syntax, its schema, and the passes that need no other file.

use super::{Directives, constants, custom, is_syntax_error};
use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::Refusal;
use crate::fmt::{WrapperAnalysis, WrapperRules};
use crate::languages::interface::{
    Analyzer, EnabledPasses, FileReport, Pass, SingleFile, TextPass,
};
use crate::messages::near_limit::Threshold;
use crate::messages::{duplicate_attribute, duplicate_object_key, syntax_error};
use crate::schema::find::Subject;
use crate::source::file_types::FileType;
use crate::source::file_types::Semantics;
use crate::source::text::BOM;
use crate::span::{Span, overlapping};
use crate::syntax::document::{Document, Expressions, PlainText, is_bodies};
use crate::syntax::hcl1;
use crate::syntax::json;
use crate::syntax::native::Reader;
use crate::text::{contains_rare, find_word, is_name_part};
use foldhash::HashSet;
use std::cell::{LazyCell, RefCell};
use std::path::Path;

/// Checks a file of any language that has no syntax errors.
pub(crate) struct FilePass(pub(crate) fn(&FileContext<'_>));

impl Pass for FilePass {}

/// The file that a [`FilePass`] checks, and the diagnostics that it has reported.
pub(crate) struct FileContext<'a> {
    expressions: Expressions<'a>,
    file_type: FileType,
    wrapper_rules: LazyWrapperRules<'a>,
    diagnostics: RefCell<Vec<Diagnostic>>,
}

/// A function that returns a file's [`WrapperRules`].
type LazyWrapperRules<'a> = &'a dyn Fn() -> WrapperRules;

impl<'a> FileContext<'a> {
    pub(crate) const fn document(&self) -> Document<'a> {
        self.expressions.document
    }

    pub(crate) const fn file_type(&self) -> FileType {
        self.file_type
    }

    /// Returns the values that the file's tool evaluates. Some strings in JSON are plain text.
    pub(crate) const fn expressions(&self) -> Expressions<'a> {
        self.expressions
    }

    /// Returns the rules by which the formatter removes wrappers. This may load a schema or search the repository, so
    /// only ask once the file is known to have a wrapper.
    pub(crate) fn wrapper_rules(&self) -> WrapperRules {
        (self.wrapper_rules)()
    }

    pub(crate) fn report(&self, diagnostic: Diagnostic) {
        self.diagnostics.borrow_mut().push(diagnostic);
    }

    pub(crate) fn report_all(&self, diagnostics: impl IntoIterator<Item = Diagnostic>) {
        for diagnostic in diagnostics {
            self.report(diagnostic);
        }
    }
}

/// Checks a file, also against the schema of `subject`. Returns the result and the suppressions in it.
///
/// If the text has syntax errors, its diagnostics have no fixes, because it is not certain what is a
/// value and what is syntax.
pub(crate) fn check_file(
    file: &ParsedFile,
    subject: Option<&Subject<'_>>,
    analyzer: Option<&dyn Analyzer>,
    passes: &EnabledPasses,
    wrapper_rules: LazyWrapperRules<'_>,
) -> (FileReport, Directives) {
    let mut report = FileReport::without_checks(file);
    let mut directives = collect_directives(file, &passes.custom_names);
    if file.file_type == FileType::MARKDOWN {
        report.add_all(directives.take_faults());
        return (report, directives);
    }

    report.diagnostics.extend(file.diagnostics.iter().cloned());
    if let Some(tree) = &file.json {
        report.diagnostics.extend(check_json(file, tree));
    }
    if file.file_type == FileType::HCL {
        explain_repeated_objects(&file.text, &mut report.diagnostics);
    }
    DocumentChecker { subject, analyzer, passes, wrapper_rules }.check(file, &mut report);
    report.add_all(run_text_passes(file, passes));
    report.add_all(directives.take_faults());

    // A file with a merge conflict contains two versions at once, so only its syntax errors are kept.
    if file.has_conflict() {
        report.diagnostics = file.errors().cloned().collect();
    }

    if report.diagnostics.iter().any(is_syntax_error) {
        report.diagnostics.iter_mut().for_each(Diagnostic::replace_fix_with_help);
    }

    // This comes last, so that the fix for the mark stays.
    if file.text.starts_with(BOM)
        && let Some(subject) = subject
        && let Some(reader) = reader_rejecting_byte_order_mark(file, subject.path)
    {
        let mark = Span::new(0, BOM.len_utf8());
        report.add_all([syntax_error::byte_order_mark(mark, reader)]);
    }

    (report, directives)
}

/// Collects the suppressions of a file in any syntax. `custom_names` are the names of the custom lints.
pub(crate) fn collect_directives(file: &ParsedFile, custom_names: &[&'static str]) -> Directives {
    if file.file_type == FileType::MARKDOWN {
        Directives::markdown(&file.text, custom_names)
    } else if let Some(Reader { tokens, outline }) = &file.native {
        Directives::native(&file.text, tokens, outline, custom_names)
    } else if let Some(tree) = &file.json {
        Directives::json(&file.text, tree, custom_names)
    } else {
        Directives::default()
    }
}

fn run_text_passes(file: &ParsedFile, passes: &EnabledPasses) -> Vec<Diagnostic> {
    // The search of the text only saves a walk over the tokens.
    let heredocs = match &file.native {
        Some(reader) if contains_rare(&file.text, "<<") => reader.heredoc_texts(),
        _ => Vec::new(),
    };

    let mut diagnostics = Vec::new();
    for (_, TextPass(check)) in passes.of_type() {
        check(&file.text, &heredocs, &mut diagnostics);
    }
    diagnostics
}

/// Returns the program that reads the file at `path` as JSON, which must not start with a byte order mark.
fn reader_rejecting_byte_order_mark(file: &ParsedFile, path: &Path) -> Option<&'static str> {
    if file.json.is_some() && file.file_type.semantics() == Semantics::Terraform {
        return Some("Terraform");
    }

    let path = path.to_string_lossy();
    (path.ends_with(".rf.json") || path.ends_with(".hcl.json")).then_some("the HCL library")
}

/// Replaces the help for the duplicate attributes that Consul accepts, since removing one would lose a value.
fn explain_repeated_objects(text: &str, diagnostics: &mut [Diagnostic]) {
    let repeatable = LazyCell::new(|| hcl1::repeatable_objects(text));
    for diagnostic in diagnostics {
        if diagnostic.lint == duplicate_attribute::NAME
            && repeatable.binary_search(&diagnostic.span).is_ok()
        {
            diagnostic.fix = None;
            diagnostic.help = Some(duplicate_attribute::CONSUL_HELP.into());
        }
    }
}

/// Reports duplicate properties, and a text that is not an object or an array of objects.
fn check_json(file: &ParsedFile, tree: &json::Document) -> Vec<Diagnostic> {
    let dialect = file.file_type.json_dialect();
    let mut diagnostics = json::duplicates(&file.text, tree, dialect);

    if dialect == json::Dialect::Hcl && !is_bodies(&tree.value) {
        // In an array, point at the first element that is not an object.
        let mut elements = tree.value.as_array().unwrap_or_default().iter();
        let value = elements.find(|element| element.as_object().is_none()).unwrap_or(&tree.value);
        diagnostics.push(syntax_error::not_a_body(value.span, value.noun()));
    }
    diagnostics
}

/// The checks that read the document of a file, and not only its text.
struct DocumentChecker<'a> {
    /// The file, if a schema may apply to it.
    subject: Option<&'a Subject<'a>>,
    analyzer: Option<&'a dyn Analyzer>,
    passes: &'a EnabledPasses,
    wrapper_rules: LazyWrapperRules<'a>,
}

impl DocumentChecker<'_> {
    fn check(&self, file: &ParsedFile, report: &mut FileReport) {
        let syntax_errors: Vec<Diagnostic> = report
            .diagnostics
            .iter()
            .filter(|diagnostic| is_syntax_error(diagnostic))
            .cloned()
            .collect();

        let mut grammar_path = None;
        // A syntax error can hide attributes, which would then be reported as missing.
        if syntax_errors.is_empty()
            && let Some(document) = file.document()
        {
            self.run_passes(document, report);
            if let Some(subject) = self.subject {
                let threshold = Threshold::of(&self.passes.options);
                grammar_path = check_schema(subject, document, threshold, report);

                // An analyzer infers the values of its files itself, and so does the reader of custom lints.
                if file.file_type == FileType::HCL
                    && self.analyzer.is_none()
                    && custom::lint_file_grammar(subject.path).is_none()
                {
                    report.add_all(constants::check(document, report.has_schema));
                }
            }
        } else if let Some(subject) = self.subject {
            // The schema is not checked, but its sensitive values still have to be hidden.
            report.sensitive = subject.secrets_of_unread(&file.text);
        }

        if let Some(analyzer) = self.analyzer
            && let Some(document) = file.document()
        {
            let single_file = SingleFile {
                document,
                file_type: file.file_type,
                syntax_errors: &syntax_errors,
                grammar_path,
                grammar_errors: &file.grammar_errors,
                passes: self.passes,
            };
            analyzer.check_file(&single_file, report);

            if file.file_type.semantics() == Semantics::Rootform && syntax_errors.is_empty() {
                keep_placeholders(document, &mut report.diagnostics);
            }
        }
    }

    fn run_passes(&self, document: Document<'_>, report: &mut FileReport) {
        let expressions = match self.subject {
            Some(subject) => document.expressions_in_file(subject.path),
            None => document.expressions(PlainText::None),
        };
        let context = FileContext {
            expressions,
            file_type: report.file_type,
            wrapper_rules: self.wrapper_rules,
            diagnostics: RefCell::default(),
        };

        for (_, FilePass(check)) in self.passes.of_type() {
            check(&context);
        }
        report.add_all(context.diagnostics.into_inner());
    }
}

/// Withholds each fix that would turn a placeholder like `"${ZONE}"` into a bare name, which nothing can fill in.
fn keep_placeholders(document: Document<'_>, diagnostics: &mut [Diagnostic]) {
    let Document::Native { text, tokens, outline } = document else { return };
    let placeholders = LazyCell::new(|| {
        WrapperAnalysis::new(text, tokens, outline, WrapperRules::Hcl2).placeholders()
    });

    let unwraps = |edit: &Edit| {
        overlapping(&placeholders, edit.span).iter().any(|placeholder| {
            let wrapper = &text[placeholder.range()];
            let name = wrapper.trim_matches(|c| !is_name_part(c));
            !edit.span.covers(*placeholder)
                || (find_word(&edit.text, name).is_some() && !edit.text.contains(wrapper))
        })
    };
    for diagnostic in diagnostics {
        if diagnostic.fix.take_if(|fix| fix.edits.iter().any(unwraps)).is_some() {
            diagnostic.refuse_fix(Refusal::Placeholders);
        }
    }
}

/// Checks a document against the user's schema, or as a file of custom lints. Returns the
/// [`SingleFile::grammar_path`]: the path of the file, unless a schema replaces its grammar.
fn check_schema<'a>(
    subject: &Subject<'a>,
    document: Document<'_>,
    threshold: Threshold,
    report: &mut FileReport,
) -> Option<&'a Path> {
    let checked = subject.check(document, threshold, &mut report.omissions);
    report.sensitive = checked.sensitive;
    report.has_schema = checked.has_schema || !checked.diagnostics.is_empty();
    add_schema_diagnostics(&mut report.diagnostics, checked.diagnostics);
    if checked.has_schema {
        return None;
    }

    if custom::lint_file_grammar(subject.path).is_some() {
        report.add_all(custom::check_lint_file(document));
    }
    Some(subject.path)
}

/// Adds the diagnostics of a schema. It detects duplicate attributes more precisely than the syntax
/// check, so its diagnostic about a duplicate replaces the earlier diagnostic at that span.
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
    use super::*;
    use crate::languages::interface::Options;
    use crate::lint::LintSet;
    use crate::source::file_types::FileType;
    use crate::tests::helpers::memory::{lint_text, lint_with_config};

    #[test]
    fn text_with_syntax_errors_has_no_fixes() {
        for (text, file_type) in
            [("\u{feff}a = \n", FileType::HCL), ("\u{feff}{\"a\": }\n", FileType::HCL_JSON)]
        {
            let diagnostics = lint_text(text, file_type);
            let mark = diagnostics.iter().find(|diagnostic| diagnostic.lint == "byte-order-mark");
            let mark = mark.expect("the mark");
            assert_eq!(mark.fix, None);
            assert!(mark.help.is_some());
        }
    }

    #[test]
    fn line_endings_in_heredocs_are_part_of_the_value() {
        let text = "a = 1 < 2\nb = <<END\nx\r\nEND\n";
        assert_eq!(lint_text(text, FileType::HCL), []);
    }

    #[test]
    fn legacy_index_is_found_after_spaces_and_comments() {
        for gap in ["", " ", "/* a. */", "# a\n"] {
            let text = format!("concept \"a\" {{\n  description = ([\"b\"].{gap}0)\n}}\n");
            let diagnostics = lint_text(&text, FileType::ROOTFORM);
            assert!(
                diagnostics.iter().any(|diagnostic| diagnostic.lint == "legacy-index"),
                "{text}"
            );
        }
    }

    #[test]
    fn disabled_lints_do_not_run() {
        let text = "a = \"${b.c}\"\r\nc = 1\n";
        let reported = |wanted: LintSet| {
            let file = ParsedFile::new(text.into(), FileType::HCL);
            let (report, _) =
                check_file(&file, None, None, &wanted.passes(Options::default()), &|| {
                    WrapperRules::Unknown
                });
            report.diagnostics.into_iter().map(|diagnostic| diagnostic.lint).collect::<Vec<_>>()
        };
        assert_eq!(reported(LintSet::ALL), ["interpolation-only", "mixed-line-endings"]);
        assert_eq!(reported(LintSet::matching(|lint| lint.name == "mixed-line-endings")).len(), 1);
        assert_eq!(reported(LintSet::NONE), [""; 0]);
    }

    #[test]
    fn diagnostics_are_filtered_by_lint_and_directive() {
        let text = "# rf-lint: allow(duplicate-attribute)\nb {\n  a = 1\n  a = 2\n}\n\
                    # rf-lint: allow(duplicate-object-key)\nc = 1\n";
        let reported = |config: &str| {
            let kept = lint_with_config(text, FileType::HCL, config);
            kept.into_iter().map(|(_, diagnostic)| diagnostic.lint).collect::<Vec<_>>()
        };
        assert_eq!(reported(""), ["unused-allow"]);
        assert_eq!(reported("lints.duplicate-object-key = \"allow\""), [""; 0]);
        assert_eq!(reported("lints.unused-allow = \"allow\""), [""; 0]);
    }
}
