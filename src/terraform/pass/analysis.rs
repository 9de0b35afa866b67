//! The costly facts about a module, which are only computed if a lint or a check asks for them.

use crate::db::Files;
use crate::diagnostic::full::FullDiagnostic;
use crate::id::{DeclarationId, FileId, Id};
use crate::span::Span;
use crate::terraform::editor::nearest_module;
use crate::terraform::environments::declared::users_of;
use crate::terraform::evaluation::{
    CauseSearch, EvaluationPurpose, MistakeCause, ScenarioResults, ScenarioValues,
};
use crate::terraform::model::{Declaration, Module, ModuleFile, ModuleSources};
use crate::terraform::policies::ModulePolicies;
use crate::terraform::reporter::InstanceId;
use crate::terraform::tool::Toolchain;
use crate::terraform::typing::Typing;
use crate::types::{StepBudget, Type};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The syntax of a module, with the results that have been computed from it so far.
pub(crate) struct ModuleAnalysis<'a> {
    pub(in crate::terraform) module: &'a Arc<Module>,
    pub(in crate::terraform) sources: &'a ModuleSources<'a>,
    pub(in crate::terraform) files: Files<'a>,
    pub(in crate::terraform) toolchain: Toolchain<'a>,
    typing: OnceCell<Arc<Typing>>,
    /// The values of the module in each scenario.
    scenario_values: OnceCell<Arc<ScenarioValues>>,
    /// The values from which [`Self::possible_values_at`] proves that a fix is right.
    values_for_proof: OnceCell<ScenarioValues>,
    pub(super) policies: OnceCell<ModulePolicies>,
    /// The blocks of the declarations and of their overrides, by their files and starts.
    blocks: OnceCell<BTreeMap<(FileId, u32), IndexedBlock>>,
    /// The module that the files belong to, if the directory only has values.
    owner: OnceCell<Option<PathBuf>>,
    /// The steps that are left for finding the causes of values.
    budget: StepBudget,
}

/// An entry of [`ModuleAnalysis::blocks`].
struct IndexedBlock {
    end: u32,
    /// The id of the declaration that the block defines or overrides.
    declaration: DeclarationId,
}

impl<'a> ModuleAnalysis<'a> {
    pub(in crate::terraform) fn new(
        module: &'a Arc<Module>,
        sources: &'a ModuleSources<'a>,
        files: Files<'a>,
    ) -> Self {
        Self {
            module,
            sources,
            files,
            toolchain: Toolchain::of(module, files),
            typing: OnceCell::new(),
            scenario_values: OnceCell::new(),
            values_for_proof: OnceCell::new(),
            policies: OnceCell::new(),
            blocks: OnceCell::new(),
            owner: OnceCell::new(),
            budget: StepBudget::for_size(sources.size()),
        }
    }

    pub(in crate::terraform) fn typing(&self) -> &Typing {
        self.typing.get_or_init(|| Typing::of(self.module, self.files))
    }

    /// Returns the types, if anything has asked for them.
    pub(in crate::terraform) fn typing_if_inferred(&self) -> Option<&Typing> {
        self.typing.get().map(Arc::as_ref)
    }

    /// For a variable file in a directory without a module, returns the module that it was checked against.
    pub(crate) fn module_of_values(&self, file: &ModuleFile) -> Option<&Path> {
        if file.values.is_empty() {
            return None;
        }

        let owner = self.owner.get_or_init(|| {
            let is_module = self.module.configuration().next().is_some();
            if is_module { None } else { nearest_module(&file.path, self.files) }
        });
        let owner = owner.as_deref()?;

        let was_checked = ScenarioResults::of(owner, self.files).mistakes_in(&file.path).is_some();
        was_checked.then_some(owner)
    }

    /// Returns the mistakes in a variable file that the modules in other directories find.
    pub(crate) fn mistakes_in_values(&self, file: &ModuleFile) -> Vec<FullDiagnostic> {
        let mut modules = Arc::unwrap_or_clone(users_of(&file.path, self.files));
        modules.extend(self.module_of_values(file).map(Path::to_owned));

        let mut mistakes = Vec::new();
        for module in &modules {
            let results = ScenarioResults::of(module, self.files);
            mistakes.extend_from_slice(results.mistakes_in(&file.path).unwrap_or_default());
        }
        mistakes
    }

    pub(super) fn scenario_values(&self) -> &ScenarioValues {
        self.scenario_values.get_or_init(|| self.files.get(&self.module.directory))
    }

    /// Returns the declaration that contains a span, in its own block or in a block that overrides it.
    pub(super) fn declaration_at(&self, file: FileId, span: Span) -> Option<&'a Declaration> {
        let blocks = self.blocks.get_or_init(|| index_blocks(self.module));

        let (_, block) = blocks.range((file, 0)..=(file, span.start)).next_back()?;
        if span.end > block.end {
            return None;
        }
        Some(&self.module.declarations[block.declaration])
    }

    /// See [`ModuleContext::possible_values_at`](super::ModuleContext::possible_values_at).
    pub(in crate::terraform) fn possible_values_at(
        &self,
        file: FileId,
        span: Span,
    ) -> Option<Vec<Type>> {
        let for_all_inputs = self.typing().types.get(file, span)?;
        if for_all_inputs.is_constant() {
            return Some(vec![for_all_inputs]);
        }

        let proof = self.values_for_proof.get_or_init(|| {
            ScenarioValues::new(&self.module.directory, EvaluationPurpose::Proof, self.files)
        });

        // An input or an instance that was not evaluated could give the expression any other value.
        if !proof.is_exhaustive {
            return None;
        }

        let evaluations = proof.evaluations(self.declaration_at(file, span)?);
        let mut values = Vec::new();

        // A declaration is only evaluated in the scenarios that change it. In the scenarios before its first
        // evaluation, it has the value that holds for all inputs.
        if evaluations.first().is_none_or(|first| first.scenario.index() > 0) {
            values.push(for_all_inputs.clone());
        }

        for evaluation in evaluations {
            for instance in 0..evaluation.instance_count().unwrap_or(1) {
                match &evaluation.values_at(instance, file, span)[..] {
                    // The scenario does not change this expression.
                    [] => values.push(for_all_inputs.clone()),
                    planned => values.extend(planned.iter().copied().cloned()),
                }
            }
        }
        Some(values)
    }

    /// Returns the inputs from which a scenario computes the expression at a span, for a mistake in an instance.
    pub(super) fn causes(&self, instance: InstanceId, file: FileId, span: Span) -> MistakeCause {
        let Some(scenario) = instance.scenario else { return MistakeCause::default() };
        let Some(declaration) = self.declaration_at(file, span) else {
            return MistakeCause::default();
        };

        let search = CauseSearch {
            scenario,
            // It is not known which instance of another declaration is meant.
            instance: (declaration.id == instance.declaration).then_some(instance.index),
            typing: self.typing(),
            sources: self.sources,
            budget: &self.budget,
            files: self.files,
        };
        self.scenario_values().causes(&search, declaration, file, span)
    }
}

/// Computes [`ModuleAnalysis::blocks`].
fn index_blocks(module: &Module) -> BTreeMap<(FileId, u32), IndexedBlock> {
    let mut blocks = BTreeMap::new();
    for declaration in &module.declarations {
        let overrides = declaration.overrides.iter().map(|block| (block.file, block.span));
        for (file, span) in overrides.chain([(declaration.file, declaration.span)]) {
            let block = IndexedBlock { end: span.end, declaration: declaration.id };
            blocks.insert((file, span.start), block);
        }
    }
    blocks
}
