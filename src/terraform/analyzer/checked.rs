//! The check of one module: its passes, its types and its other rules.
//!
//! A module is first checked with its own files. Only if that finds something is the repository
//! searched for what can refute it: Terragrunt units, and modules that share its files.

use super::queries::Queries;
use super::{deployed, omissions};
use crate::analysis::custom::CustomCheck;
use crate::analysis::{MemberReport, Passes, UnitFile};
use crate::db::{Derived, Files};
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::languages::{Family, FileType};
use crate::messages::{invalid_index, unknown_attribute, unknown_symbol};
use crate::omission::Omissions;
use crate::span::Span;
use crate::terraform::checks;
use crate::terraform::fix_pass::{FixContext, FixPass};
use crate::terraform::model::{Gap, Module, ModuleFile, References, Sources, SymbolKind, callers};
use crate::terraform::pass::{ModulePass, ModuleQueries};
use crate::terraform::typed_pass::{TypedContext, TypedPass};
use crate::terraform::typing::{Interface, Scenarios, evaluated_callers};
use crate::types::StepBudget;
use foldhash::HashSet;
use indexmap::map::{Entry, IndexMap};
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of related places of a diagnostic that stands for several.
const MAX_RELATED: usize = 10;

/// A module with the diagnostics that it has if no other module shares its files.
pub(super) struct CheckedModule {
    pub(super) module: Arc<Module>,
    /// For each file, with the diagnostics in the order of their spans.
    pub(super) members: Vec<MemberReport>,
    pub(super) omissions: Omissions,
    /// For each file, the spans of its secret values, if the check has inferred the types.
    pub(super) secrets: Option<Vec<Vec<Span>>>,
    /// The lints that nothing outside of the module can refute.
    self_contained: Vec<&'static str>,
    /// Whether the types of the module were inferred, without files that Terragrunt adds.
    has_own_types: bool,
}

impl Derived for CheckedModule {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let own = files.get::<Module>(directory);
        let passes = files.engine().passes(&mut own.files.iter().map(|file| &*file.path), files);
        if files.frees_units()
            && passes.need_analysis_besides::<ModulePass>(Family::Terraform, files)
        {
            check_callers(&own, files);
        }
        let check = |module: &Arc<Module>| Self::new(module, &passes, files);
        // An undefined name needs the search in any case.
        let has_undefined = passes.need_analysis_of(Family::Terraform, files)
            && References::of(&own, files).undefined(&own).next().is_some();
        let alone = (!has_undefined).then(|| check(&own));
        let needs_search = alone
            .as_ref()
            .is_none_or(|alone| alone.diagnostics().any(|found| alone.may_depend_on_others(found)));
        let checked = match needs_search.then(|| deployed::with_added_files(&own, files)).flatten()
        {
            Some(whole) => check(&Arc::new(whole)),
            None => alone.unwrap_or_else(|| check(&own)),
        };
        // With the checks of its single files, nothing is left that needs the syntax.
        for file in own.files.iter().filter(|file| files.is_requested(&file.path)) {
            files.engine().file_report(&file.path, files);
        }
        if checked.has_own_types && !own.has_backend() {
            // Callers would otherwise have to infer the types again.
            Interface::of(directory, files);
        }
        own.release(files);
        checked
    }
}

impl CheckedModule {
    fn new(module: &Arc<Module>, passes: &Passes, files: Files<'_>) -> Self {
        let mut checked = Self {
            module: Arc::clone(module),
            members: vec![MemberReport::default(); module.files.len()],
            omissions: Omissions::default(),
            secrets: None,
            self_contained: passes.self_contained(),
            has_own_types: false,
        };
        if module.files.is_empty() {
            return checked;
        }
        let sources = Sources::new(module, files);
        let queries = Queries::new(module, &sources, files);
        let mut found = checked.run_passes_and_checks(&queries, passes);
        if passes.need_analysis_besides::<ModulePass>(Family::Terraform, files) {
            checked.omissions.extend(&queries.typing().omissions);
            let scenarios = files.get::<Scenarios>(&module.directory);
            checked.omissions.extend(&scenarios.omissions);
            add_type_errors(&queries, &scenarios, &mut found);
        }
        let budget = || StepBudget::for_size(sources.size()).into();
        if let Some(custom) =
            CustomCheck::new(&passes.custom, FileType::TERRAFORM.language.name, budget)
        {
            add_custom_lints(&custom, &queries, &mut found);
            custom.add_omission(&mut checked.omissions);
        }
        found.retain(|found| module.files[found.file].is_own());
        found.sort_by_key(|found| found.diagnostic.span);
        for (enabled, pass) in passes.of_type::<FixPass>() {
            if found.iter().any(|found| found.diagnostic.lint == enabled.lint) {
                let context = FixContext {
                    module,
                    sources: &sources,
                    references: queries.references(),
                    typing: queries.typing(),
                    files,
                };
                pass.run(enabled.lint, &context, &mut found);
            }
        }
        for FileDiagnostic { file, diagnostic } in found {
            checked.members[file].diagnostics.push(diagnostic);
        }
        if queries.has_typing() {
            checked.secrets = Some(queries.typing().secrets.clone());
            checked.has_own_types = module.files.iter().all(ModuleFile::is_own);
        }
        checked
    }

    /// Checks whether files outside of the module may show that a diagnostic is wrong.
    pub(super) fn is_refutable(&self, found: &Diagnostic) -> bool {
        !self.self_contained.contains(&found.lint)
    }

    /// Like [`Self::is_refutable`], for the diagnostic or its fix.
    pub(super) fn may_depend_on_others(&self, found: &Diagnostic) -> bool {
        self.is_refutable(found) || found.fix.is_some()
    }

    fn diagnostics(&self) -> impl Iterator<Item = &Diagnostic> {
        self.members.iter().flat_map(|member| &member.diagnostics)
    }

    fn run_passes_and_checks(
        &mut self,
        queries: &Queries<'_>,
        passes: &Passes,
    ) -> Vec<FileDiagnostic> {
        let Queries { sources, files, .. } = *queries;
        let own = sources.module.files.iter().enumerate().filter(|(_, file)| file.is_own());
        let valid = own.filter_map(|(index, file)| {
            Some(UnitFile { index, path: &file.path, document: sources.valid_document(index)? })
        });
        let mut found = passes.run_on_unit(Family::Terraform, &valid.collect::<Vec<_>>(), queries);
        let needs_checks = passes.need_analysis_of(Family::Terraform, files);
        let has_passes = passes.of_type::<ModulePass>().next().is_some()
            || passes.of_type::<TypedPass>().next().is_some();
        if !needs_checks && !has_passes {
            return found;
        }
        let fragment = as_fragment(queries, &mut found);
        let module = fragment.as_ref().unwrap_or(sources.module);
        for (lint, pass) in passes.of_type::<ModulePass>() {
            found.extend(pass.run(module, queries, passes.options_of(lint)));
        }
        let policies = OnceCell::new();
        for (lint, TypedPass(check)) in passes.of_type() {
            let context = TypedContext {
                module,
                sources,
                references: queries.references(),
                typing: queries.typing(),
                options: passes.options_of(lint),
                policies: &policies,
                queries,
                files,
                found: RefCell::default(),
            };
            check(&context);
            found.extend(without_repetitions(context.found.into_inner()));
        }
        if needs_checks {
            omissions::add_all(module, queries, &mut self.omissions, files);
            found.extend(checks::check(module, sources, queries, files));
        }
        found
    }
}

/// Merges the diagnostics with the same place and message. What several resources use is checked for each
/// of them, and the mistakes in one data file only differ in their related places.
fn without_repetitions(all: Vec<FileDiagnostic>) -> impl Iterator<Item = FileDiagnostic> {
    let mut distinct = IndexMap::new();
    for found in all {
        let identity = (found.file, found.diagnostic.span, found.diagnostic.message.clone());
        match distinct.entry(identity) {
            Entry::Vacant(entry) => drop(entry.insert(found)),
            Entry::Occupied(mut entry) => {
                let related = &mut entry.get_mut().diagnostic.related;
                for place in found.diagnostic.related {
                    let is_new = related.iter().all(|known| known.span != place.span);
                    if is_new && related.len() < MAX_RELATED {
                        related.push(place);
                    }
                }
            }
        }
    }
    distinct.into_values()
}

/// Checks the requested callers of a module. Its scenarios need their types, which are freed with
/// their checks.
fn check_callers(module: &Module, files: Files<'_>) {
    for caller in evaluated_callers(module, files) {
        if files.get::<Module>(&caller).files.iter().any(|file| files.is_requested(&file.path)) {
            files.get::<CheckedModule>(&caller);
        }
    }
}

/// Returns the module with a gap, if it looks like a part that another program completes.
fn as_fragment(queries: &Queries<'_>, found: &mut Vec<FileDiagnostic>) -> Option<Module> {
    let module = queries.sources.module;
    let (file, reference) = queries.references().sign_of_fragment(module)?;
    if module.is_deployed || !callers(&module.directory, queries.files).is_empty() {
        return None;
    }
    if module.is_complete {
        found.push(FileDiagnostic { file, diagnostic: unknown_symbol::fragment(reference.span) });
    }
    let mut fragment = module.clone();
    fragment.add_gap(Gap::unknown("it uses variables but defines none"));
    Some(fragment)
}

/// Adds what custom lints report without a scenario, or else in the first one.
fn add_custom_lints(
    check: &CustomCheck<'_>,
    queries: &Queries<'_>,
    found: &mut Vec<FileDiagnostic>,
) {
    let always = queries.typing().check_custom(check, queries.sources);
    let scenarios = queries.files.get::<Scenarios>(&queries.sources.module.directory);
    let all = always.into_iter().chain(scenarios.of_custom_lints.iter().cloned());
    let mut places = HashSet::default();
    found.extend(
        all.filter(|new| places.insert((new.file, new.diagnostic.span, new.diagnostic.lint))),
    );
}

/// Adds the mistakes that inference has found, unless a pass has reported them.
fn add_type_errors(queries: &Queries<'_>, scenarios: &Scenarios, found: &mut Vec<FileDiagnostic>) {
    let module = queries.sources.module;
    let errors = queries.typing().diagnostics(scenarios, module, queries.files);
    if errors.is_empty() {
        return;
    }
    // `unknown-symbol` reports the outputs that a local module does not have.
    let is_local = |call: &str| {
        module
            .named(SymbolKind::Module, &[call])
            .and_then(|call| call.source()?.local_path())
            .is_some()
    };
    let outputs =
        queries.references().required_outputs(module).filter(|required| is_local(required.call));
    let output_starts: BTreeSet<_> =
        outputs.map(|required| (required.file, required.output.span.start)).collect();
    let is_about_output = |FileDiagnostic { file, diagnostic }: &FileDiagnostic| {
        let Span { start, end } = diagnostic.span;
        [unknown_attribute::NAME, invalid_index::NAME].contains(&diagnostic.lint)
            && output_starts.range((*file, start)..(*file, end)).next().is_some()
    };
    let place = |found: &FileDiagnostic| (found.file, found.diagnostic.span, found.diagnostic.lint);
    let reported: HashSet<_> = found.iter().map(place).collect();
    // The body of a loop is visited for each element.
    let mut seen = HashSet::default();
    let is_new = |error: &FileDiagnostic| {
        !reported.contains(&place(error))
            && seen.insert((place(error), error.diagnostic.message.clone()))
    };
    found.extend(errors.into_iter().filter(|error| !is_about_output(error)).filter(is_new));
}

#[cfg(test)]
mod tests {
    use crate::project::{Overrides, Project};
    use crate::terraform::typing::Typing;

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
