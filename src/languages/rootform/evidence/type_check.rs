//! Reports a type that none of the providers of a dialect has, in a `match` block or in `presentation.json`.

use super::MatchedType;
use super::check::EvidenceContext;
use super::kind::with_kind;
use super::providers::DialectProviders;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, Omissions};
use crate::languages::rootform::presentation::{TypeKey, type_keys};
use crate::messages::{unknown_match_type, unknown_path};
use crate::providers::DefinitionKind;
use crate::span::Span;
use crate::suggest::{SuggestionBudget, similar_name};
use crate::syntax::document::Document;
use foldhash::HashSet;
use std::collections::BTreeMap;

/// What was probably meant by a type that doesn't exist.
enum TypeMistake<'p> {
    /// The same name, as a definition of this kind.
    OtherKind(DefinitionKind),
    /// Another name, if one is similar.
    OtherName(Option<&'p str>),
}

/// Returns the diagnostic for a type without a definition, unless the type may exist all the same.
pub(super) fn check_unknown_type(
    context: &EvidenceContext<'_>,
    matched_type: &MatchedType,
    budget: &mut SuggestionBudget,
) -> Option<Diagnostic> {
    let MatchedType { name: stored_name, kind } = *matched_type;
    let name = context.evidence.text(stored_name);

    let mistake = find_mistake(context.providers, kind, name, budget)?;
    let mut diagnostic = unknown_type(context.providers, kind, name, stored_name.span);
    if context.providers.is_outdated(name) {
        diagnostic = diagnostic.label("never matches, unless it is new in the version in use");
    }

    Some(match mistake {
        // type = "aws_caller_identity", without kind = "data"
        TypeMistake::OtherKind(other_kind) => {
            let edits = context
                .document()
                .and_then(|document| with_kind(document, stored_name.span, other_kind));
            let help = if other_kind == DefinitionKind::Data {
                unknown_match_type::IS_DATA_SOURCE
            } else {
                unknown_match_type::IS_RESOURCE_TYPE
            };
            diagnostic.help(help).fix_from_help(edits)
        }
        // type = "aws_s3_buckett"
        TypeMistake::OtherName(suggestion) => {
            let span = context.span_of_part(stored_name, 0..name.len());
            unknown_path::suggest(diagnostic, suggestion, span)
        }
    })
}

/// Reports the keys in a `presentation.json` that name unknown types, such as `resource/aws_subnte`.
pub(crate) fn check_presented_types(
    document: Document<'_>,
    providers: &DialectProviders,
    omissions: &mut Omissions,
) -> Vec<Diagnostic> {
    let mut budget = SuggestionBudget::default();
    let mut diagnostics = Vec::new();
    let mut unchecked = BTreeMap::new();

    let keys = type_keys(document);
    let taken: HashSet<_> = keys.iter().map(|key| (key.section, key.kind, &*key.name)).collect();

    for &TypeKey { section, kind, ref name, span } in &keys {
        // The run already names a provider without a schema.
        if providers.may_lack_schema_for(name) || !providers.definitions(kind, name).is_empty() {
            continue;
        }

        let intended = match find_mistake(providers, kind, name, &mut budget) {
            Some(TypeMistake::OtherKind(other_kind)) => Some((other_kind, &**name)),
            Some(TypeMistake::OtherName(suggestion)) => suggestion.map(|name| (kind, name)),
            None => {
                let reason = providers.why_schema_is_missing(kind, name);
                unchecked.extend(reason.map(|reason| (spell_key(kind, name), reason)));
                continue;
            }
        };

        let is_free = intended.is_some_and(|(kind, name)| !taken.contains(&(section, kind, name)));
        let suggestion = intended.map(|(kind, name)| spell_key(kind, name));
        let diagnostic = unknown_type(providers, kind, name, span).label("never applies");
        diagnostics.push(unknown_path::suggest(
            diagnostic,
            suggestion.as_deref(),
            is_free.then_some(span),
        ));
    }

    for (key, reason) in unchecked {
        omissions.add(OmissionKind::Rules, reason, [key]);
    }
    diagnostics
}

fn spell_key(kind: DefinitionKind, name: &str) -> String {
    let block = if kind == DefinitionKind::Data { "data" } else { "resource" };
    format!("{block}/{name}")
}

/// Returns what is wrong with a type that has no definition, unless it may exist all the same.
fn find_mistake<'p>(
    providers: &'p DialectProviders,
    kind: DefinitionKind,
    name: &str,
    budget: &mut SuggestionBudget,
) -> Option<TypeMistake<'p>> {
    if name.is_empty() || unknown_match_type::is_impossible(name) {
        return None;
    }
    if providers.with_schema.is_empty() || providers.may_lack_schema_for(name) {
        return None;
    }

    let is_outdated = providers.is_outdated(name);
    let is_certain = !is_outdated
        && (is_removed(providers, kind, name) || !providers.may_have_unlisted(kind, &[name]));

    let other_kind =
        if kind == DefinitionKind::Data { DefinitionKind::Resource } else { DefinitionKind::Data };
    if !providers.definitions(other_kind, name).is_empty() {
        // New versions often add a data source for a resource type, but rarely the reverse.
        let is_mistake = is_certain || (other_kind == DefinitionKind::Data && !is_outdated);
        return is_mistake.then_some(TypeMistake::OtherKind(other_kind));
    }

    let candidates = similar_types(providers, kind, name, budget);
    let is_mistake = is_certain || !candidates.is_empty();
    is_mistake.then(|| TypeMistake::OtherName(similar_name(name, &candidates)))
}

fn unknown_type(
    providers: &DialectProviders,
    kind: DefinitionKind,
    name: &str,
    span: Span,
) -> Diagnostic {
    unknown_match_type::unknown(span, kind.noun(), name, &schema_labels(providers))
        .with_note(providers.note_on_release(name))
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
    let mut names: Vec<_> = providers
        .with_schema
        .iter()
        .flat_map(|provider| provider.similar_names(kind, name))
        .collect();

    // `google` and `google-beta` share most types.
    names.sort_unstable();
    names.dedup();
    names
}
