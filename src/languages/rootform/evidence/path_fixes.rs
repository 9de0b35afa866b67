//! Lets the schema of a provider decide about the fix for a path that Rootform rejects.
//!
//! ```hcl
//! where = source.display-name == "a"     # `display_name` is an attribute, so the fix renames the step
//! where = source.tags.cost-center == "a" # `cost_center` would be another key, so there is no fix
//! where = source.kms_key_id              # a string, so there is no fix that compares it with `true`
//! via   = vcn_id                         # the type has this attribute, so adding `source.` is safe
//! where = source.name == "${source.port}" # a number, so removing the quotes is unsafe
//! ```

use super::ScalarType;
use super::providers::TypeDefinition;
use super::steps::follow;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Fix, Safety};
use crate::diagnostic::facts::PathQuestion;
use crate::messages::{invalid_reference, unresolved_predicate};
use crate::providers::DefinitionKind;

/// Gives the diagnostic for a path the fix or the help that the `definition` of its type supports.
pub(crate) fn advise_on_path(
    diagnostic: &mut Diagnostic,
    question: &PathQuestion,
    definition: &TypeDefinition<'_>,
) {
    let value_at = |steps: &str| follow(&definition.schema, steps).ok();

    match question {
        PathQuestion::MissingRoot { steps, may_read_provider, .. } if value_at(steps).is_some() => {
            let is_ambiguous = *may_read_provider && may_be_provider_setting(steps, definition);
            let safety = if is_ambiguous { Safety::Unsafe } else { Safety::Safe };
            let fix = invalid_reference::add_root(diagnostic.span, "source");
            diagnostic.set_fix(Fix { safety, ..fix });
        }
        // The help for `kind` and `type` already names the likely remedy.
        PathQuestion::MissingRoot { is_match_attribute: true, .. } => {}
        PathQuestion::MissingRoot { .. } => replace_fix(diagnostic, invalid_reference::ROOT_HELP),
        PathQuestion::HyphenatedStep { parent, name } => {
            let attribute = name.replace('-', "_");
            if value_at(parent)
                .is_some_and(|it| it.is_object() && it.member.get(&attribute).is_some())
            {
                diagnostic.set_fix(Fix::rename(diagnostic.span, &attribute));
            }
        }
        PathQuestion::BareWord(word) => {
            if value_at(word).is_some() {
                let help = format!(
                    "write `source.{word}` for the attribute, or `\"{word}\"` for a string"
                );
                replace_fix(diagnostic, &help);
            }
        }
        // If the value isn't a boolean, its author wanted to know whether it's set.
        PathQuestion::AsCondition { steps } => {
            if let Some(value) = value_at(steps)
                && !value.is_dynamic()
                && value.scalar_type() != Some(ScalarType::Bool)
            {
                replace_fix(diagnostic, &unresolved_predicate::not_a_boolean(&value.noun()));
            }
        }
        // Its author probably expected the quotes to convert the value to a string.
        PathQuestion::InTemplate { steps } => {
            if let Some(fix) = &mut diagnostic.fix
                && let Some(value) = value_at(steps)
                && matches!(value.scalar_type(), Some(ScalarType::Number | ScalarType::Bool))
            {
                fix.safety = Safety::Unsafe;
            }
        }
    }
}

fn may_be_provider_setting(steps: &str, definition: &TypeDefinition<'_>) -> bool {
    let configuration = definition.provider.get(DefinitionKind::Configuration, "");
    configuration.is_none_or(|configuration| follow(&configuration, steps).is_ok())
}

fn replace_fix(diagnostic: &mut Diagnostic, help: &str) {
    diagnostic.fix = None;
    diagnostic.set_help(help);
}
