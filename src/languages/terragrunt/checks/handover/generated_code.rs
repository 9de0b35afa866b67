//! Reports the mistakes in generated code. Its text has no position, so they are at the header of the `generate` block.
//!
//! ```hcl
//! generate "outputs" {
//!   path      = "region.tf"
//!   if_exists = "overwrite"
//!   contents  = "output \"region\" { value = var.region }" # fails if the module has no such variable
//! }
//! ```

use super::HandoverMistakes;
use super::generated_secrets::uses_secret;
use super::repeated_blocks::find_repeats_within;
use super::unevaluated_code::reasons_to_list;
use super::unit_code::{CodeFile, UnitCode};
use crate::db::Files;
use crate::diagnostic::omission::UncheckedValues;
use crate::diagnostic::redact::SecretSource;
use crate::diagnostic::{Assumptions, Diagnostic, QuotedCode};
use crate::languages::terraform::deployment::FileGenerator;
use crate::languages::terraform::model::{
    ModuleFile, ModuleRequirements, Reference, SymbolKind, UNKNOWN_NAME,
};
use crate::languages::terraform::tool::Toolchain;
use crate::languages::terraform::typing::generated_code::CodeContext;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::languages::terragrunt::model::functions::own_function;
use crate::messages::{invalid_template, invalid_version, unknown_function, unknown_symbol};
use crate::providers::CORE;
use crate::source::file_types::Role;
use crate::source::path::relative_path;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::PathText;
use crate::version::MinorRelease;
use std::cell::OnceCell;
use std::iter::zip;
use std::path::Path;
use std::ptr;

/// A mistake in one version of a generated file.
struct CodeMistake {
    diagnostic: Diagnostic,
    /// What it is about, such as an address. With the lint, this identifies it in other versions and other units.
    subject: String,
    /// Whether Terraform certainly fails if it gets this version.
    is_certain: bool,
}

impl CodeMistake {
    /// Returns a mistake that is identified by the item of the file in which it is.
    fn in_item(
        diagnostic: Diagnostic,
        is_certain: bool,
        file: &ModuleFile,
        files: Files<'_>,
    ) -> Self {
        let span = diagnostic.span;
        let parsed = file.parsed(files);
        let owner = file.definitions.iter().find(|definition| definition.span.covers(span));
        let name = match parsed.document().and_then(|document| document.attribute_at(span)) {
            Some(attribute) => attribute.name(),
            None => parsed.text[span.range()].into(),
        };

        let subject = format!("{}.{name}", owner.map_or("", |owner| &owner.symbol.address));
        Self { diagnostic: diagnostic.with_subjects([&subject]), subject, is_certain }
    }

    fn is_same(&self, other: &Self) -> bool {
        self.diagnostic.lint == other.diagnostic.lint && self.subject == other.subject
    }
}

/// Checks the code of all `generate` blocks. The file that `remote_state` generates is checked in that block.
pub(super) fn check(code: &UnitCode<'_>, mistakes: &mut HandoverMistakes) {
    let is_elsewhere =
        |path: &Path| path.components().count() > 1 && Role::of_file(path).is_configuration();
    if code.copy.generated_files().any(|source| is_elsewhere(&source.name)) {
        mistakes.omissions.push(UncheckedValues::GeneratedElsewhere);
    }

    for file in &code.files {
        let Some(generator) = file.generator.filter(|generator| !generator.writes_backend) else {
            continue;
        };

        let check = FileCheck { code, file, generator, has_secret: OnceCell::new() };
        let by_version: Vec<_> = file
            .versions
            .iter()
            .map(|version| check.check_version(version, &mut mistakes.omissions))
            .collect();

        for (version, found) in zip(&file.versions, &by_version) {
            for mistake in &found.mistakes {
                // An unknown condition does not matter if each branch has the mistake.
                let is_in_every_version = by_version.iter().all(|others| {
                    others.mistakes.iter().any(|other| other.is_certain && other.is_same(mistake))
                });
                if !is_in_every_version || !file.is_certainly_loaded(code.copy) {
                    mistakes.omissions.push(UncheckedValues::UncertainCodeOfUnit);
                    continue;
                }

                let diagnostic =
                    check.at_header(mistake.diagnostic.clone(), version, &found.secrets);
                mistakes.failures.push(ConfigFailure {
                    generated_subject: Some(mistake.subject.clone()),
                    ..ConfigFailure::new(&generator.origin, diagnostic)
                });
            }
        }
    }
}

/// The mistakes in one version of a generated file. Their spans are in its text, and they can still quote its `secrets`.
struct VersionMistakes {
    mistakes: Vec<CodeMistake>,
    secrets: Vec<Span>,
}

/// The check of one generated file.
struct FileCheck<'a> {
    code: &'a UnitCode<'a>,
    file: &'a CodeFile<'a>,
    generator: &'a FileGenerator,
    has_secret: OnceCell<bool>,
}

impl FileCheck<'_> {
    fn check_version(
        &self,
        version: &ModuleFile,
        omissions: &mut Vec<UncheckedValues>,
    ) -> VersionMistakes {
        let code = self.code;
        let files = code.copy.files;

        // An unknown part can be what the syntax lacks.
        if version.is_broken() {
            let place = version.parsed(files).errors().next().map_or_default(|error| error.span);
            let diagnostic = invalid_template::generated_syntax(place).quoting_no_secret();
            let is_certain = !version.text(files).contains(UNKNOWN_NAME);
            let mistake = CodeMistake { diagnostic, subject: String::new(), is_certain };
            return VersionMistakes { mistakes: vec![mistake], secrets: Vec::new() };
        }

        let checked = self.context().check(version, &self.generator.path);
        omissions.extend(checked.omissions);
        omissions.extend(reasons_to_list(version, files));

        let mut mistakes = self.find_unknown_names(version);
        mistakes.extend(self.find_version_conflicts(version));

        let is_tool_known = || {
            let toolchain = Toolchain::of(code.module(), files);
            !toolchain.is_newer_than_tables() && !toolchain.is_before(MinorRelease::new(0, 12))
        };
        for diagnostic in checked.in_grammar.into_iter().chain(find_repeats_within(version, files))
        {
            mistakes.push(CodeMistake::in_item(diagnostic, is_tool_known(), version, files));
        }
        for diagnostic in checked.in_values {
            let is_schema_known = diagnostic.provider().is_none() || code.has_known_requirements();
            let is_certain =
                is_tool_known() && is_schema_known && code.is_evaluated(version, diagnostic.span);

            // The diagnostic moves to the `generate` block, where its provider, subject, and fix don't apply. So only
            // its text is kept, with the reason for a missing fix in its help.
            let text = explain_terragrunt_function(diagnostic, version, files).with_note_in_help();
            mistakes.push(CodeMistake::in_item(text, is_certain, version, files));
        }

        VersionMistakes { mistakes, secrets: checked.secrets }
    }

    fn context(&self) -> CodeContext<'_> {
        let others = self.code.files.iter().filter(|other| !ptr::eq(*other, self.file));
        let other_files = others.filter_map(CodeFile::only_version).collect();
        CodeContext { copy: self.code.copy, run: self.code.run(), other_files }
    }

    /// Finds the names that a file overrides or refers to, and that nothing defines.
    fn find_unknown_names(&self, version: &ModuleFile) -> Vec<CodeMistake> {
        let code = self.code;
        let mut mistakes = Vec::new();

        for definition in version.definitions.iter().filter(|_| version.role == Role::Override) {
            let symbol = &definition.symbol;
            if code.module().has_nothing_to_override(symbol) {
                let diagnostic = unknown_symbol::nothing_to_override(
                    definition.name,
                    symbol.kind.noun(),
                    symbol.full_name(),
                )
                .with_subjects([&symbol.address]);
                let (subject, is_certain) =
                    (symbol.address.to_string(), code.certainly_lacks(symbol));
                mistakes.push(CodeMistake { diagnostic, subject, is_certain });
            }
        }

        for Reference { symbol, span, .. } in code.undefined_references(version) {
            let mut diagnostic =
                unknown_symbol::in_generated_file(span, symbol.kind.noun(), symbol.full_name())
                    .with_subjects([&symbol.address]);

            if symbol.kind == SymbolKind::Local {
                diagnostic = diagnostic
                    .help(format!("to use a Terragrunt local, write `${{{}}}`", symbol.address));
            }

            // A secret without its quotes looks like a resource, but not like a name after `var.` or `local.`.
            if symbol.kind.is_named_value() {
                diagnostic = diagnostic.quoting_no_secret();
            }

            let is_certain = code.certainly_lacks(&symbol) && code.is_evaluated(version, span);
            mistakes.push(CodeMistake {
                diagnostic,
                subject: symbol.address.to_string(),
                is_certain,
            });
        }
        mistakes
    }

    /// Finds the version constraints of a file that contradict a constraint in the module or in a child module.
    fn find_version_conflicts(&self, version: &ModuleFile) -> Vec<CodeMistake> {
        let run = self.code.run();
        let mut mistakes = Vec::new();

        for demand in &ModuleRequirements::new([version]).demands {
            // An override file can replace the constraint.
            let is_in_force = run.requirements_of_root().demands.contains(demand);
            if !is_in_force || !demand.can_conflict() {
                continue;
            }
            let Some(other) = run.demands().find(|other| demand.excludes(other)) else { continue };

            let provider = (demand.address != CORE).then_some(&*demand.address);
            let [own, opposing] = [demand, other].map(|demand| demand.constraint.to_string());
            let repository = self.code.copy.files.repository(self.code.copy.module);
            let other_file = relative_path(&repository, &other.path).with_slashes();

            let diagnostic = invalid_version::conflict(demand.span, provider, &own, &opposing)
                .with_subjects([&demand.address])
                .help(format!("`{other_file}` requires `{opposing}`"));
            let is_certain =
                self.code.has_known_requirements() && !self.code.module().has_tofu_files();
            let subject = format!("{} {own} {opposing}", demand.address);
            mistakes.push(CodeMistake { diagnostic, subject, is_certain });
        }
        mistakes
    }

    /// Moves a diagnostic from the text of a `version` to the header of the generator. Its label names the line.
    fn at_header(
        &self,
        mut diagnostic: Diagnostic,
        version: &ModuleFile,
        secrets: &[Span],
    ) -> Diagnostic {
        let FileGenerator { origin, header, .. } = self.generator;
        let copy = self.code.copy;
        let parsed = version.parsed(copy.files);

        diagnostic.replace_fix_with_help();

        // Inference hides all values of generated code, but a message can still quote its source.
        let attribute =
            parsed.document().and_then(|document| document.attribute_at(diagnostic.span));
        let has_secret = *self.has_secret.get_or_init(|| uses_secret(origin, *header, copy));
        // The secret can also stand in a name or a label, unless that is close to a known name.
        let hides_names = has_secret && !diagnostic.assumptions.intersects(Assumptions::TYPO);
        let hidden = if hides_names {
            Some(Span::new(0, parsed.text.len()))
        } else {
            attribute
                .filter(|attribute| {
                    has_secret || secrets.iter().any(|secret| secret.overlaps(attribute.extent()))
                })
                .map(Node::value_span)
        };
        SecretSource { text: &parsed.text, secrets: hidden.as_slice() }.hide_texts(&mut diagnostic);

        let line = parsed.text[..diagnostic.span.start as usize].matches('\n').count() + 1;
        let mut moved = Diagnostic::new(diagnostic.lint, *header, &diagnostic.message)
            .label(format!("on line {line} of its `contents`"));
        if !hides_names || diagnostic.quoted_code == QuotedCode::NoSecret {
            moved = moved.with_subjects(diagnostic.subjects());
        }
        Diagnostic { help: diagnostic.help, ..moved }
    }
}

/// Replaces the `diagnostic` for an unknown function in a generated `file` if Terragrunt has that function.
fn explain_terragrunt_function(
    diagnostic: Diagnostic,
    file: &ModuleFile,
    files: Files<'_>,
) -> Diagnostic {
    if diagnostic.lint != unknown_function::NAME {
        return diagnostic;
    }
    let Some(function) = own_function(&file.text(files)[diagnostic.span.range()]) else {
        return diagnostic;
    };

    // The arguments are omitted, since the generated code has their values, which may be secret.
    let call =
        format!("{}({})", function.name, if function.parameters.is_empty() { "" } else { "…" });
    let interpolation = if function.returns_string() {
        format!("\"${{{call}}}\"")
    } else {
        format!("${{jsonencode({call})}}")
    };
    unknown_function::of_terragrunt(diagnostic.span, function.name, &interpolation)
}
