//! The steps of the check of one module: passes, built-in checks, types, custom lints and fixes.

use super::omissions;
use super::queries::Queries;
use crate::analysis::{EnabledPass, LintOptions, Passes, UnitFile};
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::omission::{GapReason, Omissions};
use crate::id::{FileId, Id};
use crate::languages::{Family, FileType};
use crate::lint_files::custom::CustomCheck;
use crate::messages::{invalid_index, unknown_attribute, unknown_symbol};
use crate::sort;
use crate::span::Span;
use crate::terraform::evaluation::ScenarioResults;
use crate::terraform::model::{Absence, Gap, Module, ModuleFile, SymbolKind, callers};
use crate::terraform::pass::{Analysis, Fixer, ModuleContext, ModulePass, ModuleQueries};
use crate::terraform::reporter::Reporter;
use crate::terraform::{checks, upgrade};
use crate::types::StepBudget;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::iter;

pub(super) struct ModuleCheck<'a> {
    analysis: &'a Analysis<'a>,
    queries: Queries<'a>,
    passes: &'a Passes,
    found: Reporter,
    /// The passes that add fixes after all diagnostics are known.
    fixers: Vec<(&'a EnabledPass, Fixer)>,
    omissions: &'a mut Omissions,
}

impl<'a> ModuleCheck<'a> {
    /// Returns the diagnostics in the module's own files, in the order of their spans.
    pub(super) fn run(
        analysis: &'a Analysis<'a>,
        passes: &'a Passes,
        omissions: &'a mut Omissions,
    ) -> Vec<UnitDiagnostic> {
        let queries = Queries::new(analysis);
        let mut check = Self {
            analysis,
            queries,
            passes,
            found: Reporter::default(),
            fixers: Vec::new(),
            omissions,
        };
        check.run_unit_passes();

        let needs_built_in = passes.need_analysis_of(Family::Terraform);
        if needs_built_in || passes.of_type::<ModulePass>().next().is_some() {
            let fragment = check.recognize_fragment();
            let module = fragment.as_ref().unwrap_or(analysis.module);
            check.run_module_passes(module);
            if needs_built_in {
                check.run_built_in_checks(module);
                check.add_type_errors();
            }
            omissions::add_all(module, &check.queries, check.omissions);
        }
        check.run_custom_lints();

        if let Some(typing) = analysis.typing_if_inferred() {
            check.omissions.extend(&typing.omissions);
            let scenarios = ScenarioResults::of(&analysis.module.directory, analysis.files);
            check.omissions.extend(&scenarios.omissions);
        }

        let mut found = check.found.into_diagnostics();
        found.retain(|found| analysis.module.files[found.file].is_own());
        sort::by_key(&mut found, |found| found.diagnostic.span);

        // A pass that has run for several sets of options has registered its fixer each time.
        check.fixers.dedup_by_key(|(enabled, _)| enabled.lint);
        for (enabled, fixer) in check.fixers {
            let mut context =
                ModuleContext::new(analysis.module, &check.queries, passes.options_of(enabled));
            context.migrations = &passes.migrations;
            context.add_fixes(enabled.lint, fixer, &mut found);
        }

        if let Some(run) = analysis.files.option() {
            let options = LintOptions::none(&passes.options);
            let context = ModuleContext::new(analysis.module, &check.queries, options);
            upgrade::complete(run, &context, &mut found);
        }
        found
    }

    fn run_unit_passes(&mut self) {
        let Analysis { module, sources, .. } = *self.analysis;

        let mut valid_files = Vec::new();
        for (index, file) in FileId::enumerate(&module.files).filter(|(_, file)| file.is_own()) {
            if let Some(document) = sources.valid_document(index) {
                valid_files.push(UnitFile { index, path: &file.path, document });
            }
        }
        self.found.extend(self.passes.run_on_unit(Family::Terraform, &valid_files, &self.queries));
    }

    /// Recognizes a fragment: a directory that uses variables but defines none, probably because another
    /// program combines it with other files.
    ///
    /// Reports the fragment once. Returns a copy of the module that is marked as incomplete, so that its
    /// undefined names are not reported one by one.
    fn recognize_fragment(&mut self) -> Option<Module> {
        let Analysis { module, files, .. } = *self.analysis;
        let (file, reference) = self.queries.references().sign_of_fragment(module)?;

        // The missing variables are probably in a file that is generated here, not in another directory.
        if !module.may_be_overridden() && module.absence("variable") == Absence::Unlikely {
            return None;
        }

        // A directory that Terragrunt runs or that a module calls is used as a whole module.
        if module.is_deployed || !callers(&module.directory, files).is_empty() {
            return None;
        }

        if module.is_complete {
            let diagnostic = unknown_symbol::fragment(reference.span);
            self.found.report(file, diagnostic);
        }

        let mut fragment = Module::clone(module);
        fragment.add_gap(Gap::unknown(GapReason::Fragment));
        Some(fragment)
    }

    fn run_module_passes(&mut self, module: &Module) {
        let files = self.analysis.files;
        let by_file = self.passes.has_mixed_options.then(|| {
            let of_file =
                |file: &ModuleFile| files.engine().passes(&mut iter::once(&*file.path), files);
            module.files.iter().map(of_file).collect::<Vec<_>>()
        });

        for (enabled, pass) in self.passes.of_type() {
            let Some(by_file) = by_file.as_ref().filter(|_| !enabled.option_entries.is_empty())
            else {
                let found = self.run_module_pass(enabled, pass, module, self.passes);
                self.found.extend(found);
                continue;
            };

            // The pass runs once for each set of options, and only counts in the files that have that set.
            for (index, passes) in by_file.iter().enumerate() {
                let has_these_options = |file: FileId| by_file[file].options == passes.options;
                if !FileId::all(index).any(has_these_options) {
                    let found = self.run_module_pass(enabled, pass, module, passes);
                    self.found
                        .extend(found.into_iter().filter(|found| has_these_options(found.file)));
                }
            }
        }
    }

    /// Runs a pass with the options in `settings`.
    fn run_module_pass(
        &mut self,
        enabled: &'a EnabledPass,
        ModulePass(check): &ModulePass,
        module: &Module,
        settings: &Passes,
    ) -> Vec<UnitDiagnostic> {
        let mut context = ModuleContext::new(module, &self.queries, settings.options_of(enabled));
        context.migrations = &settings.migrations;
        check(&context);
        self.fixers.extend(context.fixer().map(|fixer| (enabled, fixer)));
        context.into_diagnostics()
    }

    fn run_built_in_checks(&mut self, module: &Module) {
        let Analysis { sources, files, .. } = *self.analysis;
        self.found.extend(checks::check(module, sources, &self.queries, files));
    }

    /// Adds the mistakes that inference has found, unless a pass has reported them.
    fn add_type_errors(&mut self) {
        let Analysis { module, files, .. } = *self.analysis;
        let typing = self.analysis.typing();
        let scenarios = ScenarioResults::of(&module.directory, files);

        // `unknown-symbol` reports the outputs that a local module does not have.
        let output_starts = LazyCell::new(|| uses_of_unknown_outputs(module, &self.queries));
        self.found.report_type_errors(typing, &scenarios, module, files, |file, diagnostic| {
            let Span { start, end } = diagnostic.span;
            ![unknown_attribute::NAME, invalid_index::NAME].contains(&diagnostic.lint)
                || output_starts.range((file, start)..(file, end)).next().is_none()
        });
    }

    /// Adds the diagnostics of custom lints. A lint reports each place once: a diagnostic that holds for all
    /// inputs is preferred, and otherwise the one from the first scenario.
    fn run_custom_lints(&mut self) {
        let Analysis { module, sources, files, .. } = *self.analysis;
        let language = FileType::TERRAFORM.language.name;
        let budget = || StepBudget::for_size(sources.size()).into();
        let Some(check) = CustomCheck::new(&self.passes.custom, language, budget) else { return };

        let for_all_inputs = self.analysis.typing().check_custom(&check, sources, files);
        let scenarios = ScenarioResults::of(&module.directory, files);
        let all = for_all_inputs.into_iter().chain(scenarios.custom_diagnostics.iter().cloned());

        all.for_each(|found| self.found.report_once(found));
        check.add_omission(self.omissions);
    }
}

/// Returns the file and the start of each `output` in `module.name.output` that a local module lacks.
fn uses_of_unknown_outputs(module: &Module, queries: &Queries<'_>) -> BTreeSet<(FileId, u32)> {
    let mut starts = BTreeSet::new();
    for required in queries.references().required_outputs(module) {
        if let Some(call) = module.named(SymbolKind::Module, &[required.call])
            && let Some(source) = call.source()
            && source.local_path().is_some()
            && let Some(called) = queries.called(call)
            && called.named(SymbolKind::Output, &[&required.output.name]).is_none()
        {
            starts.insert((required.file, required.output.span.start));
        }
    }
    starts
}
