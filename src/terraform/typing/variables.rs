//! Reads and checks `variable` blocks: their types, defaults and validations.

use super::checker::{Checker, find, flag};
use super::context::Section;
use super::input::{Input, Rejection, Validation};
use super::{FUNCTIONS, OLDER_FUNCTIONS};
use crate::messages::{failed_validation, invalid_type, wrong_type};
use crate::syntax::document::Node;
use crate::terraform::model::Declaration;
use crate::types::{Collection, Marks, Type, declared_type, infer_constant};
use crate::version::Release;
use std::sync::Arc;

/// The valid default of a variable, converted to its type.
pub(super) struct DefaultValue {
    pub(super) value: Type,
    /// Whether it is written as `null` or is empty. Validations may then reject it on purpose.
    pub(super) is_empty: bool,
}

/// Returns the type for a single word such as `string`. Most types are written so, and need no parsing.
fn shorthand(word: &str) -> Option<Type> {
    match word {
        "list" => Some(Type::collection(Collection::List, Type::UNKNOWN)),
        "map" => Some(Type::collection(Collection::Map, Type::UNKNOWN)),
        word => Type::named(word),
    }
}

impl<'m> Checker<'m> {
    /// Reads the `type` of a variable or an output.
    pub(super) fn constraint(&mut self, attribute: Node<'m>) -> Type {
        self.file = attribute.file;
        let written = if attribute.is_json() {
            attribute.word().trim()
        } else {
            attribute.text(attribute.value_span())
        };
        if let Some(constraint) = shorthand(written) {
            return constraint;
        }

        let Some(tree) = attribute.tree() else {
            // The parser rejects some valid types. So a JSON string is only reported if it cannot be a type:
            // it starts with an interpolation, or is neither a known word nor a call such as `list(…)`.
            if attribute.is_json() && (written.starts_with('$') || !written.contains('(')) {
                self.report(invalid_type::not_a_type(attribute.value_span()));
            }
            return Type::UNKNOWN;
        };

        let mut errors = Vec::new();
        let constraint = declared_type(&tree, &mut errors);
        for error in errors {
            self.report(error);
        }
        constraint
    }

    /// Reads a `variable` block, checks its default, and records its type and requirements.
    pub(super) fn declare_variable(&mut self, variable: &'m Declaration) {
        let items = self.sources.items(variable);
        let input = self.read_input(variable, &items);

        if input.is_secret {
            self.add_secret_variable(variable);
        }
        if let Some(default) = find(&items, "default")
            && let Some(valid) = self.check_default(default, &input)
        {
            self.given.defaults.insert(variable.id, valid);
        }

        let value = input.constraint.without_defaults().marked(input.marks);
        self.declaration_values[variable.id] =
            Some(if input.is_nullable { value } else { value.not_null() });
        self.inputs.to_mut()[variable.id] = Some(Box::new(input));
    }

    /// Returns what the items of a `variable` block require of its value. Reports an invalid `type`.
    fn read_input(&mut self, variable: &Declaration, items: &[Node<'m>]) -> Input {
        let constraint = match find(items, "type") {
            Some(declared) => self.constraint(declared),
            None => Type::UNKNOWN,
        };

        // Each of these is `None` if its value is not constant, and so may be true or false.
        let sensitive = flag(items, "sensitive", false);
        let ephemeral = flag(items, "ephemeral", false);
        let nullable = flag(items, "nullable", true);
        let is_sensitive = sensitive == Some(true);
        let is_ephemeral = ephemeral == Some(true);

        let blocks =
            items.iter().filter(|item| item.is("validation")).flat_map(|item| item.blocks(0));
        let validation = |block: Node<'_>| Validation {
            file: Arc::clone(self.sources.parsed(block.file)),
            block: block.id(),
        };

        Input {
            name: variable.symbol.name().into(),
            constraint,
            marks: Marks::SENSITIVE.when(is_sensitive) | Marks::EPHEMERAL.when(is_ephemeral),
            is_secret: is_sensitive || is_ephemeral,
            is_nullable: nullable != Some(false),
            has_default: find(items, "default").is_some(),
            may_be_ephemeral: ephemeral != Some(false),
            validations: blocks.map(validation).collect(),
            forwards: Vec::new(),
        }
    }

    /// Checks a default against the type and the validations of its variable, and returns it if it is valid.
    fn check_default(&mut self, default: Node<'m>, input: &Input) -> Option<DefaultValue> {
        let given = input.marked(&self.finish_inference(default, infer_constant(default)));
        if given.is_null() && !input.is_nullable {
            self.report(wrong_type::not_nullable(default.value_span(), &input.name));
            return None;
        }

        // An empty default that a validation rejects is a way to require a value. So it is only reported if
        // the condition cannot be evaluated at all.
        let is_empty = given.is_null() || given.as_str() == Some("") || given.length() == Some(0);
        let value = self.convert_or_report(default, &given, &input.constraint)?;
        let accepts_null = !input.validations.is_empty()
            && self.module.requirements.required_version().is_at_least(Release::new(1, 16));
        let functions = if accepts_null { &FUNCTIONS } else { &OLDER_FUNCTIONS };
        if let Some(Rejection { message, is_failure }) =
            input.find_rejection(&value, functions, &self.budget)
            && (is_failure || !is_empty)
        {
            let diagnostic = failed_validation::failed(default.value_span(), &input.name, &message);
            self.report(diagnostic.warning());
            return None;
        }

        Some(DefaultValue { value, is_empty })
    }

    /// Checks the conditions and messages in the `validation` blocks of a variable.
    pub(super) fn check_validations(&mut self, variable: &Declaration) {
        if self.inputs[variable.id].as_ref().is_some_and(|input| input.validations.is_empty()) {
            return;
        }

        for item in self.sources.items(variable).into_iter().filter(|item| item.is("validation")) {
            self.check_conditions(item, Section::Condition);
        }
    }
}
