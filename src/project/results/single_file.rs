//! The checks that need no other file: built-in lints, custom lints, migrations and the formatter.

use super::checked_file::{FileCheck, SingleCheck};
use crate::config::Config;
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedValues};
use crate::diagnostic::overflow::within_limit;
use crate::languages::interface::{Analyzer, FileReport};
use crate::languages::lint_files::custom::{BlockSchema, CustomCheck, RecordedValues};
use crate::languages::rootform::analyzer::{advise_file_name, check_file_name};
use crate::languages::rootform::custom_lints::symbolic_value;
use crate::languages::terraform::purpose::VariableFileTemplate;
use crate::lint::settings::FileLintSettings;
use crate::lint::{Directives, check_file};
use crate::messages::interpolation_only;
use crate::migration;
use crate::project::formatter::check::check_formatting;
use crate::project::formatter::file_formatter::{FileFormatter, style_of};
use crate::project::{Overrides, analyzers};
use crate::schema::find::Subject;
use crate::schema::{BodyId, Schema};
use crate::semantic::types::StepBudget;
use crate::source::file_types::{FileType, Semantics};
use crate::syntax::document::{Document, Node};
use crate::syntax::parse::MAX_KEYS;
use std::mem;
use std::path::Path;
use std::sync::Arc;

impl Derived for SingleCheck {
    fn is_temporary(&self) -> bool {
        self.summary.is_some()
    }

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file_type = files.file_type(path);
        let config = &files.config(path);
        let analyzer = analyzers::analyzer_for_type(path, file_type, files);
        let settings = FileLintSettings::of(path, config, files);
        let check = |parsed: &ParsedFile| {
            SingleFileChecker { path, parsed, analyzer, config, settings, files }.run()
        };

        // The check of a source root only needs the summary, so the syntax is not worth caching.
        if file_type.semantics() == Semantics::Rootform
            && let Some(text) = files.text(path)
        {
            return ParsedFile::read_once(text, file_type, check);
        }
        check(&files.get(path))
    }
}

/// A parsed file with all that its [`SingleCheck`] depends on.
struct SingleFileChecker<'a> {
    path: &'a Path,
    parsed: &'a ParsedFile,
    analyzer: Option<&'static dyn Analyzer>,
    config: &'a Config,
    settings: Arc<FileLintSettings>,
    files: Files<'a>,
}

impl SingleFileChecker<'_> {
    fn run(self) -> SingleCheck {
        let Self { path, parsed, analyzer, config, files, .. } = self;
        let subject = Subject {
            schemas: files.schemas(),
            path: files.shown(path),
            file_type: parsed.file_type,
            config,
        };

        // An attachment, such as `.terraform.lock.hcl`, is only checked with its unit.
        let is_attachment = analyzer.is_some_and(|analyzer| analyzer.is_attachment(path));
        let (mut report, directives) = if is_attachment {
            (FileReport::without_checks(parsed), Directives::default())
        } else {
            let wrapper_rules = || {
                let style = &style_of(path, config, files);
                FileFormatter { path, file_type: FileType::of(path), style, files }.wrapper_rules()
            };
            check_file(parsed, Some(&subject), analyzer, &self.settings.passes, &wrapper_rules)
        };
        report.add_all(check_file_name(path, parsed, report.has_schema, files));
        advise_file_name(parsed, &mut report.diagnostics);

        // The quotes around a placeholder belong to the value that replaces it.
        let template = VariableFileTemplate::of(path, parsed, files);
        if template.is_some() {
            report.diagnostics.retain(|diagnostic| diagnostic.lint != interpolation_only::NAME);
        }

        let mut omissions = mem::take(&mut report.omissions);
        let mut unformatted = None;
        if !is_attachment {
            self.run_custom_lints(&subject, &mut report, &mut omissions);
            self.run_migrations(&subject, &mut report);
            self.list_oversized_values(&mut omissions);
            unformatted = self.check_format(&mut omissions);
        }

        report.diagnostics = within_limit(report.diagnostics, |diagnostic| diagnostic);
        let summary = report.summary.take();
        let file_check = FileCheck {
            report: Arc::new(report),
            unformatted,
            omissions,
            directives: directives.into_shared(),
            settings: self.settings,
            has_conflict: !is_attachment && parsed.has_conflict(),
            is_generated: parsed.is_marked_as_generated(),
            template,
            analyzer,
        };
        SingleCheck { file_check: Arc::new(file_check), summary }
    }

    /// Records the attributes whose values are too large to parse, and that no check can therefore read.
    fn list_oversized_values(&self, omissions: &mut Omissions) {
        let Some(Document::Native { text, tokens, outline }) = self.parsed.valid_document() else {
            return;
        };

        for index in outline.oversized_attributes(text, tokens) {
            let name = tokens[outline.item(index).name].text(text).to_owned();
            omissions.add(
                OmissionKind::Values,
                UncheckedValues::TooManyKeys { limit: MAX_KEYS },
                [name],
            );
        }
    }

    /// Runs the custom lints without evaluating expressions, so that only literal values are known.
    fn run_custom_lints(
        &self,
        subject: &Subject<'_>,
        report: &mut FileReport,
        omissions: &mut Omissions,
    ) {
        // All analyzers except that of Rootform run the custom lints themselves, with the values that they infer.
        let file_type = self.parsed.file_type;
        let is_rootform = file_type.semantics() == Semantics::Rootform;
        if self.analyzer.is_some() && !is_rootform {
            return;
        }

        let lints = &self.settings.passes.custom;
        let budget = || StepBudget::for_size(self.parsed.text.len()).into();
        let Some(custom) = CustomCheck::new(lints, file_type.language(), budget) else { return };
        let Some(document) = self.parsed.valid_document() else { return };

        let check_with = |grammar: Option<(&Schema, BodyId)>| {
            let mut values =
                RecordedValues(
                    |attribute: Node<'_>| {
                        if is_rootform { symbolic_value(attribute) } else { None }
                    },
                );
            let mut undecided = Omissions::default();
            let findings = custom.check_file(
                document.top_level(),
                BlockSchema::of(grammar),
                &mut values,
                &mut undecided,
            );
            (findings, undecided)
        };

        // If the file has its own schema, that schema takes precedence over the grammar of its language.
        let grammar = self.grammar();
        let (findings, undecided) = subject
            .with_schema(document, |schema, body| check_with(Some((schema, body))))
            .unwrap_or_else(|| check_with(grammar));

        report.diagnostics.extend(findings.into_iter().map(|finding| finding.diagnostic));
        omissions.extend(&undecided);
        custom.add_omission(omissions);
    }

    fn run_migrations(&self, subject: &Subject<'_>, report: &mut FileReport) {
        let migrations = &self.settings.passes.migrations;
        if migrations.is_empty() {
            return;
        }

        // In Terraform, a migration needs the whole module.
        let file_type = self.parsed.file_type;
        if file_type.semantics() == Semantics::Terraform {
            return;
        }

        let Some(document) = self.parsed.valid_document() else { return };
        let (language, grammar) = (file_type.language(), self.grammar());
        let mut check_with = |schema: Option<(&Schema, BodyId)>| {
            migration::check_file(migrations, language, document, grammar, schema, report);
        };
        if subject.with_schema(document, |schema, body| check_with(Some((schema, body)))).is_none()
        {
            check_with(None);
        }
    }

    /// Returns the diagnostic for a file that is not formatted, if the run checks that.
    fn check_format(&self, omissions: &mut Omissions) -> Option<Box<Diagnostic>> {
        let options = self.files.option::<Overrides>()?;
        if !options.checks_format {
            return None;
        }

        let style = style_of(self.path, self.config, self.files);
        check_formatting(self.path, self.parsed, &style, omissions, self.files)
    }

    /// Returns the built-in grammar of the language of the file.
    fn grammar(&self) -> Option<(&'static Schema, BodyId)> {
        self.analyzer?.grammar(self.path, self.files)
    }
}
