//! The fix that gives a variable the type of its default, or the type to which all uses convert it.
//!
//! A type converts the inputs, so the fix is only offered if the uses and the known inputs show that no plan changes.
//!
//! ```hcl
//! variable "stage" { default = "dev" } # gets `type = string` from its default
//! variable "zones" {}                  # gets `type = list(string)` from its use
//!
//! locals {
//!   name = "${var.stage}-${join("-", var.zones)}"
//! }
//! ```

use super::inputs::VariableInputs;
use super::usage::{PrimitiveType, SimpleType};
use super::uses::{UsageIndex, UsageVerdict};
use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::refusal::{
    HiddenCode, OrRefusal, Refusal, TypeRefusal, refuse_for_gap, refuse_if,
};
use crate::id::{FileId, Id};
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::pass::ModuleContext;
use crate::semantic::types::Type;
use crate::source::file_types::Role;
use crate::syntax::document::Node;
use crate::syntax::edit::Position;
use crate::version::MinorRelease;

/// The first release with types that are not quoted.
const TYPE_EXPRESSIONS: MinorRelease = MinorRelease::new(0, 12);

pub(super) fn add_fixes(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    let chooser = TypeChooser::new(context);

    context.fix_each(diagnostics, &|file, span| {
        let chooser = chooser.as_ref().map_err(Refusal::clone)?;
        let variable = context.declaration_at(file, span).ok_or(Refusal::NoKnownEdit)?;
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
    refuse_for_gap(context.module.gap_hiding(&[variable.symbol.name()]), HiddenCode::Uses)?;

    let line = format!("type = {}", chooser.type_for(variable)?.constraint());
    refuse_if(context.toolchain().is_before(TYPE_EXPRESSIONS), TypeRefusal::OldTerraform)?;

    let block = context.sources().nodes(variable).next().ok_or(Refusal::UnusualLayout)?;
    let edits = insert_type(block, &line).ok_or(Refusal::UnusualLayout)?;
    Ok(Fix::unsafe_edits(format!("add `{line}`"), edits))
}

/// Adds the `line` with a type to a `variable` block: above `default`, or else above all items but `description`.
fn insert_type(block: Node<'_>, line: &str) -> Option<Vec<Edit>> {
    if block.is_json() {
        return None;
    }

    let has_default = block.attribute("default").is_some();
    let precedes_type =
        |item: &Node<'_>| if has_default { !item.is("default") } else { item.is("description") };
    match block.items().iter().take_while(precedes_type).last() {
        Some(previous) => previous.edit().insert_after(line),
        None => block.edit().insert(line, Position::First),
    }
}

/// A default that is a string, a number or a bool.
#[derive(Clone, Copy)]
struct PrimitiveDefault<'a> {
    value: &'a Type,
    primitive: PrimitiveType,
}

impl PrimitiveDefault<'_> {
    fn type_name(self) -> String {
        SimpleType::primitive(self.primitive).constraint().to_string()
    }
}

/// The code that suggests a type for a variable.
enum TypeSource<'a> {
    /// Only the uses, since the variable has no primitive default.
    Uses,
    /// Only the default, which is a string.
    Default(PrimitiveDefault<'a>),
    /// The default, whose type is also the type to which all uses convert the value.
    DefaultAndUses(PrimitiveDefault<'a>),
}

/// The facts about a module from which the types of its variables are chosen.
struct TypeChooser<'a> {
    context: &'a ModuleContext<'a>,
    uses: UsageIndex,
    inputs: VariableInputs<'a>,
}

impl<'a> TypeChooser<'a> {
    /// Refuses if the module may have uses of variables that are not known.
    fn new(context: &'a ModuleContext<'a>) -> OrRefusal<Self> {
        let typing = context.typing();
        refuse_for_gap(context.module.overriding_gap(), HiddenCode::Uses)?;
        refuse_if(!typing.is_complete(), TypeRefusal::TooLarge)?;
        context.refuse_for_wrong_reference(typing.file_with_invalid_reference())?;

        let uses = UsageIndex::of(context)?;
        Ok(Self { context, uses, inputs: VariableInputs::new(context) })
    }

    /// Returns a type for a variable that changes no plan.
    fn type_for(&self, variable: &Declaration) -> OrRefusal<SimpleType> {
        let default = self.context.typing().default_of(variable).filter(|value| !value.is_null());

        match self.type_source(variable, default)? {
            TypeSource::Uses => self.type_from_uses(variable, default),
            TypeSource::Default(default) => self.type_from_default(variable, default),
            // Both give the same type, so it is enough if one of them shows that no plan changes.
            TypeSource::DefaultAndUses(default) => self
                .type_from_default(variable, default)
                .or_else(|_| self.type_from_uses(variable, Some(default.value))),
        }
    }

    /// Decides where the type of a variable comes from. A primitive default rules out all other types, since a type
    /// that contradicts the default would only puzzle its readers.
    fn type_source<'d>(
        &self,
        variable: &Declaration,
        default: Option<&'d Type>,
    ) -> OrRefusal<TypeSource<'d>> {
        let Some(value) = default else { return Ok(TypeSource::Uses) };
        let Some(primitive) = PrimitiveType::of(value) else { return Ok(TypeSource::Uses) };
        let default = PrimitiveDefault { value, primitive };

        if self.uses.common_type(variable.id) == Some(SimpleType::primitive(primitive)) {
            return Ok(TypeSource::DefaultAndUses(default));
        }
        if primitive == PrimitiveType::String {
            return Ok(TypeSource::Default(default));
        }

        // With `type = number`, `-var release=1.30` becomes `1.3`, which `"v${var.release}"` shows.
        Err(TypeRefusal::UnconfirmedDefault { suggested: default.type_name() }.into())
    }

    /// Returns the type to which all uses convert the value anyway, if it accepts all inputs.
    fn type_from_uses(
        &self,
        variable: &Declaration,
        default: Option<&Type>,
    ) -> OrRefusal<SimpleType> {
        let common_type = self.uses.common_type(variable.id).ok_or(TypeRefusal::CannotInfer)?;

        if let Some(test) = self.find_test_using(variable) {
            return Err(TypeRefusal::UsedInTest { path: self.context.shown_path(test) }.into());
        }
        if let Some(setter) = self.inputs.find_in_unread_text(variable) {
            return Err(TypeRefusal::InUnreadText(setter).into());
        }

        if !self.inputs.are_accepted_by(common_type, variable, default)? {
            let suggested = common_type.constraint().to_string();
            return Err(TypeRefusal::MayChangeInput { suggested }.into());
        }
        Ok(common_type)
    }

    /// Returns the type of the default, if it fits all uses and leaves all inputs as they are.
    fn type_from_default(
        &self,
        variable: &Declaration,
        default: PrimitiveDefault<'_>,
    ) -> OrRefusal<SimpleType> {
        let verdict = self.uses.verdict(variable.id, default.primitive);
        if verdict == UsageVerdict::Against {
            return Err(TypeRefusal::UnconfirmedDefault { suggested: default.type_name() }.into());
        }
        if !self.inputs.are_unchanged_by(default.primitive, variable)? {
            return Err(TypeRefusal::MayChangeInput { suggested: default.type_name() }.into());
        }

        // An empty string can mean "not set" for any type.
        let mut values = self.inputs.known_values(variable)?.iter().chain([default.value]);
        let is_always_empty = values.all(|value| value.as_str() == Some(""));
        refuse_if(is_always_empty && verdict != UsageVerdict::For, TypeRefusal::AlwaysEmpty)?;

        Ok(SimpleType::primitive(default.primitive))
    }

    /// Returns a test that refers to a variable. The usages in tests are not collected.
    fn find_test_using(&self, variable: &Declaration) -> Option<FileId> {
        let uses_variable = |file: FileId| {
            let references = &self.context.references().files[file].references;
            references.iter().any(|reference| reference.symbol == variable.symbol)
        };
        FileId::enumerate(&self.context.module.files)
            .find(|&(id, file)| file.role == Role::Test && uses_variable(id))
            .map(|(id, _)| id)
    }
}
