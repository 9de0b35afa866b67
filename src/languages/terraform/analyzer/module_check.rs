//! The steps of the check of one module: passes, built-in checks, types, custom lints and fixes.

use super::omissions;
use super::queries::CachedQueries;
use crate::db::Files;
use crate::diagnostic::omission::{GapReason, Omissions};
use crate::diagnostic::{Diagnostic, Location, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::interface::{EnabledPass, EnabledPasses, LintOptions, UnitFile};
use crate::languages::lint_files::custom::CustomCheck;
use crate::languages::terraform::evaluation::ScenarioResults;
use crate::languages::terraform::model::{
    Module, ModuleFile, ModuleGap, ModuleReferences, NameAbsence, Symbol, SymbolKind,
    missing_generated_files,
};
use crate::languages::terraform::pass::{
    ModuleAnalysis, ModuleContext, ModuleFixer, ModulePass, ModuleQueries,
};
use crate::languages::terraform::purpose::is_run_by_others;
use crate::languages::terraform::typing::reporter::ModuleReporter;
use crate::languages::terraform::{checks, upgrade};
use crate::messages::{invalid_index, unknown_attribute, unknown_symbol};
use crate::semantic::types::StepBudget;
use crate::source::file_types::{Family, Language};
use crate::span::Span;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::iter;
use std::sync::Arc;

/// The state of the check of one module.
pub(super) struct ModuleCheck<'a> {
    analysis: &'a ModuleAnalysis<'a>,
    queries: CachedQueries<'a>,
    passes: &'a EnabledPasses,
    reporter: ModuleReporter,
    /// The passes that add fixes after all diagnostics are known.
    fixers: Vec<(&'a EnabledPass, ModuleFixer)>,
    omissions: &'a mut Omissions,
}

impl<'a> ModuleCheck<'a> {
    /// Returns the diagnostics in the module's own files, in the order of their spans.
    pub(super) fn run(
        analysis: &'a ModuleAnalysis<'a>,
        passes: &'a EnabledPasses,
        omissions: &'a mut Omissions,
    ) -> Vec<UnitDiagnostic> {
        let mut check = Self {
            analysis,
            queries: CachedQueries::new(analysis),
            passes,
            reporter: ModuleReporter::default(),
            fixers: Vec::new(),
            omissions,
        };

        check.run_unit_passes();
        check.run_semantic_checks();
        check.run_custom_lints();
        check.add_omissions_of_inference();
        check.finish()
    }

    /// Runs the passes that only need the syntax of all files of the module.
    fn run_unit_passes(&mut self) {
        let ModuleAnalysis { module, sources, .. } = *self.analysis;

        let mut valid_files = Vec::new();
        for (index, file) in FileId::enumerate(&module.files) {
            if file.is_own()
                && let Some(document) = sources.valid_document(index)
            {
                valid_files.push(UnitFile { index, path: &file.path, document });
            }
        }

        let diagnostics = self.passes.run_on_unit(Family::Terraform, &valid_files, &self.queries);
        self.reporter.extend(diagnostics);
    }

    /// Runs the enabled passes and built-in checks that need the model of the module.
    fn run_semantic_checks(&mut self) {
        let needs_built_in_checks = self.passes.need_analysis_of(Family::Terraform);
        if !needs_built_in_checks && self.passes.of_type::<ModulePass>().next().is_none() {
            return;
        }

        let fragment = self.check_fragment();
        let module = fragment.as_ref().unwrap_or(self.analysis.module);

        self.run_module_passes(module);
        if needs_built_in_checks {
            self.run_built_in_checks(module);
            self.add_type_errors();
        }
        omissions::add_module_omissions(module, &self.queries, self.omissions);
    }

    /// Reports the module once if it is a fragment: a directory that uses variables but defines none, probably because
    /// another program combines it with other files.
    ///
    /// Returns a copy of a fragment that is marked as incomplete, so that its undefined names are not reported one
    /// by one.
    fn check_fragment(&mut self) -> Option<Module> {
        let ModuleAnalysis { module, files, .. } = *self.analysis;
        let uses = self.queries.references().fragment_evidence(module);
        let (file, reference) = uses.first()?;
        if is_whole_module(module, files) {
            return None;
        }

        // With `generated-files`, the team has listed all files that a build adds.
        let value = find_value_of_used_variable(module, self.queries.references(), files);
        if value.is_some() && missing_generated_files(&module.directory, files).is_some() {
            return None;
        }

        if module.is_complete {
            let local = module.find_by_names(SymbolKind::Local, &[reference.symbol.name()]);
            // In `name = lower(var.name)`, `local.name` would be a cycle.
            let local =
                local.filter(|local| local.file != *file || !local.span.covers(reference.span));
            let local = local.map(|local| &*local.symbol.address);
            let variable = &reference.symbol.address;
            let diagnostic = unknown_symbol::fragment(reference.span, variable, local);

            // Fragments have neither a variable file nor a `main.tf`, but a generated file may declare the variables.
            let has_main_file = module.configuration_files().any(|(_, file)| &*file.stem == "main");
            let diagnostic = match value {
                _ if !module.missing_files.is_empty() => diagnostic.advice(),
                Some(value) => diagnostic.related_at(value, "a variable file sets one here"),
                None => diagnostic.advice_if(!has_main_file),
            };
            let places = uses.iter().map(|(file, reference)| (*file, reference.span));
            self.reporter.extend(diagnostic.at_first_of(places));
        }

        let mut fragment = Module::clone(module);
        fragment.add_missing_file(ModuleGap::unknown(GapReason::Fragment));
        Some(fragment)
    }

    /// Runs the passes that need the model of the module.
    fn run_module_passes(&mut self, module: &Module) {
        let settings_by_file = self.settings_by_file(module);

        for (enabled, pass) in self.passes.of_type() {
            if let Some(settings_by_file) = &settings_by_file
                && !enabled.option_entries.is_empty()
            {
                self.run_pass_per_option_set(enabled, pass, module, settings_by_file);
            } else {
                let diagnostics = self.run_module_pass(enabled, pass, module, self.passes);
                self.reporter.extend(diagnostics);
            }
        }
    }

    /// Returns the settings of each file of the module, or `None` if the options of lints are the same in all files.
    fn settings_by_file(&self, module: &Module) -> Option<Vec<Arc<EnabledPasses>>> {
        if !self.passes.has_mixed_options {
            return None;
        }

        let files = self.analysis.files;
        let settings_of =
            |file: &ModuleFile| files.engine().passes(&mut iter::once(&*file.path), files);
        Some(module.files.iter().map(settings_of).collect())
    }

    /// Runs a pass once for each distinct set of options. Each run only reports in the files that have its options.
    fn run_pass_per_option_set(
        &mut self,
        enabled: &'a EnabledPass,
        pass: &ModulePass,
        module: &Module,
        settings_by_file: &[Arc<EnabledPasses>],
    ) {
        for (index, settings) in settings_by_file.iter().enumerate() {
            let has_these_options =
                |file: FileId| settings_by_file[file].options == settings.options;
            let has_run_for_earlier_file = FileId::all(index).any(has_these_options);
            if has_run_for_earlier_file {
                continue;
            }

            let mut diagnostics = self.run_module_pass(enabled, pass, module, settings);
            diagnostics.retain(|diagnostic| has_these_options(diagnostic.file));
            self.reporter.extend(diagnostics);
        }
    }

    /// Runs a pass with the options in `settings`.
    fn run_module_pass(
        &mut self,
        enabled: &'a EnabledPass,
        ModulePass(check): &ModulePass,
        module: &Module,
        settings: &EnabledPasses,
    ) -> Vec<UnitDiagnostic> {
        let mut context = ModuleContext::new(module, &self.queries, settings.options_of(enabled));
        context.migrations = &settings.migrations;
        check(&context);

        self.omissions.extend(context.omissions.get_mut());
        if let Some(fixer) = context.fixer() {
            self.fixers.push((enabled, fixer));
        }
        context.into_diagnostics()
    }

    fn run_built_in_checks(&mut self, module: &Module) {
        let ModuleAnalysis { sources, files, .. } = *self.analysis;
        self.reporter.extend(checks::check(module, sources, &self.queries, files));
    }

    /// Adds the mistakes that inference has found, unless a pass has reported them.
    fn add_type_errors(&mut self) {
        let ModuleAnalysis { module, files, .. } = *self.analysis;
        let typing = self.analysis.typing();
        let scenarios = ScenarioResults::of(&module.directory, files);

        // If a local module lacks the output in `module.db.hots`, `unknown-symbol` has reported the name.
        // Inference must not report it again as an unknown attribute.
        let unknown_outputs = LazyCell::new(|| find_unknown_outputs(module, &self.queries));
        let is_wanted = |file: FileId, diagnostic: &Diagnostic| {
            if !matches!(diagnostic.lint, unknown_attribute::NAME | invalid_index::NAME) {
                return true;
            }
            let Span { start, end } = diagnostic.span;
            unknown_outputs.range((file, start)..(file, end)).next().is_none()
        };
        self.reporter.report_type_errors(typing, &scenarios.findings, module, files, is_wanted);
    }

    /// Adds the diagnostics of custom lints.
    fn run_custom_lints(&mut self) {
        let ModuleAnalysis { module, sources, files, .. } = *self.analysis;
        let language = Language::Terraform;
        let budget = || StepBudget::for_size(sources.size()).into();
        let Some(check) = CustomCheck::new(&self.passes.custom, language, budget) else { return };

        let scenarios = ScenarioResults::of(&module.directory, files);
        let general_diagnostics =
            self.analysis.typing().check_custom(&check, sources, &scenarios, self.omissions, files);
        let scenario_diagnostics = scenarios.custom_diagnostics.iter().cloned();

        // A lint reports each span once. A diagnostic that holds for all inputs comes first, so it is preferred.
        for diagnostic in general_diagnostics.into_iter().chain(scenario_diagnostics) {
            self.reporter.report_once(diagnostic);
        }

        check.add_omission(self.omissions);
    }

    /// Adds what inference and the scenarios have left unchecked, if any check has needed them.
    fn add_omissions_of_inference(&mut self) {
        let Some(typing) = self.analysis.typing_if_inferred() else { return };
        self.omissions.extend(&typing.omissions);

        let scenarios = ScenarioResults::of(&self.analysis.module.directory, self.analysis.files);
        self.omissions.extend(&scenarios.omissions);
    }

    /// Sorts the diagnostics, and adds the fixes that depend on all of them.
    fn finish(self) -> Vec<UnitDiagnostic> {
        let Self { analysis, queries, passes, reporter, mut fixers, .. } = self;
        let module = analysis.module;

        let mut diagnostics = reporter.into_diagnostics();
        diagnostics.retain(|diagnostic| module.files[diagnostic.file].is_own());
        diagnostics.sort_by_key(|UnitDiagnostic { diagnostic, .. }| diagnostic.span);

        // A pass that has run for several sets of options has registered its fixer each time.
        fixers.dedup_by_key(|(enabled, _)| enabled.lint);
        for (enabled, fixer) in fixers {
            let mut context = ModuleContext::new(module, &queries, passes.options_of(enabled));
            context.migrations = &passes.migrations;
            context.add_fixes(enabled.lint, fixer, &mut diagnostics);
        }

        if let Some(upgrade_run) = analysis.files.option() {
            let context = ModuleContext::new(module, &queries, LintOptions::none(&passes.options));
            upgrade::apply_upgrade_steps(upgrade_run, &context, &mut diagnostics);
        }
        diagnostics
    }
}

/// Checks whether a directory that defines no variables is still meant to be run as it is.
fn is_whole_module(module: &Module, files: Files<'_>) -> bool {
    // The missing variables are probably in a file that is generated here, not in another directory.
    if !module.may_be_overridden() && module.absence("variable") == NameAbsence::Unlikely {
        return true;
    }

    is_run_by_others(module, files)
}

/// Returns the first place where a variable file of the `module` sets a variable that its code uses.
fn find_value_of_used_variable(
    module: &Module,
    references: &ModuleReferences,
    files: Files<'_>,
) -> Option<Location> {
    let symbols = references.all().map(|(_, reference)| &reference.symbol);
    let used_names: BTreeSet<&str> =
        symbols.filter(|symbol| symbol.kind == SymbolKind::Variable).map(Symbol::name).collect();

    module.files.iter().find_map(|file| {
        let value = file.values.iter().find(|value| used_names.contains(&*value.name.name))?;
        Some(Location { file: Some(files.get(&file.path)), span: value.name.span })
    })
}

/// Returns the file and the start of each `output` in `module.name.output` that a local module lacks.
fn find_unknown_outputs(module: &Module, queries: &CachedQueries<'_>) -> BTreeSet<(FileId, u32)> {
    let mut starts = BTreeSet::new();
    for required in queries.references().required_outputs(module) {
        if let Some(call) = module.find_by_names(SymbolKind::Module, &[required.call])
            && let Some(source) = call.source()
            && source.local_path().is_some()
            && let Some(child) = queries.child_module_of(call)
            && child.find_by_names(SymbolKind::Output, &[&required.output.name]).is_none()
        {
            starts.insert((required.file, required.output.span.start));
        }
    }
    starts
}
