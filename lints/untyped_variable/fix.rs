//! The fix that gives a variable the type of its default, or the one to which all uses convert it.

use super::uses::{Primitive, SimpleType, Uses, Verdict};
use crate::diagnostic::edit::Fix;
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::refusal::{OrRefusal, Refusal, TypeRefusal, refuse_if};
use crate::schema::insertion::{Position, insert_into};
use crate::terraform::evaluation::{KnownInputs, known_inputs};
use crate::terraform::model::{Declaration, Role};
use crate::terraform::pass::ModuleContext;
use crate::terraform::purpose::Examples;
use crate::terraform::variable_setters::VariableSetters;
use crate::types::{Type, convert};
use crate::version::Release;
use std::cell::OnceCell;

/// The first release with types that are not quoted.
const TYPE_EXPRESSIONS: Release = Release::new(0, 12);

pub(super) fn add_fixes(context: &ModuleContext<'_>, found: &mut [&mut UnitDiagnostic]) {
    let module = context.module;
    let typing = context.typing();
    let is_known =
        !module.may_be_overridden() && typing.is_complete() && !typing.has_invalid_reference();
    let uses = if is_known { Uses::of(context) } else { None };
    let proof =
        uses.map(|uses| Proof { context, uses, inputs: OnceCell::new(), setters: OnceCell::new() });

    context.fix_each(found, &|file, span| {
        let proof = proof.as_ref().ok_or(TypeRefusal::UnreadableUses)?;
        let variable = context.declaration_at(file, span).ok_or(Refusal::UnreadableCode)?;
        refuse_if(
            !variable.overrides.is_empty() || !variable.alternatives.is_empty(),
            TypeRefusal::SeveralDefinitions,
        )?;
        refuse_if(module.may_hide(&[variable.symbol.name()]), Refusal::UnreadableCode)?;

        let line = format!("type = {}", proof.type_of(variable)?.constraint());
        refuse_if(context.toolchain().is_before(TYPE_EXPRESSIONS), TypeRefusal::OldTerraform)?;

        let block = context.sources().nodes(variable).next().ok_or(Refusal::UnreadableCode)?;
        let next = block
            .attribute("default")
            .or_else(|| block.items().iter().find(|item| !item.is("description")));
        let position = next.map_or(Position::Last, |next| Position::Above(next.extent().start));
        Ok((file, Fix::risky(format!("add `{line}`"), insert_into(block, &line, position)?)))
    });
}

/// The facts that show that a type changes no plan. Those in cells need a search of the repository.
struct Proof<'a> {
    context: &'a ModuleContext<'a>,
    uses: Uses,
    inputs: OnceCell<Option<KnownInputs>>,
    setters: OnceCell<VariableSetters<'a>>,
}

impl<'a> Proof<'a> {
    fn type_of(&self, variable: &Declaration) -> OrRefusal<SimpleType> {
        let default = self.context.typing().default_of(variable).filter(|value| !value.is_null());
        let Some((default, primitive)) = default.zip(default.and_then(Primitive::of)) else {
            return self.type_from_uses(variable, default);
        };

        // A type that contradicts the default would only puzzle its readers.
        let own = SimpleType { collection: None, primitive };
        let is_converted_anyway = self.uses.common_type(variable.id) == Some(own);

        // With `type = number`, `-var release=1.30` becomes `1.3`, which `"v${var.release}"` shows.
        if primitive != Primitive::String && !is_converted_anyway {
            return Err(self
                .why_no_common_type(variable, TypeRefusal::UsesDisagreeWithDefault)
                .into());
        }

        match self.check_type_of_default(variable, default, primitive) {
            Ok(()) => Ok(own),
            Err(_) if is_converted_anyway => self.type_from_uses(variable, Some(default)),
            Err(reason) => Err(reason),
        }
    }

    /// Returns `disagreement`, unless the variable has no uses that could disagree.
    fn why_no_common_type(&self, variable: &Declaration, disagreement: TypeRefusal) -> TypeRefusal {
        if self.uses.is_used(variable.id) { disagreement } else { TypeRefusal::NoUse }
    }

    /// Returns the type to which all uses convert the value anyway.
    fn type_from_uses(
        &self,
        variable: &Declaration,
        default: Option<&Type>,
    ) -> OrRefusal<SimpleType> {
        let common = self.uses.common_type(variable.id);
        let common =
            common.ok_or_else(|| self.why_no_common_type(variable, TypeRefusal::UsesDisagree))?;

        let module = self.context.module;
        let files = module.files.iter().zip(&self.context.references().files);
        let tests = files.filter(|(file, _)| file.role == Role::Test);
        let is_tested = tests
            .flat_map(|(_, found)| &found.references)
            .any(|used| used.symbol == variable.symbol);
        refuse_if(
            is_tested || self.setters().is_in_unread_text(variable.symbol.name()),
            TypeRefusal::UsedInUnreadCode,
        )?;

        // A use that is turned off does not reject an input, but a type does.
        let shown = self.examples(variable);
        let mut values = self.inputs()?.of(variable).iter().chain(default).chain(&shown);
        let may_be_rejected = |value: &Type| {
            (value.is_unknown() && !value.is_null())
                || convert(value, &common.constraint()).is_err()
        };
        refuse_if(values.any(may_be_rejected), TypeRefusal::InputOfOtherType)?;

        // Without a type, text from the command line is not parsed.
        refuse_if(
            common.collection.is_some() && self.setters().may_set_as_text(variable.symbol.name()),
            TypeRefusal::InputOfOtherType,
        )?;
        Ok(common)
    }

    /// Checks that the type of the default fits all uses, and leaves all inputs in the repository as they are.
    fn check_type_of_default(
        &self,
        variable: &Declaration,
        default: &Type,
        primitive: Primitive,
    ) -> OrRefusal<()> {
        let verdict = self.uses.verdict(variable.id, primitive);
        refuse_if(verdict == Verdict::Against, TypeRefusal::UseNeedsOtherType)?;

        let inputs = self.inputs()?;
        let setters = self.setters();
        let name = variable.symbol.name();
        let values = inputs.of(variable);
        let has_unknown_input = if values.is_empty() {
            setters.may_set_in_code(name)
        } else {
            setters.may_set_outside(name, &inputs.paths)
        };
        refuse_if(has_unknown_input, TypeRefusal::InputOfOtherType)?;

        // A type also changes `null`, which then converts the other arguments of `coalesce`. And text from a
        // script or from Terragrunt only stays a string without one.
        let differs = |value: &Type| value.is_null() || Primitive::of(value) != Some(primitive);
        refuse_if(
            values.iter().chain(&self.examples(variable)).any(differs),
            TypeRefusal::InputOfOtherType,
        )?;
        refuse_if(
            primitive != Primitive::String && setters.may_set_as_text(name),
            TypeRefusal::InputOfOtherType,
        )?;

        let is_empty = values.iter().chain([default]).all(|value| value.as_str() == Some(""));
        refuse_if(is_empty && verdict != Verdict::For, TypeRefusal::OnlyEmptyStrings)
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

    fn examples(&self, variable: &Declaration) -> Vec<Type> {
        let examples = self.context.files().get::<Examples>(&self.context.module.directory);
        examples.types_of(variable.symbol.name()).collect()
    }
}
