//! Checks a variable file against the variables of a module, wherever the file is and whatever its name.
//!
//! Each mistake has two diagnostics: one at the value, and a *rejection* at the variable. The diagnostic at the value
//! supersedes the rejection. So the mistake is only shown at the variable if the file is not a part of the run.
//!
//! ```hcl
//! port = "http"                     # prod.tfvars: the diagnostic at the value
//! variable "port" { type = number } # variables.tf: the rejection
//! ```

use super::load_order::variables_set_after;
use super::requirements::VariableInput;
use super::{CheckedValue, GivenValue, ValueSite, first_failure};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::id::{DeclarationId, FileId, Id};
use crate::languages::terraform::environments::declared::DeclaredEnvironments;
use crate::languages::terraform::environments::placeholders::{EmptyValues, without_placeholders};
use crate::languages::terraform::grammar::find_non_constant;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::purpose::{VariableFilePurpose, has_interpolated_reference};
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::typing::analysis::context::Occasions;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::messages::duplicate_attribute;
use crate::semantic::types::{StepBudget, Type, TypeProblem, infer_constant};
use crate::source::file_types::{Role, is_loaded_automatically};
use crate::syntax::document::Node;
use crate::text::shorten;
use foldhash::{HashMap, HashSet};
use std::cell::LazyCell;
use std::path::Path;
use std::rc::Rc;

/// A variable file, and the module that it is checked against.
pub(crate) struct VariableFile<'a> {
    pub(crate) path: &'a Path,
    /// Whether all values in the file are secret.
    pub(crate) is_confidential: bool,
    pub(crate) placement: MistakePlacement,
    pub(crate) interface: &'a ModuleInterface,
    pub(crate) budget: &'a Rc<StepBudget>,
    pub(crate) files: Files<'a>,
}

/// The check that reports the mistakes in a variable file at their values.
#[derive(Clone, Copy)]
pub(crate) enum MistakePlacement {
    /// The check of the module, which has the file under this id.
    WithModule(FileId),
    /// The check of the directory of the file, which asks the module for the mistakes.
    OwnDirectory,
    /// No check, since no search finds the file. Only the rejections show the mistakes.
    Nowhere,
}

/// The result of [`VariableFile::check`].
#[derive(Default)]
pub(crate) struct CheckedVariableFile {
    /// The values for the variables of the module.
    pub(crate) values: Vec<GivenValue>,
    /// The mistakes for [`MistakePlacement::WithModule`].
    findings: Vec<ValueFinding>,
    /// The mistakes for [`MistakePlacement::OwnDirectory`].
    pub(crate) warnings: Vec<Diagnostic>,
}

impl VariableFile<'_> {
    /// Checks the attributes of the file. Skips attributes that name no variable of the module.
    pub(crate) fn check<'t>(
        &self,
        attributes: impl Iterator<Item = Node<'t>>,
    ) -> CheckedVariableFile {
        let replaced_variables =
            LazyCell::new(|| variables_set_after(self.path, &self.interface.module, self.files));

        let attributes: Vec<_> = attributes.collect();
        let empty_values = EmptyValues::in_file(self.path, &attributes, self.files);

        let mut results = CheckedVariableFile::default();
        let mut seen_variables = HashSet::default();
        for attribute in attributes {
            let name = attribute.name();
            let Some(variable) = self.interface.find_declaration(SymbolKind::Variable, &name)
            else {
                continue;
            };
            let Some(input) = self.interface.input(variable) else { continue };

            let mut outcome = self.check_value(attribute, variable, input, empty_values);
            if !seen_variables.insert(variable) {
                // The check of the file itself reports the repetition as a syntax error.
                let diagnostic = diagnose_duplicate(attribute, input);
                outcome.rejection = Some(input.rejection(diagnostic));
                results.values.retain(|earlier| earlier.variable != variable);
            }

            // Every plan uses a value in a file that Terraform loads by itself, unless a later file replaces the value.
            let occasions = || {
                let is_used =
                    is_loaded_automatically(self.path) && !replaced_variables.contains(&input.name);
                if is_used { Occasions::Always } else { Occasions::ForSomeInputs }
            };
            let outcome = self.place_mistakes(outcome, attribute, input, occasions, &mut results);

            let value = GivenValue::new(variable, attribute, Type::UNKNOWN).with_check(outcome);
            results.values.push(value);
        }
        results
    }

    /// Moves the mistakes in the value of an attribute to `results`, as the [`MistakePlacement`] demands. Returns the
    /// value and its rejection.
    fn place_mistakes(
        &self,
        mut outcome: CheckedValue,
        attribute: Node<'_>,
        input: &VariableInput,
        occasions: impl FnOnce() -> Occasions,
        results: &mut CheckedVariableFile,
    ) -> CheckedValue {
        let mistake_span = match first_failure(&outcome.problems) {
            Some(failure) => failure.diagnostic.span,
            None => attribute.value_span(),
        };

        match self.placement {
            MistakePlacement::Nowhere => return outcome,
            // The mistake of a secret variable is only reported as its rejection.
            MistakePlacement::OwnDirectory if input.is_secret => return outcome,
            MistakePlacement::OwnDirectory => {
                results.warnings.extend(outcome.take_warnings(&self.interface.module, self.files));
            }
            MistakePlacement::WithModule(_) if outcome.problems.is_empty() => {}
            // An excerpt of the file would show the secret, so the mistakes move to the variable. They replace its
            // rejection.
            MistakePlacement::WithModule(file) if input.is_secret => {
                let occasions = occasions();
                for problem in outcome.problems {
                    results
                        .findings
                        .extend(self.finding_at_variable(problem, input, file, occasions));
                }
                return CheckedValue::default();
            }
            MistakePlacement::WithModule(file) => {
                let occasions = occasions();
                for problem in outcome.problems.drain(..) {
                    results.findings.extend(ValueFinding::for_problem(file, problem, occasions));
                }
                outcome.value = None;
            }
        }

        outcome.supersede_rejection(vec![(self.path.to_owned(), mistake_span)]);
        outcome
    }

    /// Returns the finding for a problem in the variable file `file`, moved to the name of the variable.
    fn finding_at_variable(
        &self,
        mut problem: TypeProblem,
        input: &VariableInput,
        file: FileId,
        occasions: Occasions,
    ) -> Option<ValueFinding> {
        let (variable_file, variable_span) = input.declared_at;
        let file_name = self.interface.module.files[file].name();

        let diagnostic = &mut problem.diagnostic;
        diagnostic.label = format!("set in `{}`", shorten(&file_name));
        diagnostic.move_away_from_value(variable_span);
        ValueFinding::for_problem(variable_file, problem, occasions)
    }

    /// Evaluates the value of an attribute, and checks it against its variable.
    fn check_value(
        &self,
        attribute: Node<'_>,
        variable: DeclarationId,
        input: &VariableInput,
        empty_values: EmptyValues,
    ) -> CheckedValue {
        let site = ValueSite::of(attribute);
        let inferred = infer_constant(attribute);
        let value = without_placeholders(inferred.value, empty_values);
        let value = if self.is_confidential {
            value.hidden()
        } else {
            self.interface.hide_if_secret(variable, value)
        };

        let mut outcome = input.check(&site, &value, self.budget);

        // The module may pass the value on to the modules that it calls. For a file outside of the module, the
        // evaluation of the called modules finds these mistakes.
        if matches!(self.placement, MistakePlacement::WithModule(_)) {
            outcome.follow_forwards(input, &site, self.budget);
            input.reject_if_failed(&mut outcome);
        }

        if let Some(diagnostic) = diagnose_unevaluable(attribute, input, &inferred.problems) {
            // Excluding the file is how users say that a script fills in a value like `"${PROJECT}"`.
            if has_interpolated_reference(attribute) && self.files.is_excluded(self.path) {
                return CheckedValue::default();
            }
            outcome.rejection.get_or_insert_with(|| input.rejection(diagnostic));
        }

        // The problems in the expression itself can quote a secret.
        if !input.is_secret {
            outcome.problems.extend(inferred.problems);
        }

        // A mistake does no harm in a value that each environment replaces.
        if !outcome.problems.is_empty() && self.is_replaced_in_all_environments(input) {
            return CheckedValue::default();
        }
        outcome
    }

    /// Checks whether the declared environments of the module may all replace the value that this file sets.
    fn is_replaced_in_all_environments(&self, input: &VariableInput) -> bool {
        let environments = DeclaredEnvironments::of(&self.interface.module, self.files);
        environments.is_some_and(|environments| {
            environments.may_replace_value(self.path, &input.name, self.files)
        })
    }
}

fn diagnose_duplicate(attribute: Node<'_>, input: &VariableInput) -> Diagnostic {
    let message = format!("`{}` is set twice in one variable file", input.name);
    Diagnostic::new(duplicate_attribute::NAME, attribute.name_span(), message)
}

/// Returns the reason why the value of an attribute cannot be evaluated, given the `problems` of its inference.
fn diagnose_unevaluable(
    attribute: Node<'_>,
    input: &VariableInput,
    problems: &[TypeProblem],
) -> Option<Diagnostic> {
    // A variable file cannot contain references or calls. The check of the file reports them at the value too.
    if let Some(value) = attribute.value()
        && let Some(diagnostic) = find_non_constant(attribute.document(), &input.name, value)
    {
        let help = "write the value itself, and use double quotes for a string";
        return Some(diagnostic.help(help).quoting_no_secret());
    }

    // The message of the failure is replaced, since it can quote the expression.
    let failure = first_failure(problems)?;
    let message = format!("the value of `{}` cannot be evaluated", input.name);
    Some(Diagnostic::new(failure.diagnostic.lint, attribute.value_span(), message))
}

/// The result of [`check_own_files`].
#[derive(Default)]
pub(crate) struct CheckedOwnFiles {
    pub(crate) values_by_file: HashMap<FileId, Vec<GivenValue>>,
    pub(crate) findings: Vec<ValueFinding>,
}

/// Checks the variable files in the directory of a module.
pub(crate) fn check_own_files(
    facts: &ModuleFacts<'_>,
    interface: &ModuleInterface,
    budget: &Rc<StepBudget>,
) -> CheckedOwnFiles {
    let mut checked = CheckedOwnFiles::default();
    for (id, file) in FileId::enumerate(&facts.module.files) {
        if file.role != Role::Values {
            continue;
        }

        // The values in a sample or in backend settings are not meant to fit the variables.
        if VariableFilePurpose::of_file(file, facts.module) != VariableFilePurpose::Inputs {
            continue;
        }

        let value_file = VariableFile {
            path: &file.path,
            is_confidential: facts.confidential_files[id],
            placement: MistakePlacement::WithModule(id),
            interface,
            budget,
            files: facts.files,
        };
        let outcome = value_file.check(facts.sources.top_level(id));
        checked.findings.extend(outcome.findings);
        checked.values_by_file.insert(id, outcome.values);
    }
    checked
}
