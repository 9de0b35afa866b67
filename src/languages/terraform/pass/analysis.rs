//! The costly facts about a module, which are only computed if a lint or a check asks for them.

use super::policies::ModulePolicies;
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::id::{DeclarationId, FileId, Id};
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::environments::declared::find_file_users;
use crate::languages::terraform::evaluation::{
    CauseSearch, EvaluationPurpose, ScenarioResults, ScenarioValues,
};
use crate::languages::terraform::model::{
    Declaration, Module, ModuleFile, ModuleReferences, ModuleSources,
};
use crate::languages::terraform::tool::Toolchain;
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::reporter::{InstanceId, MistakeCause};
use crate::semantic::types::{StepBudget, Type};
use crate::span::Span;
use std::cell::OnceCell;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The syntax of a module, with the results that have been computed from it so far.
pub(crate) struct ModuleAnalysis<'a> {
    pub(in crate::languages::terraform) module: &'a Arc<Module>,
    pub(in crate::languages::terraform) sources: &'a ModuleSources<'a>,
    pub(in crate::languages::terraform) files: Files<'a>,
    pub(in crate::languages::terraform) toolchain: Toolchain<'a>,
    references: OnceCell<ModuleReferences>,
    typing: OnceCell<Arc<Typing>>,
    /// The values of the module in each scenario.
    scenario_values: OnceCell<Arc<ScenarioValues>>,
    /// The values from which [`Self::possible_values_at`] proves that a fix is right.
    proof_values: OnceCell<ScenarioValues>,
    pub(super) policies: OnceCell<ModulePolicies>,
    /// The blocks of the declarations and of their overrides, sorted by file and start offset.
    blocks: OnceCell<Vec<IndexedBlock>>,
    /// For a directory that only has variable files, the directory of the nearest module above it.
    owner: OnceCell<Option<PathBuf>>,
    /// The steps that are left for finding the causes of values.
    budget: StepBudget,
}

/// An entry of [`ModuleAnalysis::blocks`].
struct IndexedBlock {
    file: FileId,
    span: Span,
    /// The id of the declaration that the block defines or overrides.
    declaration: DeclarationId,
}

impl<'a> ModuleAnalysis<'a> {
    pub(in crate::languages::terraform) fn new(
        module: &'a Arc<Module>,
        sources: &'a ModuleSources<'a>,
        files: Files<'a>,
    ) -> Self {
        Self {
            module,
            sources,
            files,
            toolchain: Toolchain::of(module, files),
            references: OnceCell::new(),
            typing: OnceCell::new(),
            scenario_values: OnceCell::new(),
            proof_values: OnceCell::new(),
            policies: OnceCell::new(),
            blocks: OnceCell::new(),
            owner: OnceCell::new(),
            budget: StepBudget::for_size(sources.size()),
        }
    }

    pub(in crate::languages::terraform) fn references(&self) -> &ModuleReferences {
        self.references.get_or_init(|| ModuleReferences::of(self.module, self.files))
    }

    pub(in crate::languages::terraform) fn typing(&self) -> &Typing {
        self.typing.get_or_init(|| Typing::of(self.module, self.files))
    }

    /// Returns the types, if anything has asked for them.
    pub(in crate::languages::terraform) fn typing_if_inferred(&self) -> Option<&Typing> {
        self.typing.get().map(Arc::as_ref)
    }

    /// For a variable file in a directory without a module, returns the module that it was checked against.
    pub(crate) fn module_of_values(&self, file: &ModuleFile) -> Option<&Path> {
        if file.values.is_empty() {
            return None;
        }

        let owner = self.owner.get_or_init(|| {
            let has_code = self.module.configuration_files().next().is_some();
            if has_code { None } else { nearest_module(&file.path, self.files) }
        });
        let owner = owner.as_deref()?;

        let was_checked = ScenarioResults::of(owner, self.files).mistakes_in(&file.path).is_some();
        if was_checked { Some(owner) } else { None }
    }

    /// Returns the mistakes in a variable file that the modules in other directories find.
    pub(crate) fn variable_file_mistakes(&self, file: &ModuleFile) -> Vec<Diagnostic> {
        let mut directories = Arc::unwrap_or_clone(find_file_users(&file.path, self.files));
        directories.extend(self.module_of_values(file).map(Path::to_owned));

        let mut mistakes = Vec::new();
        for directory in &directories {
            let results = ScenarioResults::of(directory, self.files);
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

        // Blocks do not overlap, so only the last block that starts before the span can contain it.
        let end =
            blocks.partition_point(|block| (block.file, block.span.start) <= (file, span.start));
        let block = blocks[..end].last()?;
        if block.file != file || span.end > block.span.end {
            return None;
        }
        Some(&self.module.declarations[block.declaration])
    }

    /// See [`ModuleContext::possible_values_at`](super::ModuleContext::possible_values_at).
    pub(in crate::languages::terraform) fn possible_values_at(
        &self,
        file: FileId,
        span: Span,
    ) -> Option<Vec<Type>> {
        let general_value = self.typing().types.get(file, span)?;
        if general_value.is_constant() {
            return Some(vec![general_value]);
        }

        let proof_values = self.proof_values.get_or_init(|| {
            ScenarioValues::new(&self.module.directory, EvaluationPurpose::Proof, self.files)
        });

        // An input or an instance that was not evaluated could give the expression any other value.
        if !proof_values.is_exhaustive {
            return None;
        }

        let evaluations = proof_values.evaluations(self.declaration_at(file, span)?);
        let mut values = Vec::new();

        // A declaration is only evaluated in the scenarios that change it. In the scenarios before its first
        // evaluation, it has the value that holds for all inputs.
        let is_evaluated_from_start =
            evaluations.first().is_some_and(|first| first.scenario.index() == 0);
        if !is_evaluated_from_start {
            values.push(general_value.clone());
        }

        for evaluation in evaluations {
            for instance in 0..evaluation.instance_count().unwrap_or(1) {
                match &evaluation.values_at(instance, file, span)[..] {
                    // The scenario does not change this expression.
                    [] => values.push(general_value.clone()),
                    instance_values => values.extend(instance_values.iter().copied().cloned()),
                }
            }
        }
        Some(values)
    }

    /// Returns the inputs from which a scenario computes the expression at a span, for a mistake in an instance.
    pub(super) fn find_cause(
        &self,
        instance: InstanceId,
        file: FileId,
        span: Span,
    ) -> MistakeCause {
        let Some(scenario) = instance.scenario else { return MistakeCause::default() };
        let Some(declaration) = self.declaration_at(file, span) else {
            return MistakeCause::default();
        };

        // If the expression is in another declaration than the mistake, it is not known which instance is meant.
        let index =
            if declaration.id == instance.declaration { Some(instance.index) } else { None };

        let search = CauseSearch {
            scenario,
            instance: index,
            typing: self.typing(),
            sources: self.sources,
            budget: &self.budget,
            files: self.files,
        };
        self.scenario_values().find_causes(&search, declaration, file, span)
    }
}

/// Computes [`ModuleAnalysis::blocks`].
fn index_blocks(module: &Module) -> Vec<IndexedBlock> {
    let mut blocks = Vec::with_capacity(module.declarations.len());
    for declaration in &module.declarations {
        let overrides = declaration.overrides.iter().map(|block| (block.file, block.span));
        for (file, span) in overrides.chain([(declaration.file, declaration.span)]) {
            blocks.push(IndexedBlock { file, span, declaration: declaration.id });
        }
    }

    blocks.sort_by_key(|block| (block.file, block.span.start));
    blocks
}
