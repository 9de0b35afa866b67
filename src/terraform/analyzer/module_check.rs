//! The steps of the check of one module: passes, built-in checks, types, custom lints and fixes.

use super::omissions;
use super::queries::Queries;
use crate::analysis::custom::CustomCheck;
use crate::analysis::{EnabledPass, Passes, UnitFile};
use crate::diagnostic::FileDiagnostic;
use crate::languages::{Family, FileType};
use crate::messages::{invalid_index, unknown_attribute, unknown_symbol};
use crate::omission::Omissions;
use crate::span::Span;
use crate::terraform::checks;
use crate::terraform::model::{Gap, Module, ModuleFile, SymbolKind, callers};
use crate::terraform::pass::{Analysis, Fixer, ModuleContext, ModulePass, ModuleQueries};
use crate::terraform::typing::ScenarioResults;
use crate::types::StepBudget;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::iter;

pub(super) struct ModuleCheck<'a> {
    analysis: &'a Analysis<'a>,
    queries: Queries<'a>,
    passes: &'a Passes,
    found: Vec<FileDiagnostic>,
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
    ) -> Vec<FileDiagnostic> {
        let queries = Queries::new(analysis);
        let mut check =
            Self { analysis, queries, passes, found: Vec::new(), fixers: Vec::new(), omissions };
        check.run_unit_passes();

        let needs_built_in = passes.need_analysis_of(Family::Terraform, analysis.files);
        if needs_built_in || passes.of_type::<ModulePass>().next().is_some() {
            let fragment = check.recognize_fragment();
            let module = fragment.as_ref().unwrap_or(analysis.module);
            check.run_module_passes(module);
            if needs_built_in {
                check.run_built_in_checks(module);
                check.add_type_errors();
            }
            omissions::add_all(module, &check.queries, check.omissions, analysis.files);
        }
        check.run_custom_lints();

        if let Some(typing) = analysis.typing_if_inferred() {
            check.omissions.extend(&typing.omissions);
            check
                .omissions
                .extend(&ScenarioResults::of(&analysis.module.directory, analysis.files).omissions);
        }

        check.found.retain(|found| analysis.module.files[found.file].is_own());
        check.found.sort_by_key(|found| found.diagnostic.span);
        check.add_fixes();
        check.found
    }

    fn run_unit_passes(&mut self) {
        let Analysis { module, sources, .. } = *self.analysis;

        let mut valid_files = Vec::new();
        for (index, file) in module.files.iter().enumerate().filter(|(_, file)| file.is_own()) {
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

        // A directory that Terragrunt runs or that a module calls is used as a whole module.
        if module.is_deployed || !callers(&module.directory, files).is_empty() {
            return None;
        }

        if module.is_complete {
            let diagnostic = unknown_symbol::fragment(reference.span);
            self.found.push(FileDiagnostic { file, diagnostic });
        }

        let mut fragment = Module::clone(module);
        fragment.add_gap(Gap::unknown("it uses variables but defines none"));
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
                let has_these_options = |file: usize| by_file[file].options == passes.options;
                if !(0..index).any(has_these_options) {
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
    ) -> Vec<FileDiagnostic> {
        let context = ModuleContext::new(module, &self.queries, settings.options_of(enabled));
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

        let errors = typing.diagnostics(&scenarios, module, files);
        if errors.is_empty() {
            return;
        }

        // `unknown-symbol` reports the outputs that a local module does not have.
        let output_starts = self.uses_of_unknown_outputs();
        let is_about_output = |FileDiagnostic { file, diagnostic }: &FileDiagnostic| {
            let Span { start, end } = diagnostic.span;
            [unknown_attribute::NAME, invalid_index::NAME].contains(&diagnostic.lint)
                && output_starts.range((*file, start)..(*file, end)).next().is_some()
        };

        let reported: HashSet<_> = self.found.iter().map(Identity::of).collect();
        let mut seen = HashSet::default();
        for error in errors {
            let identity = Identity::of(&error);
            if is_about_output(&error) || reported.contains(&identity) {
                continue;
            }
            // Inference visits the body of a loop for each element, and so can repeat an error.
            if seen.insert((identity, error.diagnostic.message.clone())) {
                self.found.push(error);
            }
        }
    }

    /// Returns the file and the start of each `output` in `module.name.output` that a local module lacks.
    fn uses_of_unknown_outputs(&self) -> BTreeSet<(usize, u32)> {
        let module = self.analysis.module;

        let mut starts = BTreeSet::new();
        for required in self.queries.references().required_outputs(module) {
            if let Some(call) = module.named(SymbolKind::Module, &[required.call])
                && let Some(source) = call.source()
                && source.local_path().is_some()
                && let Some(called) = self.queries.called(call)
                && called.named(SymbolKind::Output, &[&required.output.name]).is_none()
            {
                starts.insert((required.file, required.output.span.start));
            }
        }
        starts
    }

    /// Adds the diagnostics of custom lints. A lint reports each place once: a diagnostic that holds for all
    /// inputs is preferred, and otherwise the one from the first scenario.
    fn run_custom_lints(&mut self) {
        let Analysis { module, sources, files, .. } = *self.analysis;
        let language = FileType::TERRAFORM.language.name;
        let budget = || StepBudget::for_size(sources.size()).into();
        let Some(check) = CustomCheck::new(&self.passes.custom, language, budget) else { return };

        let for_all_inputs = self.analysis.typing().check_custom(&check, sources);
        let scenarios = ScenarioResults::of(&module.directory, files);
        let all = for_all_inputs.into_iter().chain(scenarios.custom_diagnostics.iter().cloned());

        let mut seen = HashSet::default();
        self.found.extend(all.filter(|found| seen.insert(Identity::of(found))));
        check.add_omission(self.omissions);
    }

    fn add_fixes(&mut self) {
        for &(enabled, fixer) in &self.fixers {
            let options = self.passes.options_of(enabled);
            let context = ModuleContext::new(self.analysis.module, &self.queries, options);
            context.add_fixes(enabled.lint, fixer, &mut self.found);
        }
    }
}

/// The key by which repeated diagnostics are recognized, even if their messages differ.
#[derive(PartialEq, Eq, Hash)]
struct Identity {
    file: usize,
    span: Span,
    lint: &'static str,
}

impl Identity {
    fn of(FileDiagnostic { file, diagnostic }: &FileDiagnostic) -> Self {
        Self { file: *file, span: diagnostic.span, lint: diagnostic.lint }
    }
}
