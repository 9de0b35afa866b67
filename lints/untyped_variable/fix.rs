//! The fix that gives a variable the type of its default, or the type to which all uses convert it.
//!
//! A type converts the inputs, so the fix is only offered if the uses and the known inputs show that no plan changes.

use super::usage::{PrimitiveType, SimpleType};
use super::uses::{UsageIndex, UsageVerdict};
use crate::diagnostic::edit::Fix;
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::refusal::{OrRefusal, Refusal, TypeRefusal, refuse_if};
use crate::schema::insertion::{Position, insert_into};
use crate::syntax::document::Node;
use crate::terraform::evaluation::{KnownInputs, known_inputs};
use crate::terraform::model::{Declaration, Role};
use crate::terraform::pass::ModuleContext;
use crate::terraform::purpose::ModuleExamples;
use crate::terraform::variable_setters::VariableSetters;
use crate::types::{Type, convert};
use crate::version::MinorRelease;
use std::cell::OnceCell;

/// The first release with types that are not quoted.
const TYPE_EXPRESSIONS: MinorRelease = MinorRelease::new(0, 12);

pub(super) fn add_fixes(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    let chooser = TypeChooser::new(context);

    context.fix_each(diagnostics, &|file, span| {
        let chooser = chooser.as_ref().ok_or(TypeRefusal::UnreadableUses)?;
        let variable = context.declaration_at(file, span).ok_or(Refusal::UnreadableCode)?;
        Ok((file, add_type(variable, chooser, context)?))
    });
}

/// Returns the fix that adds a line such as `type = string` to a variable.
fn add_type(
    variable: &Declaration,
    chooser: &TypeChooser<'_>,
    context: &ModuleContext<'_>,
) -> OrRefusal<Fix> {
    let is_defined_once = variable.overrides.is_empty() && variable.alternatives.is_empty();
    refuse_if(!is_defined_once, TypeRefusal::SeveralDefinitions)?;
    refuse_if(context.module.may_hide(&[variable.symbol.name()]), Refusal::UnreadableCode)?;

    let line = format!("type = {}", chooser.type_for(variable)?.constraint());
    refuse_if(context.toolchain().is_before(TYPE_EXPRESSIONS), TypeRefusal::OldTerraform)?;

    let block = context.sources().nodes(variable).next().ok_or(Refusal::UnreadableCode)?;
    let edits = insert_into(block, &line, position_of_type(block))?;
    Ok(Fix::risky(format!("add `{line}`"), edits))
}

/// Returns where `type` belongs in a `variable` block: above `default`, or else above all items but `description`.
fn position_of_type(block: Node<'_>) -> Position {
    let next_item = block
        .attribute("default")
        .or_else(|| block.items().iter().find(|item| !item.is("description")));

    match next_item {
        Some(item) => Position::Above(item.extent().start),
        None => Position::Last,
    }
}

/// The facts about a module from which the types of its variables are chosen.
struct TypeChooser<'a> {
    context: &'a ModuleContext<'a>,
    uses: UsageIndex,
    /// The values that variable files and callers give to the variables. They are computed on demand, since that
    /// searches the repository.
    inputs: OnceCell<Option<KnownInputs>>,
    /// Everything else that may set a variable. Computing it searches the repository too.
    setters: OnceCell<VariableSetters<'a>>,
}

impl<'a> TypeChooser<'a> {
    /// Returns `None` if the module may have uses of variables that are not known.
    fn new(context: &'a ModuleContext<'a>) -> Option<Self> {
        let typing = context.typing();
        if context.module.may_be_overridden()
            || !typing.is_complete()
            || typing.has_invalid_reference()
        {
            return None;
        }

        let uses = UsageIndex::of(context)?;
        Some(Self { context, uses, inputs: OnceCell::new(), setters: OnceCell::new() })
    }

    /// Returns a type for a variable that changes no plan.
    fn type_for(&self, variable: &Declaration) -> OrRefusal<SimpleType> {
        let default = self.context.typing().default_of(variable);
        let Some(default) = default.filter(|value| !value.is_null()) else {
            return self.type_from_uses(variable, None);
        };
        let Some(primitive) = PrimitiveType::of(default) else {
            return self.type_from_uses(variable, Some(default));
        };

        // No other type is considered, since a type that contradicts the default would only puzzle its readers.
        let type_of_default = SimpleType::primitive(primitive);
        let is_converted_anyway = self.uses.common_type(variable.id) == Some(type_of_default);

        // With `type = number`, `-var release=1.30` becomes `1.3`, which `"v${var.release}"` shows.
        if primitive != PrimitiveType::String && !is_converted_anyway {
            let refusal = self.why_no_common_type(variable, TypeRefusal::UsesDisagreeWithDefault);
            return Err(refusal.into());
        }

        match self.check_type_of_default(variable, default, primitive) {
            Ok(()) => Ok(type_of_default),
            Err(_) if is_converted_anyway => self.type_from_uses(variable, Some(default)),
            Err(refusal) => Err(refusal),
        }
    }

    /// Returns the type to which all uses convert the value anyway.
    fn type_from_uses(
        &self,
        variable: &Declaration,
        default: Option<&Type>,
    ) -> OrRefusal<SimpleType> {
        let name = variable.symbol.name();
        let Some(common) = self.uses.common_type(variable.id) else {
            return Err(self.why_no_common_type(variable, TypeRefusal::UsesDisagree).into());
        };

        let has_other_uses =
            self.is_used_in_tests(variable) || self.setters().is_in_unread_text(name);
        refuse_if(has_other_uses, TypeRefusal::UsedInUnreadCode)?;

        // An input of another type works if no use is evaluated, as with `count = 0`. But a type would reject it.
        let examples = self.example_values(variable);
        let mut values = self.inputs()?.values_for(variable).iter().chain(default).chain(&examples);
        refuse_if(values.any(|value| may_reject(common, value)), TypeRefusal::InputOfOtherType)?;

        // Without a type, text from the command line is not parsed.
        let may_parse_text = common.collection.is_some() && self.setters().may_set_as_text(name);
        refuse_if(may_parse_text, TypeRefusal::InputOfOtherType)?;
        Ok(common)
    }

    /// Checks that the type of the default fits all uses, and leaves all inputs in the repository as they are.
    fn check_type_of_default(
        &self,
        variable: &Declaration,
        default: &Type,
        primitive: PrimitiveType,
    ) -> OrRefusal<()> {
        let name = variable.symbol.name();
        let verdict = self.uses.verdict(variable.id, primitive);
        refuse_if(verdict == UsageVerdict::Against, TypeRefusal::UseNeedsOtherType)?;

        let inputs = self.inputs()?;
        let setters = self.setters();
        let values = inputs.values_for(variable);
        let has_unknown_input = if values.is_empty() {
            setters.may_set_in_code(name)
        } else {
            setters.may_set_except_in(name, &inputs.paths)
        };
        refuse_if(has_unknown_input, TypeRefusal::InputOfOtherType)?;

        // Even `null` changes: with a type, it makes `coalesce(var.a, 1)` convert the other arguments.
        let is_changed =
            |value: &Type| value.is_null() || PrimitiveType::of(value) != Some(primitive);
        let examples = self.example_values(variable);
        refuse_if(values.iter().chain(&examples).any(is_changed), TypeRefusal::InputOfOtherType)?;

        // Text from a script or from Terragrunt only stays a string if the variable has no other type.
        let may_convert_text = primitive != PrimitiveType::String && setters.may_set_as_text(name);
        refuse_if(may_convert_text, TypeRefusal::InputOfOtherType)?;

        // An empty string can mean "not set" for any type.
        let is_always_empty =
            values.iter().chain([default]).all(|value| value.as_str() == Some(""));
        refuse_if(is_always_empty && verdict != UsageVerdict::For, TypeRefusal::OnlyEmptyStrings)
    }

    /// Returns `disagreement`, unless the variable has no uses that could disagree.
    fn why_no_common_type(&self, variable: &Declaration, disagreement: TypeRefusal) -> TypeRefusal {
        if self.uses.is_used(variable.id) { disagreement } else { TypeRefusal::NoUse }
    }

    /// Checks whether a test refers to a variable. The usages in tests are not collected.
    fn is_used_in_tests(&self, variable: &Declaration) -> bool {
        let files = self.context.module.files.iter().zip(&self.context.references().files);
        files
            .filter(|(file, _)| file.role == Role::Test)
            .flat_map(|(_, file_references)| &file_references.references)
            .any(|reference| reference.symbol == variable.symbol)
    }

    fn inputs(&self) -> OrRefusal<&KnownInputs> {
        let inputs =
            self.inputs.get_or_init(|| known_inputs(self.context.typing(), self.context.files()));
        inputs.as_ref().ok_or(TypeRefusal::UnknownInputs.into())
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
