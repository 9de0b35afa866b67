//! Checks a file of values against the variables of a module, wherever the file is and whatever its name.
//!
//! Each mistake has two reports: one at the value, and a *rejection* at the variable. The first supersedes the
//! second. So the mistake is shown at the variable if the file is not a part of the run.

use super::{Checked, Given, Written};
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
use crate::terraform::purpose::{EmptyValues, Purpose, without_placeholders};
use crate::terraform::reporter::Finding;
use crate::terraform::typing::Interface;
use crate::terraform::typing::context::Occasions;
use crate::terraform::typing::facts::Facts;
use crate::terraform::typing::input::Input;
use crate::text::shorten;
use crate::types::{Inferred, StepBudget, Type, infer_constant};
use foldhash::{HashMap, HashSet};
use std::cell::LazyCell;
use std::ffi::OsStr;
use std::path::Path;
use std::rc::Rc;

/// A file of values, and the module that it is checked against.
pub(crate) struct ValueFile<'a> {
    pub(crate) path: &'a Path,
    /// Whether all of its values are secret.
    pub(crate) is_confidential: bool,
    pub(crate) placement: Placement,
    pub(crate) interface: &'a Interface,
    pub(crate) budget: &'a Rc<StepBudget>,
    pub(crate) files: Files<'a>,
}

/// The check that reports the mistakes at the values of a file.
#[derive(Clone, Copy)]
pub(crate) enum Placement {
    /// That of the module, which has the file under this id.
    WithModule(FileId),
    /// That of the directory of the file, which asks the module for them.
    OwnDirectory,
    /// None, since no search finds the file.
    Nowhere,
}

/// The result of [`ValueFile::check`].
#[derive(Default)]
pub(crate) struct CheckedValues {
    pub(crate) given: Vec<Given>,
    /// The mistakes for [`Placement::WithModule`].
    findings: Vec<Finding>,
    /// The mistakes for [`Placement::OwnDirectory`].
    pub(crate) warnings: Vec<FullDiagnostic>,
}

impl ValueFile<'_> {
    pub(crate) fn check<'t>(&self, attributes: impl Iterator<Item = Node<'t>>) -> CheckedValues {
        let module = &self.interface.module;
        let set_later = LazyCell::new(|| variables_set_after(self.path, module, self.files));

        let attributes: Vec<_> = attributes.collect();
        let empty = EmptyValues::in_file(self.path, &attributes, self.files);

        let mut all = CheckedValues::default();
        let mut seen = HashSet::default();
        for attribute in attributes {
            let Some(variable) = self.interface.find(SymbolKind::Variable, &attribute.name())
            else {
                continue;
            };
            let Some(input) = self.interface.input(variable) else { continue };

            let mut checked = self.check_value(attribute, variable, input, empty);
            // The check of the file itself reports this as a syntax error.
            if !seen.insert(variable) {
                let message = format!("`{}` is set twice in one file of values", input.name);
                let repeated =
                    Diagnostic::new(duplicate_attribute::NAME, attribute.name_span(), message);
                checked.rejection = Some(input.rejection(repeated.into()));
                all.given.retain(|earlier| earlier.variable != variable);
            }
            let failure = checked.problems.iter().find(|problem| !problem.is_reported_in_try);
            let place = failure.map_or(attribute.value_span(), |failure| failure.diagnostic.span);

            // An excerpt of the file would show the value of a secret variable, so that is only reported at the variable.
            match self.placement {
                Placement::WithModule(file) => {
                    // It is an error if every plan uses the value.
                    let is_used =
                        || is_loaded_automatically(self.path) && !set_later.contains(&input.name);
                    checked.value.take_if(|_| !checked.problems.is_empty());
                    for mut problem in checked.problems.drain(..) {
                        let mut reported_in = file;
                        if input.is_secret {
                            problem.diagnostic.text_mut().label =
                                format!("set in `{}`", shorten(&module.files[file].name()));
                            (reported_in, problem.diagnostic.text_mut().span) = input.declared_at;
                            checked.rejection = None;
                        }
                        let occasions =
                            if is_used() { Occasions::Always } else { Occasions::ForSomeInputs };
                        all.findings.extend(Finding::of(reported_in, problem, occasions));
                    }
                    checked.supersede_rejection(vec![(self.path.to_owned(), place)]);
                }
                Placement::OwnDirectory if !input.is_secret => {
                    all.warnings.extend(checked.take_warnings(module, self.files));
                    checked.supersede_rejection(vec![(self.path.to_owned(), place)]);
                }
                Placement::OwnDirectory | Placement::Nowhere => {}
            }
            all.given.push(Given::new(variable, attribute, Type::UNKNOWN).with(checked));
        }
        all
    }

    fn check_value(
        &self,
        attribute: Node<'_>,
        variable: DeclarationId,
        input: &Input,
        empty: EmptyValues,
    ) -> Checked {
        let written = Written::of(attribute);
        let Inferred { of, problems, .. } = infer_constant(attribute);
        let value = without_placeholders(of, empty);
        let is_secret = self.is_confidential || self.interface.is_secret(variable);
        let value = if is_secret { value.hidden() } else { value };

        let mut checked = input.check(&written, &value, self.budget);
        // For other files, the scenarios of the called modules find these mistakes.
        if matches!(self.placement, Placement::WithModule(_)) {
            checked.follow_forwards(input, &written, self.budget);
            input.reject_if_failed(&mut checked);
        }

        // The check of a `*.tfvars` file reports a name or a call at the value.
        let not_constant = attribute
            .value()
            .and_then(|value| non_constant(attribute.document(), &input.name, value));
        // The problems in the expression itself can quote it.
        let failure = problems.iter().find(|problem| !problem.is_reported_in_try).map(|problem| {
            Diagnostic::new(
                problem.diagnostic.lint,
                written.span,
                format!("the value of `{}` cannot be evaluated", input.name),
            )
        });
        if let Some(diagnostic) = not_constant.or(failure) {
            checked.rejection.get_or_insert_with(|| input.rejection(diagnostic.into()));
        }
        if !input.is_secret {
            checked.problems.extend(problems);
        }

        // A mistake does no harm in a value that each environment replaces.
        let is_replaced = || {
            let declared = declared::Environments::of(&self.interface.module, self.files);
            declared.is_some_and(|declared| declared.replace(self.path, &input.name, self.files))
        };
        if !checked.problems.is_empty() && is_replaced() { Checked::default() } else { checked }
    }
}

/// Checks the files in the directory of a module, and returns their values.
pub(crate) fn check_own_files(
    facts: &Facts<'_>,
    interface: &Interface,
    budget: &Rc<StepBudget>,
    findings: &mut Vec<Finding>,
) -> HashMap<FileId, Vec<Given>> {
    let mut by_file = HashMap::default();
    for (id, file) in FileId::enumerate(&facts.module.files) {
        // The values in a sample or in backend settings are not meant to fit the variables.
        if file.role == Role::Values && facts.module.purpose_of(file) == Purpose::Inputs {
            let file = ValueFile {
                path: &file.path,
                is_confidential: facts.is_confidential[id],
                placement: Placement::WithModule(id),
                interface,
                budget,
                files: facts.files,
            };
            let checked = file.check(facts.sources.top_level(id));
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
    for other in module_files.chain(&hidden) {
        if is_loaded_automatically(other) && load_order(other) > load_order(path) {
            let later = files.get::<FileDefinitions>(other);
            names.extend(later.values.iter().map(|value| value.name.name.clone()));
        }
    }
    names
}

/// Returns a sort key for the order in which Terraform loads the automatic `*.tfvars` files:
/// `terraform.tfvars` is first, and the others follow by name.
pub(crate) fn load_order(path: &Path) -> (bool, &OsStr) {
    let (_, stem) = Role::of(path);
    (stem != "terraform", path.as_os_str())
}
