//! Lets the schema of a provider decide about the fix for a path that Rootform rejects.
//!
//! ```hcl
//! where = source.display-name == "a"     # `display_name` is an attribute, so the fix renames the step
//! where = source.tags.cost-center == "a" # `cost_center` would be another key, so there is no fix
//! where = source.kms_key_id              # a string, so there is no fix that compares it with `true`
//! via   = vcn_id                         # the type has this attribute, so adding `source.` is safe
//! where = source.name == "${source.port}" # a number, so removing the quotes is unsafe
//! ```

use super::providers::TypeDefinition;
use super::steps::follow;
use super::{DialectProviders, Evidence, InvalidPath, MatchedType, ScalarType};
use crate::diagnostic::edit::{Fix, Safety};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::languages::rootform::typing::PATH_ROOTS;
use crate::messages::{invalid_reference, unresolved_predicate};
use crate::providers::DefinitionKind;

/// Returns a diagnostic of a single file again, with the fix that the schemas support.
pub(crate) fn review_fix(
    original: &Diagnostic,
    evidence: &Evidence,
    providers: &DialectProviders,
) -> Diagnostic {
    let mut diagnostic = original.clone();
    diagnostic.assumptions.remove(Assumptions::UNKNOWN_SCHEMA);

    let definition_of = |matched_type: &MatchedType| {
        let definitions =
            providers.definitions(matched_type.kind, evidence.text(matched_type.name));
        <[_; 1]>::try_from(definitions).ok().map(|[only]| only)
    };

    if let Some(template) =
        evidence.templates.iter().find(|template| template.span == original.span)
    {
        if let Some(definition) = definition_of(&template.matched_type) {
            review_unwrapping(&mut diagnostic, &definition);
        }
        return diagnostic;
    }

    // The paths are in the order of the file.
    let position =
        evidence.invalid_paths.partition_point(|path| path.span.end <= original.span.start);
    let Some(path) =
        evidence.invalid_paths.get(position).filter(|path| path.span.covers(original.span))
    else {
        return diagnostic;
    };

    let Some(definition) = &definition_of(&path.matched_type) else { return diagnostic };

    if original.lint == unresolved_predicate::NAME {
        review_comparison(&mut diagnostic, path, definition);
    } else if path.may_be_string {
        review_quoting(&mut diagnostic, path, definition);
    } else if &*path.root == "source" {
        rename_step(&mut diagnostic, path, definition);
    } else if !PATH_ROOTS.contains(&&*path.root) {
        review_missing_root(&mut diagnostic, path, definition);
    }
    diagnostic
}

/// Makes it unsafe to unwrap a number or a boolean. Its author probably expected the quotes to convert it to a string.
fn review_unwrapping(diagnostic: &mut Diagnostic, definition: &TypeDefinition<'_>) {
    if let Some(fix) = &mut diagnostic.fix
        && let [replacement] = &fix.edits[..]
        && let Some(steps) = replacement.text.trim_matches(['(', ')']).strip_prefix("source.")
        && let Ok(value) = follow(&definition.schema, steps)
        && matches!(value.scalar_type(), Some(ScalarType::Number | ScalarType::Bool))
    {
        fix.safety = Safety::Unsafe;
    }
}

/// Withholds the comparison with `true` or `false` if the value has another type. Its author wanted to know whether
/// the value is set.
fn review_comparison(
    diagnostic: &mut Diagnostic,
    path: &InvalidPath,
    definition: &TypeDefinition<'_>,
) {
    if let Ok(value) = follow(&definition.schema, &path.steps)
        && !value.is_dynamic()
        && value.scalar_type() != Some(ScalarType::Bool)
    {
        diagnostic.fix = None;
        diagnostic.help = Some(unresolved_predicate::not_a_boolean(&value.noun()));
    }
}

/// Withholds the quotes around a word if the type has an attribute with that name.
fn review_quoting(
    diagnostic: &mut Diagnostic,
    path: &InvalidPath,
    definition: &TypeDefinition<'_>,
) {
    let word = &path.root;
    if follow(&definition.schema, word).is_ok() {
        diagnostic.fix = None;
        diagnostic.set_help(format!(
            "write `source.{word}` for the attribute, or `\"{word}\"` for a string"
        ));
    }
}

/// Adds the fix that replaces the hyphens in a step, if the result is an attribute.
fn rename_step(diagnostic: &mut Diagnostic, path: &InvalidPath, definition: &TypeDefinition<'_>) {
    let steps = &*path.steps;
    let Some(hyphen) = steps.find('-') else { return };
    let start = steps[..hyphen].rfind('.').map_or(0, |dot| dot + 1);
    let name = steps[start..].split(['.', '[']).next().unwrap_or_default();
    let attribute = name.replace('-', "_");

    // The diagnostic is about the first invalid step, which may be an earlier one.
    let is_reported_step = steps[..start].is_ascii() && diagnostic.span.len() == name.len();
    if is_reported_step
        && let Ok(parent) = follow(&definition.schema, &steps[..start])
        && parent.is_object()
        && parent.member.get(&attribute).is_some()
    {
        diagnostic.set_fix(Fix::rename(diagnostic.span, &attribute));
    }
}

/// Only adds `source.` if the type has the path. That is safe unless the provider has such a setting too.
fn review_missing_root(
    diagnostic: &mut Diagnostic,
    path: &InvalidPath,
    definition: &TypeDefinition<'_>,
) {
    let steps = format!("{}.{}", path.root, path.steps);
    if follow(&definition.schema, &steps).is_err() {
        // The help for `kind` and `type` already names the likely remedy.
        if !path.is_match_attribute {
            diagnostic.fix = None;
            diagnostic.help = Some(invalid_reference::ROOT_HELP.to_owned());
        }
        return;
    }

    let configuration = definition.provider.get(DefinitionKind::Configuration, "");
    let is_ambiguous = path.may_read_provider
        && configuration.is_none_or(|configuration| follow(&configuration, &steps).is_ok());
    let safety = if is_ambiguous { Safety::Unsafe } else { Safety::Safe };
    diagnostic.set_fix(Fix { safety, ..invalid_reference::add_root(diagnostic.span, "source") });
}
