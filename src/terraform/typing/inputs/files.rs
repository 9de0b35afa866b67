//! Checks a variable file against the variables of a module, wherever the file is and whatever its name.
//!
//! Each mistake has two diagnostics: one at the value, and a *rejection* at the variable. The diagnostic at the value
//! supersedes the rejection. So the mistake is only shown at the variable if the file is not a part of the run.

use super::{CheckedValue, GivenValue, WrittenValue, first_failure};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::id::{DeclarationId, FileId, Id};
use crate::messages::duplicate_attribute;
use crate::syntax::document::Node;
use crate::terraform::environments::declared;
use crate::terraform::environments::value_files::{hidden_value_files, is_loaded_automatically};
use crate::terraform::grammar::non_constant;
use crate::terraform::model::{FileDefinitions, Module, Role, SymbolKind};
use crate::terraform::purpose::{EmptyValues, VariableFilePurpose, without_placeholders};
use crate::terraform::reporter::ValueFinding;
use crate::terraform::typing::ModuleInterface;
use crate::terraform::typing::context::Occasions;
use crate::terraform::typing::facts::ModuleFacts;
use crate::terraform::typing::input::VariableInput;
use crate::text::shorten;
use crate::types::{StepBudget, Type, TypeProblem, infer_constant};
use foldhash::{HashMap, HashSet};
use std::cell::LazyCell;
use std::ffi::OsStr;
use std::path::Path;
use std::rc::Rc;

/// A variable file, and the module that it is checked against.
pub(crate) struct ValueFile<'a> {
    pub(crate) path: &'a Path,
    /// Whether all of its values are secret.
    pub(crate) is_confidential: bool,
    pub(crate) placement: MistakePlacement,
    pub(crate) interface: &'a ModuleInterface,
    pub(crate) budget: &'a Rc<StepBudget>,
    pub(crate) files: Files<'a>,
}

/// The check that reports the mistakes at the values of a file.
#[derive(Clone, Copy)]
pub(crate) enum MistakePlacement {
    /// The check of the module, which has the file under this id.
    WithModule(FileId),
    /// The check of the directory of the file, which asks the module for the mistakes.
    OwnDirectory,
    /// No check, since no search finds the file.
    Nowhere,
}

/// The result of [`ValueFile::check`].
#[derive(Default)]
pub(crate) struct CheckedValues {
    /// The values for the variables of the module.
    pub(crate) given: Vec<GivenValue>,
    /// The mistakes for [`MistakePlacement::WithModule`].
    findings: Vec<ValueFinding>,
    /// The mistakes for [`MistakePlacement::OwnDirectory`].
    pub(crate) warnings: Vec<FullDiagnostic>,
}

impl ValueFile<'_> {
    /// Checks the attributes of the file. Skips attributes that name no variable of the module.
    pub(crate) fn check<'t>(&self, attributes: impl Iterator<Item = Node<'t>>) -> CheckedValues {
        let module = &self.interface.module;

        // Every plan uses a value in a file that Terraform loads by itself, unless a later file replaces the value.
        let set_later = LazyCell::new(|| variables_set_after(self.path, module, self.files));
        let occasions_of = |input: &VariableInput| {
            let is_used = is_loaded_automatically(self.path) && !set_later.contains(&input.name);
            if is_used { Occasions::Always } else { Occasions::ForSomeInputs }
        };

        let attributes: Vec<_> = attributes.collect();
        let empty = EmptyValues::in_file(self.path, &attributes, self.files);

        let mut results = CheckedValues::default();
        let mut seen = HashSet::default();
        for attribute in attributes {
            let name = attribute.name();
            let Some(variable) = self.interface.find(SymbolKind::Variable, &name) else { continue };
            let Some(input) = self.interface.input(variable) else { continue };

            let mut checked = self.check_value(attribute, variable, input, empty);
            if !seen.insert(variable) {
                // The check of the file itself reports the repetition as a syntax error.
                checked.rejection = Some(input.rejection(set_twice(attribute, input).into()));
                results.given.retain(|earlier| earlier.variable != variable);
            }

            let mistake_span = first_failure(&checked.problems)
                .map_or(attribute.value_span(), |failure| failure.diagnostic.span);
            match self.placement {
                MistakePlacement::WithModule(file) => {
                    if !checked.problems.is_empty() {
                        let findings =
                            self.take_findings(&mut checked, input, file, occasions_of(input));
                        results.findings.extend(findings);
                    }
                    checked.supersede_rejection(vec![(self.path.to_owned(), mistake_span)]);
                }
                // The mistake of a secret variable is only reported as its rejection.
                MistakePlacement::OwnDirectory if !input.is_secret => {
                    results.warnings.extend(checked.take_warnings(module, self.files));
                    checked.supersede_rejection(vec![(self.path.to_owned(), mistake_span)]);
                }
                MistakePlacement::OwnDirectory | MistakePlacement::Nowhere => {}
            }
            results
                .given
                .push(GivenValue::new(variable, attribute, Type::UNKNOWN).with_check(checked));
        }
        results
    }

    /// Takes the mistakes of an invalid value in the `file` of the module, and discards the value.
    fn take_findings(
        &self,
        checked: &mut CheckedValue,
        input: &VariableInput,
        file: FileId,
        occasions: Occasions,
    ) -> Vec<ValueFinding> {
        checked.value = None;
        let problems = checked.problems.drain(..);
        if !input.is_secret {
            return problems
                .filter_map(|problem| ValueFinding::for_problem(file, problem, occasions))
                .collect();
        }

        // An excerpt of the file would show the secret, so the mistakes move to the variable. They replace its
        // rejection.
        checked.rejection = None;
        let (variable_file, variable_span) = input.declared_at;
        let file_name = self.interface.module.files[file].name();

        let mut findings = Vec::new();
        for mut problem in problems {
            let diagnostic = problem.diagnostic.text_mut();
            diagnostic.label = format!("set in `{}`", shorten(&file_name));
            diagnostic.span = variable_span;
            findings.extend(ValueFinding::for_problem(variable_file, problem, occasions));
        }
        findings
    }

    /// Evaluates the value of an attribute, and checks it against its variable.
    fn check_value(
        &self,
        attribute: Node<'_>,
        variable: DeclarationId,
        input: &VariableInput,
        empty: EmptyValues,
    ) -> CheckedValue {
        let written = WrittenValue::of(attribute);
        let inferred = infer_constant(attribute);
        let value = without_placeholders(inferred.value, empty);
        let is_secret = self.is_confidential || self.interface.is_secret(variable);
        let value = if is_secret { value.hidden() } else { value };

        let mut checked = input.check(&written, &value, self.budget);
        // For other files, the scenarios of the called modules find these mistakes.
        if matches!(self.placement, MistakePlacement::WithModule(_)) {
            checked.follow_forwards(input, &written, self.budget);
            input.reject_if_failed(&mut checked);
        }

        if let Some(diagnostic) = evaluation_error(attribute, input, &inferred.problems) {
            checked.rejection.get_or_insert_with(|| input.rejection(diagnostic.into()));
        }
        // The problems in the expression itself can quote a secret.
        if !input.is_secret {
            checked.problems.extend(inferred.problems);
        }

        // A mistake does no harm in a value that each environment replaces.
        if !checked.problems.is_empty() && self.is_replaced_in_all_environments(input) {
            return CheckedValue::default();
        }
        checked
    }

    fn is_replaced_in_all_environments(&self, input: &VariableInput) -> bool {
        declared::DeclaredEnvironments::of(&self.interface.module, self.files).is_some_and(
            |environments| environments.may_replace_value(self.path, &input.name, self.files),
        )
    }
}

fn set_twice(attribute: Node<'_>, input: &VariableInput) -> Diagnostic {
    let message = format!("`{}` is set twice in one file of values", input.name);
    Diagnostic::new(duplicate_attribute::NAME, attribute.name_span(), message)
}

/// Returns the reason why the value of an attribute cannot be evaluated, given the `problems` of its inference.
fn evaluation_error(
    attribute: Node<'_>,
    input: &VariableInput,
    problems: &[TypeProblem],
) -> Option<Diagnostic> {
    // The check of a `*.tfvars` file reports a name or a call at the value.
    if let Some(value) = attribute.value()
        && let Some(diagnostic) = non_constant(attribute.document(), &input.name, value)
    {
        return Some(diagnostic);
    }

    // The message of the failure is replaced, since it can quote the expression.
    let failure = first_failure(problems)?;
    let message = format!("the value of `{}` cannot be evaluated", input.name);
    Some(Diagnostic::new(failure.diagnostic.lint, attribute.value_span(), message))
}

/// Checks the variable files in the directory of a module, and returns their values.
pub(crate) fn check_own_files(
    facts: &ModuleFacts<'_>,
    interface: &ModuleInterface,
    budget: &Rc<StepBudget>,
    findings: &mut Vec<ValueFinding>,
) -> HashMap<FileId, Vec<GivenValue>> {
    let mut by_file = HashMap::default();
    for (id, file) in FileId::enumerate(&facts.module.files) {
        // The values in a sample or in backend settings are not meant to fit the variables.
        if file.role == Role::Values && facts.module.purpose_of(file) == VariableFilePurpose::Inputs
        {
            let value_file = ValueFile {
                path: &file.path,
                is_confidential: facts.is_confidential[id],
                placement: MistakePlacement::WithModule(id),
                interface,
                budget,
                files: facts.files,
            };
            let checked = value_file.check(facts.sources.top_level(id));
            findings.extend(checked.findings);
            by_file.insert(id, checked.given);
        }
    }
    by_file
}

/// Returns the names of the variables in the files that Terraform loads automatically after `path`.
fn variables_set_after(path: &Path, module: &Module, files: Files<'_>) -> HashSet<Box<str>> {
    let module_files = module.files.iter().filter(|file| file.is_own()).map(|file| &file.path);
    let hidden = hidden_value_files(&module.directory, files);

    let mut names = HashSet::default();
    for candidate in module_files.chain(&hidden) {
        if is_loaded_automatically(candidate) && load_order(candidate) > load_order(path) {
            let later = files.get::<FileDefinitions>(candidate);
            names.extend(later.values.iter().map(|value| value.name.name.clone()));
        }
    }
    names
}

/// Returns a sort key for the order in which Terraform loads the automatic `*.tfvars` files:
/// `terraform.tfvars` is first, and the other files follow by name.
pub(crate) fn load_order(path: &Path) -> (bool, &OsStr) {
    let (_, stem) = Role::of(path);
    (stem != "terraform", path.as_os_str())
}
