//! Checks the values that module calls and `*.tfvars` files give to variables, against their types and
//! validations.

mod conversion;

pub(super) use conversion::convert_attribute;

use super::FUNCTIONS;
use super::checker::Checker;
use super::context::Occasions;
use super::input::{Forward, Input, Rejection};
use crate::messages::{failed_validation, wrong_type};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{
    FileDefinitions, Purpose, Role, SymbolKind, hidden_value_files, is_loaded_automatically,
    is_placeholder,
};
use crate::types::{Certainty, Inferred, Marks, Scope, Type, infer_constant};
use foldhash::HashSet;
use std::ffi::OsStr;
use std::path::Path;

/// Maximum number of variables that a value is followed to, when modules pass it on unchanged.
const MAX_FORWARDS: usize = 32;

/// A value for a variable, with the place in a file where it is written.
#[derive(Clone)]
pub(super) struct Given {
    /// The id of the variable in its module.
    pub(super) variable: usize,
    /// The value, which is unknown if a mistake in it was reported.
    pub(super) value: Type,
    pub(super) name_span: Span,
    pub(super) value_span: Span,
}

impl Given {
    /// Returns an unknown value for a variable, without a place in a file.
    pub(super) fn unknown(variable: usize) -> Self {
        Self { variable, value: Type::UNKNOWN, name_span: Span::at(0), value_span: Span::at(0) }
    }

    pub(super) fn new(variable: usize, attribute: Node<'_>, value: Type) -> Self {
        Self {
            variable,
            value,
            name_span: attribute.name_span(),
            value_span: attribute.value_span(),
        }
    }
}

/// Returns a sort key for the order in which Terraform loads the automatic `*.tfvars` files:
/// `terraform.tfvars` is first, and the others follow by name.
pub(super) fn load_order(path: &Path) -> (bool, &OsStr) {
    let (_, stem) = Role::of(path);
    (stem != "terraform", path.as_os_str())
}

/// Replaces the placeholders in a value, such as `"CHANGE_ME"`, with unknown values.
pub(super) fn without_placeholders(value: Type) -> Type {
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

impl Checker<'_> {
    /// Checks the value that an attribute gives a variable, and returns it after its conversion. Returns
    /// an unknown value if it is invalid, and `null` if the default of the variable replaces it.
    pub(super) fn check_passed_value(
        &mut self,
        attribute: Node<'_>,
        value: &Type,
        input: &Input,
    ) -> Type {
        let first_finding = self.findings.len();
        let Some(converted) = self.check_input_value(attribute, value, input) else {
            let is_ignored = value.is_null() && !input.is_nullable && input.has_default;
            return if is_ignored { Type::NULL } else { Type::UNKNOWN };
        };

        // The module that forwards the variable has already checked its declared type against the variables
        // that receive it. Only a value that is more precise than that type can show a new mistake.
        let is_more_precise = converted.is_present() || input.constraint.is_open();
        if is_more_precise && !input.forwards.is_empty() && !self.is_planning() {
            self.check_forwards(attribute, converted.clone(), input);
        }

        if self.findings.len() == first_finding { converted } else { Type::UNKNOWN }
    }

    /// Checks the value of a variable against the variables of called modules that it is passed on to, as
    /// with `name = var.name`. Mistakes are at most warnings.
    fn check_forwards(&mut self, attribute: Node<'_>, value: Type, input: &Input) {
        let occasions = self.context.occasions;
        self.context.limit(Occasions::ForSomeInputs);

        let mut stack = vec![(input, value)];
        let mut forwards_left = MAX_FORWARDS;
        while let Some((input, value)) = stack.pop() {
            for next in input.forwards.iter().filter_map(Forward::input).take(forwards_left) {
                forwards_left -= 1;
                if let Some(converted) = self.check_input_value(attribute, &value, next) {
                    stack.push((next, converted));
                }
            }
        }

        self.context.occasions = occasions;
    }

    /// Checks a value against the type and the validations of one variable, and returns it after its
    /// conversion. Returns `None` if it is invalid, or is a `null` that the default replaces.
    fn check_input_value(
        &mut self,
        attribute: Node<'_>,
        value: &Type,
        input: &Input,
    ) -> Option<Type> {
        if value.is_null() && !input.is_nullable {
            if !input.has_default {
                let diagnostic = wrong_type::not_nullable(attribute.value_span(), &input.name);
                self.fail(Certainty::of(value), diagnostic);
            }
            return None;
        }

        let value =
            self.convert_or_report(attribute, &input.marked(value), &input.constraint)?.bounded();
        let Some(Rejection { message, .. }) =
            input.find_rejection(&value, &FUNCTIONS, &self.budget)
        else {
            return Some(value);
        };

        let is_known = value.is_constant() && !value.all_marks().has(Marks::DEFERRED);
        let certainty = if is_known { Certainty::Always } else { Certainty::Evaluated };
        let diagnostic =
            failed_validation::failed(attribute.value_span(), &attribute.name(), &message);
        self.fail(certainty, diagnostic);
        None
    }

    /// Checks a `*.tfvars` file, and records its values for the scenarios. Mistakes are errors if every plan
    /// uses the value: Terraform loads the file automatically, and no later file sets the same variable.
    pub(super) fn check_values_file(&mut self, file: usize) {
        let source = &self.module.files[file];
        let is_automatic = is_loaded_automatically(&source.path);
        let replaced =
            if is_automatic { self.variables_set_after(&source.path) } else { HashSet::default() };
        // The values in a sample or in backend settings are not meant to fit the variables.
        let has_inputs = self.module.purpose_of(source) == Purpose::Inputs;

        for attribute in self.sources.top_level(file) {
            self.file = file;
            let name = attribute.name();
            let Some(variable) = self.declaration(SymbolKind::Variable, &[&name]) else { continue };
            let Some(input) = self.inputs[variable.id].clone() else { continue };

            let is_used = is_automatic && !replaced.contains(&*name);
            self.context.occasions =
                if is_used { Occasions::Always } else { Occasions::ForSomeInputs };
            self.context.secret_variable = input.is_secret.then_some(variable);

            let inferred = infer_constant(attribute);
            // Drop the problems in a secret value, since their messages can quote it.
            let inferred = if input.is_secret { Inferred::from(inferred.of) } else { inferred };
            let written = without_placeholders(self.finish_inference(attribute, inferred));
            let value = if has_inputs {
                self.check_passed_value(attribute, &written, &input)
            } else {
                Type::UNKNOWN
            };

            let given = Given::new(variable.id, attribute, value);
            self.given.files.entry(file).or_default().push(given);
        }
    }

    /// Returns the names of the variables in the files that Terraform loads automatically after `path`.
    fn variables_set_after(&self, path: &Path) -> HashSet<Box<str>> {
        let module_files =
            self.module.files.iter().filter(|file| file.is_own()).map(|file| &file.path);
        let hidden = hidden_value_files(&self.module.directory, self.files);

        let mut names = HashSet::default();
        for other in module_files.chain(&hidden) {
            if is_loaded_automatically(other) && load_order(other) > load_order(path) {
                let later = self.files.get::<FileDefinitions>(other);
                names.extend(later.values.iter().map(|value| value.name.name.clone()));
            }
        }
        names
    }
}
