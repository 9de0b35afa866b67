//! The stored result of checking one module.
//!
//! A module is first checked with its own files. Files elsewhere can refute a diagnostic, that is, show that
//! it is wrong: a Terragrunt unit can generate a variable that seems undefined, and a module that shares a
//! file can use a variable that seems unused. The repository is only searched for such files if there is a
//! diagnostic that they could change.

use super::module_check::ModuleCheck;
use super::secrets::InferredSecrets;
use crate::db::{Derived, Files};
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedValues};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::interface::{EnabledPasses, MemberReport};
use crate::languages::terraform::deployment::deployed;
use crate::languages::terraform::evaluation::{ScenarioResults, evaluated_callers};
use crate::languages::terraform::model::{Module, ModuleSources};
use crate::languages::terraform::pass::ModuleAnalysis;
use crate::languages::terraform::purpose::may_be_run_by_unit;
use crate::languages::terraform::typing::ModuleInterface;
use crate::source::file_types::Family;
use foldhash::HashSet;
use std::path::Path;
use std::sync::Arc;

/// A module with the diagnostics that it has if no other module shares its files.
pub(super) struct CheckedModule {
    pub(super) module: Arc<Module>,
    /// The report of each file of `module`, with the diagnostics in the order of their spans.
    pub(super) members: Vec<MemberReport>,
    pub(super) omissions: Omissions,
    /// Its secrets, if the check has inferred the types.
    pub(super) secrets: Option<Arc<InferredSecrets>>,
    /// The lints whose diagnostics nothing outside of the module can refute.
    self_contained_lints: Vec<&'static str>,
}

impl Derived for CheckedModule {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let passes = files.engine().passes(&mut module.files.iter().map(|file| &*file.path), files);
        if files.frees_units() && passes.need_analysis_of(Family::Terraform) {
            check_callers(&module, files);
        }

        let mut checked = Self::check_with_relevant_files(&module, &passes, files);
        checked.add_mapped_calls(&passes, files);

        checked.cache_results_that_need_syntax(&module, files);
        module.release(files);

        checked
    }
}

impl CheckedModule {
    /// Checks a module, and only searches for files that Terragrunt adds if they could change the result.
    fn check_with_relevant_files(
        module: &Arc<Module>,
        passes: &EnabledPasses,
        files: Files<'_>,
    ) -> Self {
        let sources = ModuleSources::new(module, files);
        let analysis = ModuleAnalysis::new(module, &sources, files);

        // Terragrunt may generate the definition of an undefined name. The search is then needed in any case,
        // so a first check without the added files could be wasted.
        let has_undefined_name = passes.need_analysis_of(Family::Terraform)
            && analysis.references().undefined_references(module).next().is_some();

        let mut without_added_files = None;
        if !has_undefined_name {
            let checked = Self::check_analysis(&analysis, passes);
            if !checked.diagnostics().any(|diagnostic| checked.may_depend_on_others(diagnostic)) {
                return checked;
            }
            without_added_files = Some(checked);
        }

        let Some(extended) = deployed::with_added_files(module, files) else {
            return without_added_files.unwrap_or_else(|| Self::check_analysis(&analysis, passes));
        };

        let extended = Arc::new(extended);
        let mut checked = Self::check(&extended, passes, files);
        if has_undefined_name {
            let references = analysis.references().undefined_references(module);
            let symbols = references.map(|(_, reference)| &reference.symbol).collect();
            if deployed::is_any_added_by_only_some(&symbols, module, files) {
                checked.omissions.add(OmissionKind::Values, UncheckedValues::NameOfSomeUnits, None);
            }
            if deployed::has_input_for_any(&symbols, &extended, files) {
                checked.omissions.add(
                    OmissionKind::Values,
                    UncheckedValues::InputOfAddedVariable,
                    None,
                );
            }
        }
        checked
    }

    /// Checks a module with exactly the files that it has.
    fn check(module: &Arc<Module>, passes: &EnabledPasses, files: Files<'_>) -> Self {
        let sources = ModuleSources::new(module, files);
        Self::check_analysis(&ModuleAnalysis::new(module, &sources, files), passes)
    }

    /// Like [`Self::check`], but uses what `analysis` has already computed.
    fn check_analysis(analysis: &ModuleAnalysis<'_>, passes: &EnabledPasses) -> Self {
        let module = analysis.module;
        let mut checked = Self {
            module: Arc::clone(module),
            members: vec![MemberReport::default(); module.files.len()],
            omissions: Omissions::default(),
            secrets: None,
            self_contained_lints: passes.self_contained(),
        };
        if module.files.is_empty() {
            return checked;
        }

        let diagnostics = ModuleCheck::run(analysis, passes, &mut checked.omissions);
        for UnitDiagnostic { file, diagnostic } in diagnostics {
            checked.members[file].diagnostics.push(diagnostic);
        }
        // The diagnostics are kept for the whole run, and most lists have spare capacity.
        for member in &mut checked.members {
            member.diagnostics.shrink_to_fit();
        }

        if let Some(typing) = analysis.typing_if_inferred() {
            checked.secrets = Some(Arc::new(InferredSecrets::of(typing)));
        }
        checked
    }

    /// Checks the module again with the modules that the source map gives to its calls. The further diagnostics are
    /// warnings without fixes, since a checkout may differ from the version that a call names.
    fn add_mapped_calls(&mut self, passes: &EnabledPasses, files: Files<'_>) {
        if self.module.mapped_directories(files).is_empty() {
            return;
        }

        let mut module = Module::clone(&self.module);
        module.uses_source_map = true;
        let mapped = Self::check(&Arc::new(module), passes, files);

        for (member, mapped_member) in self.members.iter_mut().zip(mapped.members) {
            let sites: HashSet<_> =
                member.diagnostics.iter().map(|known| (known.lint, known.span)).collect();
            let new_diagnostics = mapped_member
                .diagnostics
                .into_iter()
                .filter(|diagnostic| !sites.contains(&(diagnostic.lint, diagnostic.span)));

            member.diagnostics.extend(new_diagnostics.map(Diagnostic::in_mapped_checkout));
            member.diagnostics.sort_by_key(|diagnostic| diagnostic.span);
        }
        self.omissions = mapped.omissions;
        self.secrets = mapped.secrets;
    }

    /// Computes and caches the other results that need the syntax of a module, before that syntax is freed.
    fn cache_results_that_need_syntax(&self, module: &Module, files: Files<'_>) {
        for file in module.files.iter().filter(|file| files.is_requested(&file.path)) {
            files.engine().file_report(&file.path, files);
        }

        // Without a cached interface, its users would have to infer the types again.
        let has_inferred_types = self.secrets.is_some();
        if has_inferred_types && may_need_interface(module, files) {
            ModuleInterface::of(&module.directory, files);
        }
    }

    /// Checks whether files outside of the module may show that a diagnostic is wrong.
    pub(super) fn is_refutable(&self, diagnostic: &Diagnostic) -> bool {
        !self.self_contained_lints.contains(&diagnostic.lint)
    }

    /// Checks whether files outside of the module may show that a diagnostic or its fix is wrong.
    pub(super) fn may_depend_on_others(&self, diagnostic: &Diagnostic) -> bool {
        self.is_refutable(diagnostic) || diagnostic.fix.is_some()
    }

    fn diagnostics(&self) -> impl Iterator<Item = &Diagnostic> {
        self.members.iter().flat_map(|member| &member.diagnostics)
    }
}

/// Checks whether a caller, a Terragrunt unit, a test or a variable file may ask for the interface of a module.
fn may_need_interface(module: &Module, files: Files<'_>) -> bool {
    // A module without a backend may have callers.
    if !module.has_backend() {
        return true;
    }

    let has_tests_or_variable_files = module.files.iter().any(|file| !file.role.is_configuration());
    if has_tests_or_variable_files
        || ScenarioResults::of(&module.directory, files).has_external_files()
    {
        return true;
    }

    // A Terragrunt unit compares its inputs with the variables.
    module.has_variables() && may_be_run_by_unit(&module.directory, files)
}

/// Checks the requested callers of a module before the module itself. The module is evaluated with the
/// arguments of its callers, so it needs their types, which are freed at the end of their checks.
fn check_callers(module: &Module, files: Files<'_>) {
    for caller in evaluated_callers(module, files) {
        if files.get::<Module>(&caller).files.iter().any(|file| files.is_requested(&file.path)) {
            files.prefetch::<CheckedModule>(&caller);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::languages::terraform::typing::Typing;
    use crate::project::{Overrides, Project};

    #[test]
    fn types_are_only_inferred_for_a_lint_that_needs_them() {
        let infers = |lint: &str| {
            let directory = tempfile::tempdir().unwrap();
            let root = directory.path().canonicalize().unwrap();
            let config = format!("[lints]\nall = \"allow\"\n{lint} = \"warn\"\n");
            std::fs::write(root.join("rf-lint.toml"), config).unwrap();
            let path = &root.join("main.tf");
            std::fs::write(path, "output \"a\" {\n  value = [1]\n}\n").unwrap();
            let mut project = Project::open(&[root], Overrides::default()).unwrap();
            project.check();
            !project.workspace().files().readers::<Typing>(&[path]).is_empty()
        };
        assert!(infers("wrong-type"));
        assert!(!infers("unpinned-provider"));
        assert!(!infers("legacy-lookup"));
    }
}
