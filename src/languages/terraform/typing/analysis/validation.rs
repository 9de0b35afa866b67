//! The validation of a module: the evaluation of all its code for unknown inputs, as in `terraform validate`.

use super::evaluator::{BlockEvaluator, EvaluationReport};
use super::facts::{ModuleFacts, ModuleValues};
use super::walk::ModuleWalk;
use crate::id::{DeclarationId, FileId, Id};
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::typing::blocks::bodies::{
    OutputValue, check_other_blocks, check_output,
};
use crate::languages::terraform::typing::blocks::calls::check_call;
use crate::languages::terraform::typing::blocks::resources::check_resource;
use crate::languages::terraform::typing::blocks::test_files::check_test_file;
use crate::languages::terraform::typing::blocks::variables::{
    DefaultValue, check_validations, declare_variable,
};
use crate::languages::terraform::typing::dependencies::local_order::locals_in_order;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::languages::terraform::typing::inputs::requirements::VariableInput;
use crate::languages::terraform::typing::secrets::Secrecy;
use crate::semantic::types::StepBudget;
use crate::source::file_types::Role;
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The result of validating a module.
pub(super) struct ValidatedModule {
    pub(crate) values: ModuleValues,
    pub(crate) problems: EvaluationReport,
    /// For each declaration of a variable, the requirements for its value.
    pub(crate) inputs: Vec<Option<Box<VariableInput>>>,
    pub(crate) given: GivenValues,
    /// The outputs that have a sensitive value, but no `sensitive = true`.
    pub(super) unmarked_sensitive_outputs: Vec<DeclarationId>,
}

/// The values for variables that are written in the module, converted to the types of the variables.
#[derive(Default)]
pub(crate) struct GivenValues {
    /// The valid default of each variable.
    pub(crate) defaults: HashMap<DeclarationId, DefaultValue>,
    /// The arguments of each module call.
    pub(crate) arguments: HashMap<DeclarationId, Vec<GivenValue>>,
    /// The values in each variable file.
    pub(crate) files: HashMap<FileId, Vec<GivenValue>>,
}

/// Evaluates all code of a module.
pub(super) fn validate(facts: &ModuleFacts<'_>, walk: &mut dyn ModuleWalk) -> ValidatedModule {
    let module = facts.module;
    let declaration_count = module.declarations.len();
    let budget = Rc::new(StepBudget::for_size(facts.sources.size()));
    let result = ValidatedModule {
        values: ModuleValues::new(vec![None; declaration_count], budget),
        problems: EvaluationReport::default(),
        inputs: vec![None; declaration_count],
        given: GivenValues::default(),
        unmarked_sensitive_outputs: Vec::new(),
    };
    let mut validator = ModuleValidator { facts, walk, result };

    // A block in an override file is incomplete without the block that it overrides.
    let has_base = |declaration: &&Declaration| !module.lacks_base(declaration);
    let declarations = module.declarations.iter().filter(has_base);

    // Only variables and local values give their values to other declarations, so they come first.
    for variable in declarations.clone().filter(|declaration| declaration.variable().is_some()) {
        validator.read_variable(variable);
    }
    for local in locals_in_order(facts).filter(has_base) {
        validator.infer_local(local);
    }
    for declaration in declarations {
        validator.check_block(declaration);
    }

    for (id, file) in FileId::enumerate(&module.files) {
        validator.evaluate(None, |evaluator| match file.role {
            Role::Terraform | Role::OpenTofu | Role::Override => check_other_blocks(evaluator, id),
            Role::Test => check_test_file(evaluator, id),
            Role::Values => {}
        });
    }
    validator.result
}

/// The state of [`validate`].
struct ModuleValidator<'a> {
    facts: &'a ModuleFacts<'a>,
    walk: &'a mut dyn ModuleWalk,
    result: ValidatedModule,
}

impl ModuleValidator<'_> {
    /// Runs a check, and keeps its problems.
    fn evaluate<T>(
        &mut self,
        owner: Option<&Declaration>,
        check: impl FnOnce(&mut BlockEvaluator<'_>) -> T,
    ) -> T {
        let (value, problems) =
            BlockEvaluator::run(self.facts, &self.result.values, self.walk, owner, check);
        self.result.problems.extend(problems);
        value
    }

    /// Reads a `variable` block, and records its requirements, its value and its default.
    fn read_variable(&mut self, variable: &Declaration) {
        let (input, default) =
            self.evaluate(None, |evaluator| declare_variable(evaluator, variable));
        self.result.values.by_declaration[variable.id] = Some(input.any_value());
        self.result.inputs[variable.id] = Some(Box::new(input));
        if let Some(default) = default {
            self.result.given.defaults.insert(variable.id, default);
        }
    }

    /// Infers and records a local value. If override files set it, the last attribute applies.
    fn infer_local(&mut self, local: &Declaration) {
        let Some(attribute) = self.facts.sources.nodes(local).last() else { return };
        let value = self.evaluate(Some(local), |evaluator| evaluator.infer(attribute));

        let value = match self.facts.secrets.get(&local.first_of_address) {
            Some(Secrecy::Whole) => value.hidden_except_names(&BTreeSet::new()),
            Some(secrecy) => secrecy.hide(&value),
            None => value,
        };
        self.result.values.by_declaration[local.id] = Some(value);
    }

    /// Checks the block of a variable, an output, a module call or a resource.
    fn check_block(&mut self, declaration: &Declaration) {
        let id = declaration.id;
        let owner = Some(declaration);

        match declaration.symbol.kind {
            SymbolKind::Variable => {
                if let Some(input) = &self.result.inputs[id]
                    && !input.validations.is_empty()
                {
                    self.evaluate(owner, |evaluator| check_validations(evaluator, declaration));
                }
            }
            SymbolKind::Output => {
                let output = self.evaluate(owner, |evaluator| check_output(evaluator, declaration));
                if let Some(OutputValue { value, is_undeclared_sensitive: is_unmarked }) = output {
                    self.result.values.by_declaration[id] = Some(value);
                    if is_unmarked {
                        self.result.unmarked_sensitive_outputs.push(id);
                    }
                }
            }
            SymbolKind::Module => {
                let arguments =
                    self.evaluate(owner, |evaluator| check_call(evaluator, declaration));
                self.result.given.arguments.insert(id, arguments);
            }
            SymbolKind::Resource | SymbolKind::Data | SymbolKind::Ephemeral => {
                self.evaluate(owner, |evaluator| check_resource(evaluator, declaration));
            }
            SymbolKind::Local | SymbolKind::Provider => {}
        }
    }
}
