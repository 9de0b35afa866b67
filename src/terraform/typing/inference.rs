//! Infers the [`Typing`] of a module: matches its blocks with schemas, validates it, and builds its interface.

use super::calls::called_modules;
use super::cycles::DeclarationGraph;
use super::facts::ModuleFacts;
use super::inputs::check_own_files;
use super::recorder::validate_and_record;
use super::secrets::{ModuleSecrets, confidential_files};
use super::validation::ValidatedModule;
use super::{ModuleInterface, Typing};
use crate::db::Files;
use crate::diagnostic::Severity;
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::omission::{OmissionKind, SchemaLimit, UncheckedValues};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::span::{Areas, Span};
use crate::terraform::model::{Module, ModuleSources};
use crate::terraform::providers::{ModuleProviders, SchemaBinder, SingleVersion};
use crate::terraform::reporter::ValueFinding;
use foldhash::HashSet;
use std::mem;
use std::sync::Arc;

/// Maximum number of times that a module is checked again, for single versions of its providers.
const MAX_VERSIONS: usize = 6;

/// Infers the types of a module. The result does not borrow the syntax.
pub(super) fn infer_module(module: &Arc<Module>, files: Files<'_>) -> Typing {
    let (mut typing, stricter_versions) = infer_for(None, module, files);

    // A mistake for the provider version of one root module breaks that root, even if all other roots accept the code.
    for version in stricter_versions.iter().take(MAX_VERSIONS) {
        let (for_version, _) = infer_for(Some(version), module, files);
        add_mistakes_for_version(&mut typing.findings, for_version.findings, version);
    }

    if stricter_versions.len() > MAX_VERSIONS {
        let reason = SchemaLimit::TooManyVersions { limit: MAX_VERSIONS };
        typing.omissions.add(OmissionKind::Values, reason, None);
    }
    typing
}

/// Infers the types for one version of a provider, or for all versions at once. Also returns the single versions
/// that reject more code.
fn infer_for(
    version: Option<&SingleVersion>,
    module: &Arc<Module>,
    files: Files<'_>,
) -> (Typing, Vec<SingleVersion>) {
    let sources = &ModuleSources::new(module, files);
    let providers = ModuleProviders::new(module, files).with_only(version);
    let mut bindings = SchemaBinder::new(sources, providers, files);
    let (called, mut omissions) = called_modules(module, files);
    let is_confidential = confidential_files(module, files);
    let secrets = ModuleSecrets::find(mem::take(&mut bindings.secrets), &called, sources);
    let facts = ModuleFacts {
        module,
        sources,
        files,
        matches: &bindings.matches,
        called: &called,
        is_confidential: &is_confidential,
        secrets: &secrets.declarations,
    };

    let (validated, records) = validate_and_record(&facts);
    let ValidatedModule { values, problems, inputs, mut given, unmarked_sensitive_outputs } =
        validated;
    let interface = ModuleInterface::new(
        Arc::clone(module),
        inputs,
        &values.by_declaration,
        unmarked_sensitive_outputs,
        DeclarationGraph::new(&records.edges, records.workspace_uses, called.clone()),
        secrets.declarations.clone(),
    );

    let mut findings = problems.findings;
    given.files = check_own_files(&facts, &interface, &values.budget, &mut findings);
    bindings.review_suggestions(sources, &records.types);
    add_schema_errors(&mut findings, bindings.diagnostics, records.guarded);
    findings.extend(interface.graph.cycle_findings(module));

    omissions.extend(&problems.omissions);
    if values.budget.is_exhausted() {
        omissions.add(OmissionKind::Values, UncheckedValues::InferenceBudget, None);
    }
    omissions.extend(&bindings.omissions);

    let typing = Typing {
        interface: Arc::new(interface),
        types: records.types,
        secrets: secrets.spans,
        secret_attributes: secrets.attributes,
        read_files: records.read_files,
        omissions,
        findings,
        optional: records.optional.into_iter().map(Areas::of).collect(),
        declaration_values: values.by_declaration,
        given,
        with_known_instances: records.with_known_instances,
        known_elements: records.known_elements,
        matches: bindings.matches,
        is_confidential,
        steps_left: values.budget.remaining_steps(),
    };
    (typing, bindings.providers.stricter)
}

/// Adds the diagnostics for blocks that do not fit their schemas. They are only warnings in the `guarded` spans of
/// each file, which are the contents of `dynamic` blocks that may never produce a block.
fn add_schema_errors(
    findings: &mut Vec<ValueFinding>,
    errors: Vec<UnitDiagnostic>,
    guarded: Vec<Vec<Span>>,
) {
    let guarded: Vec<Areas> = guarded.into_iter().map(Areas::of).collect();

    for UnitDiagnostic { file, diagnostic } in errors {
        let is_guarded = guarded[file].around(diagnostic.span).is_some();
        findings
            .push(ValueFinding::new(file, diagnostic.at_most(Severity::warning_if(is_guarded))));
    }
}

/// Adds the mistakes that one version of a provider finds in places that have no mistake yet.
fn add_mistakes_for_version(
    findings: &mut Vec<ValueFinding>,
    candidates: Vec<ValueFinding>,
    version: &SingleVersion,
) {
    // Deprecations are left out on both sides: what one version has deprecated, another may have removed.
    let reported_places: HashSet<_> = findings
        .iter()
        .filter(|finding| !is_deprecation(finding))
        .map(|finding| (finding.file, finding.diagnostic.span))
        .collect();

    for candidate in candidates {
        let place = (candidate.file, candidate.diagnostic.span);
        if !is_deprecation(&candidate) && !reported_places.contains(&place) {
            findings.push(into_version_warning(candidate, version));
        }
    }
}

fn is_deprecation(finding: &ValueFinding) -> bool {
    [deprecated_attribute::NAME, deprecated_block::NAME].contains(&finding.diagnostic.lint)
}

/// Turns a mistake for one version into a warning without a fix, since the other versions need the code as it is.
fn into_version_warning(mut finding: ValueFinding, version: &SingleVersion) -> ValueFinding {
    finding.diagnostic.remove_subject();

    let diagnostic = finding.diagnostic.text_mut();
    diagnostic.fix_in_words();
    diagnostic.mild = true;
    diagnostic.label = format!("the module is also run with version `{}`", version.constraint);
    finding
}
