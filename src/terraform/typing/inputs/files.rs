//! Reads and checks `*.tfvars` files.

use super::{Checked, Given, Written};
use crate::db::Files;
use crate::id::{DeclarationId, FileId, Id};
use crate::syntax::document::Node;
use crate::terraform::declared;
use crate::terraform::model::{
    FileDefinitions, Module, Purpose, Role, SymbolKind, hidden_value_files,
    is_loaded_automatically, is_placeholder,
};
use crate::terraform::typing::Interface;
use crate::terraform::typing::context::Occasions;
use crate::terraform::typing::facts::Facts;
use crate::terraform::typing::input::Input;
use crate::terraform::typing::reporter::Finding;
use crate::text::shorten;
use crate::types::{Inferred, StepBudget, Type, infer_constant};
use foldhash::{HashMap, HashSet};
use std::cell::LazyCell;
use std::ffi::OsStr;
use std::path::Path;
use std::rc::Rc;

/// An attribute in a file of values that sets a variable.
pub(in crate::terraform::typing) struct Assignment<'a> {
    pub(in crate::terraform::typing) input: &'a Input,
    attribute: Node<'a>,
    variable: DeclarationId,
    pub(in crate::terraform::typing) checked: Checked,
}

impl Assignment<'_> {
    /// Forgets the mistakes in a value of the file at `path` that no declared environment ends up with.
    pub(in crate::terraform::typing) fn drop_problems_if_replaced(
        &mut self,
        path: &Path,
        module: &Module,
        files: Files<'_>,
    ) {
        if !self.checked.problems.is_empty()
            && let Some(declared) = declared::Environments::of(module, files)
            && declared.replace(path, &self.input.name, files)
        {
            self.checked = Checked::default();
        }
    }
}

impl From<Assignment<'_>> for Given {
    fn from(Assignment { variable, attribute, checked, .. }: Assignment<'_>) -> Self {
        Self::new(variable, attribute, Type::UNKNOWN).with(checked)
    }
}

/// Checks the attributes of a file against the variables of a module.
pub(in crate::terraform::typing) fn check_values<'a>(
    attributes: impl Iterator<Item = Node<'a>>,
    is_confidential: bool,
    interface: &'a Interface,
    budget: &'a Rc<StepBudget>,
) -> impl Iterator<Item = Assignment<'a>> {
    attributes.filter_map(move |attribute| {
        let variable = interface.find(SymbolKind::Variable, &attribute.name())?;
        let input = interface.input(variable)?;

        let Inferred { of, problems, .. } = infer_constant(attribute);
        let value = without_placeholders(of);
        let is_secret = is_confidential || interface.is_secret(variable);
        let value = if is_secret { value.hidden() } else { value };

        let mut checked = input.check(&Written::of(attribute), &value, budget);
        // The problems in the expression itself can quote it.
        if !input.is_secret {
            checked.problems.extend(problems);
        }
        Some(Assignment { input, attribute, variable, checked })
    })
}

/// Checks the files in the directory of a module, and returns their values. Mistakes are errors if every plan
/// uses the value: Terraform loads the file automatically, and no later file sets the same variable.
pub(in crate::terraform::typing) fn check_own_files(
    facts: &Facts<'_>,
    interface: &Interface,
    budget: &Rc<StepBudget>,
    findings: &mut Vec<Finding>,
) -> HashMap<FileId, Vec<Given>> {
    let mut by_file: HashMap<FileId, Vec<Given>> = HashMap::default();
    for (id, file) in FileId::enumerate(&facts.module.files) {
        // The values in a sample or in backend settings are not meant to fit the variables.
        if file.role != Role::Values || facts.module.purpose_of(file) != Purpose::Inputs {
            continue;
        }

        let replaced = LazyCell::new(|| variables_set_after(&file.path, facts));
        let attributes = facts.sources.top_level(id);
        for mut assignment in check_values(attributes, facts.is_confidential[id], interface, budget)
        {
            assignment.checked.follow_forwards(
                assignment.input,
                &Written::of(assignment.attribute),
                budget,
            );
            assignment.drop_problems_if_replaced(&file.path, facts.module, facts.files);
            let Assignment { input, checked, .. } = &mut assignment;

            // The mistakes are reported here, so a scenario gets neither them nor the wrong value.
            checked.rejection = None;
            checked.value.take_if(|_| !checked.problems.is_empty());

            for mut problem in checked.problems.drain(..) {
                // An excerpt of the file would show the secret, so point at the variable instead.
                let mut reported_in = id;
                if input.is_secret {
                    problem.diagnostic.label = format!("set in `{}`", shorten(&file.name()));
                    (reported_in, problem.diagnostic.span) = input.declared_at;
                }

                let is_used =
                    is_loaded_automatically(&file.path) && !replaced.contains(&input.name);
                let occasions = if is_used { Occasions::Always } else { Occasions::ForSomeInputs };
                findings.extend(Finding::of(reported_in, problem, occasions));
            }
            by_file.entry(id).or_default().push(assignment.into());
        }
    }
    by_file
}

/// Returns the names of the variables in the files that Terraform loads automatically after `path`.
fn variables_set_after(path: &Path, facts: &Facts<'_>) -> HashSet<Box<str>> {
    let module_files =
        facts.module.files.iter().filter(|file| file.is_own()).map(|file| &file.path);
    let hidden = hidden_value_files(&facts.module.directory, facts.files);

    let mut names = HashSet::default();
    for other in module_files.chain(&hidden) {
        if is_loaded_automatically(other) && load_order(other) > load_order(path) {
            let later = facts.files.get::<FileDefinitions>(other);
            names.extend(later.values.iter().map(|value| value.name.name.clone()));
        }
    }
    names
}

/// Returns a sort key for the order in which Terraform loads the automatic `*.tfvars` files:
/// `terraform.tfvars` is first, and the others follow by name.
pub(in crate::terraform::typing) fn load_order(path: &Path) -> (bool, &OsStr) {
    let (_, stem) = Role::of(path);
    (stem != "terraform", path.as_os_str())
}

/// Replaces the placeholders in a value, such as `"CHANGE_ME"`, with unknown values.
fn without_placeholders(value: Type) -> Type {
    fn has_placeholder(value: &Type) -> bool {
        value.as_str().is_some_and(is_placeholder) || value.parts().any(has_placeholder)
    }

    if !has_placeholder(&value) {
        return value;
    }

    let part = |part: &Type| without_placeholders(part.clone());
    match (value.fields(), value.items()) {
        (Some(fields), _) => Type::object(fields.iter().map(|field| field.with(part(&field.of)))),
        (_, Some(items)) => Type::tuple(items.iter().map(part)),
        _ => Type::UNKNOWN,
    }
}
