//! Reports a matched type that none of the providers of a dialect has.

use super::MatchedType;
use super::check::EvidenceContext;
use super::kind::with_kind;
use super::providers::DialectProviders;
use crate::diagnostic::Diagnostic;
use crate::messages::{unknown_match_type, unknown_path};
use crate::providers::DefinitionKind;
use crate::suggest::{SuggestionBudget, similar_name};

/// Returns the diagnostic for a type without a definition, unless the type may exist all the same.
pub(super) fn check_unknown_type(
    context: &EvidenceContext<'_>,
    matched_type: &MatchedType,
    budget: &mut SuggestionBudget,
) -> Option<Diagnostic> {
    let providers = context.providers;
    let MatchedType { name: stored_name, kind } = *matched_type;
    let name = context.evidence.text(stored_name);

    if name.is_empty() || unknown_match_type::is_impossible(name) {
        return None;
    }
    if providers.with_schema.is_empty() || providers.may_lack_schema_for(name) {
        return None;
    }

    let is_outdated = providers.is_outdated(name);
    let is_certain =
        !is_outdated && (is_removed(providers, kind, name) || !providers.is_uncertain(name));

    let mut diagnostic =
        unknown_match_type::unknown(stored_name.span, kind.noun(), name, &schema_labels(providers));
    if is_outdated {
        diagnostic = diagnostic.label("never matches, unless it is new in the version in use");
    }

    // type = "aws_caller_identity", without kind = "data"
    let other_kind =
        if kind == DefinitionKind::Data { DefinitionKind::Resource } else { DefinitionKind::Data };
    if !providers.definitions(other_kind, name).is_empty() {
        // New versions often add a data source for a resource type, but rarely the reverse.
        let is_data_source = other_kind == DefinitionKind::Data;
        let is_mistake = is_certain || (is_data_source && !is_outdated);
        if !is_mistake {
            return None;
        }

        let edit = context
            .document()
            .and_then(|document| with_kind(document, stored_name.span, other_kind));
        let help = if is_data_source {
            unknown_match_type::IS_DATA_SOURCE
        } else {
            unknown_match_type::IS_RESOURCE_TYPE
        };
        return Some(diagnostic.help(help).fix_from_help(edit.map(|edit| [edit])));
    }

    // type = "aws_s3_buckett"
    let candidates = similar_types(providers, kind, name, budget);
    if !is_certain && candidates.is_empty() {
        return None;
    }

    let span = context.span_of_part(stored_name, 0..name.len());
    Some(unknown_path::suggest(diagnostic, similar_name(name, &candidates), span))
}

/// Checks whether a provider had the type in its previous major version.
fn is_removed(providers: &DialectProviders, kind: DefinitionKind, name: &str) -> bool {
    providers.with_schema.iter().any(|provider| provider.removed_member(kind, &[name]).is_some())
}

fn schema_labels(providers: &DialectProviders) -> Vec<String> {
    let mut labels: Vec<_> =
        providers.with_schema.iter().map(|provider| provider.label.to_string()).collect();

    // `google` and `google-beta` share a schema.
    labels.dedup();
    labels
}

/// Returns the types that `name` can be a misspelling of, as long as the budget allows a search.
fn similar_types<'p>(
    providers: &'p DialectProviders,
    kind: DefinitionKind,
    name: &str,
    budget: &mut SuggestionBudget,
) -> Vec<&'p str> {
    if !budget.spend() {
        return Vec::new();
    }
    providers.with_schema.iter().flat_map(|provider| provider.similar_names(kind, name)).collect()
}
