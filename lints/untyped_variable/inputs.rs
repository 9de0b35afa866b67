//! What a new type would do to the inputs of a variable.
//!
//! An *input* is a value from outside of the module, such as `port = "80"` in a variable file or in a `module` block.
//! `type = string` leaves that input unchanged, `type = number` converts it, and `type = bool` rejects it.

use super::usage::{PrimitiveType, SimpleType};
use crate::diagnostic::omission::OmissionReason;
use crate::diagnostic::refusal::{OrRefusal, TypeRefusal, VariableSetter};
use crate::languages::terraform::environments::variable_setters::VariableSetters;
use crate::languages::terraform::evaluation::{KnownInputs, known_inputs};
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::purpose::ModuleExamples;
use crate::semantic::types::{Type, convert};
use std::cell::OnceCell;

/// The inputs of the variables of one module. They are computed on demand, since that searches the repository.
///
/// The methods that return a refusal do so if some inputs of the module could not be evaluated.
pub(super) struct VariableInputs<'a> {
    context: &'a ModuleContext<'a>,
    /// The values that variable files and callers give to the variables.
    inputs: OnceCell<Result<KnownInputs, OmissionReason>>,
    /// Everything else that may set a variable.
    setters: OnceCell<VariableSetters<'a>>,
}

impl<'a> VariableInputs<'a> {
    pub(super) const fn new(context: &'a ModuleContext<'a>) -> Self {
        Self { context, inputs: OnceCell::new(), setters: OnceCell::new() }
    }

    /// Checks whether `new_type` accepts all inputs of a variable, and its `default`.
    pub(super) fn are_accepted_by(
        &self,
        new_type: SimpleType,
        variable: &Declaration,
        default: Option<&Type>,
    ) -> OrRefusal<bool> {
        // An input of another type works if no use is evaluated, as with `count = 0`. But a type would reject it.
        let examples = self.example_values(variable);
        let mut values = self.known_values(variable)?.iter().chain(default).chain(&examples);
        if values.any(|value| may_reject(new_type, value)) {
            return Ok(false);
        }

        // Without a type, text from the command line is not parsed.
        let may_parse_text = new_type.collection.is_some() && self.may_be_set_as_text(variable);
        Ok(!may_parse_text)
    }

    /// Checks whether all inputs of a variable have `new_type` already.
    pub(super) fn are_unchanged_by(
        &self,
        new_type: PrimitiveType,
        variable: &Declaration,
    ) -> OrRefusal<bool> {
        if self.may_have_unknown_input(variable)? {
            return Ok(false);
        }

        // Even `null` changes: with a type, it makes `coalesce(var.a, 1)` convert the other arguments.
        let is_changed =
            |value: &Type| value.is_null() || PrimitiveType::of(value) != Some(new_type);
        let examples = self.example_values(variable);
        if self.known_values(variable)?.iter().chain(&examples).any(is_changed) {
            return Ok(false);
        }

        // Text from a script or from Terragrunt only stays a string if the variable has no other type.
        let may_convert_text =
            new_type != PrimitiveType::String && self.may_be_set_as_text(variable);
        Ok(!may_convert_text)
    }

    /// Returns the values that variable files and callers give to a variable.
    pub(super) fn known_values(&self, variable: &Declaration) -> OrRefusal<&[Type]> {
        Ok(self.inputs()?.values_for(variable))
    }

    /// Returns a file whose assignments are not read, and that has the name of a variable.
    pub(super) fn find_in_unread_text(&self, variable: &Declaration) -> Option<VariableSetter> {
        self.setters().find_in_unread_text(variable.symbol.name())
    }

    /// Checks whether anything may give a variable a value that is not among its known values.
    fn may_have_unknown_input(&self, variable: &Declaration) -> OrRefusal<bool> {
        let name = variable.symbol.name();
        let inputs = self.inputs()?;

        if inputs.values_for(variable).is_empty() {
            return Ok(self.setters().find_in_code(name).is_some());
        }
        Ok(self.setters().may_set_except_in(name, &inputs.paths))
    }

    fn may_be_set_as_text(&self, variable: &Declaration) -> bool {
        self.setters().may_set_as_text(variable.symbol.name())
    }

    fn inputs(&self) -> OrRefusal<&KnownInputs> {
        let inputs =
            self.inputs.get_or_init(|| known_inputs(self.context.typing(), self.context.files()));
        inputs
            .as_ref()
            .map_err(|reason| TypeRefusal::UnknownInputs(Box::new(reason.clone())).into())
    }

    fn setters(&self) -> &VariableSetters<'a> {
        self.setters.get_or_init(|| {
            VariableSetters::of(&self.context.module.directory, self.context.files())
        })
    }

    /// Returns the values that the examples of the module give to a variable.
    fn example_values(&self, variable: &Declaration) -> Vec<Type> {
        let examples = self.context.files().get::<ModuleExamples>(&self.context.module.directory);
        examples.types_of(variable.symbol.name()).collect()
    }
}

/// Checks whether a variable of this type may reject a value.
fn may_reject(variable_type: SimpleType, value: &Type) -> bool {
    let may_be_anything = value.is_unknown() && !value.is_null();
    may_be_anything || convert(value, &variable_type.constraint()).is_err()
}
