//! Infers the [`Typing`] of a module: matches its blocks with schemas, validates it, and builds its interface.
//!
//! If `dev/` calls the module with `aws` 6 and `prod/` with `aws` 5, it is first inferred with a schema that accepts
//! what either version accepts. It is then inferred again for each *stricter version*, which accepts less.

use super::facts::ModuleFacts;
use super::recorder::validate_and_record;
use super::validation::ValidatedModule;
use crate::db::Files;
use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::omission::{OmissionKind, SchemaLimit, UncheckedValues};
use crate::languages::terraform::model::{Module, ModuleSources};
use crate::languages::terraform::providers::{
    ModuleProviders, RootRun, SchemaBinder, SingleVersion,
};
use crate::languages::terraform::typing::blocks::calls::{CalledModules, find_called_modules};
use crate::languages::terraform::typing::dependencies::cycles::DeclarationGraph;
use crate::languages::terraform::typing::inputs::check_own_files;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::languages::terraform::typing::secrets::ModuleSecrets;
use crate::languages::terraform::typing::secrets::confidential_files::find_confidential_files;
use crate::languages::terraform::typing::{ModuleInterface, PassedResource, Typing};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::span::{Areas, Span};
use foldhash::HashSet;
use std::mem;
use std::sync::{Arc, OnceLock};

/// Maximum number of times that a module is checked again, for single versions of its providers.
const MAX_VERSIONS: usize = 6;

/// Infers the types of a module. The result does not borrow the syntax.
pub(crate) fn infer_module(module: &Arc<Module>, files: Files<'_>) -> Typing {
    let InferenceResult { mut typing, stricter_versions } =
        infer_for_versions(VersionScope::All, module, files);

    // Several root modules can run this module, each with its own version of a provider. Code that one version
    // rejects breaks one root module, even if all other versions accept the code.
    for version in stricter_versions.iter().take(MAX_VERSIONS) {
        let result = infer_for_versions(VersionScope::Single(version), module, files);
        add_findings_for_version(&mut typing.findings, result.typing.findings, version);
    }

    if stricter_versions.len() > MAX_VERSIONS {
        let reason = SchemaLimit::TooManyVersions { limit: MAX_VERSIONS };
        typing.omissions.add(OmissionKind::Values, reason, None);
    }
    typing
}

/// Infers the types of code that only one `run` has.
pub(crate) fn infer_for_run(module: &Arc<Module>, run: &RootRun, files: Files<'_>) -> Typing {
    infer_for_versions(VersionScope::Run(run), module, files).typing
}

/// The provider versions that an inference is for.
#[derive(Clone, Copy)]
enum VersionScope<'a> {
    /// All versions that the module is run with.
    All,
    Single(&'a SingleVersion),
    /// The versions that one root module or unit selects.
    Run(&'a RootRun),
}

/// The result of [`infer_for_versions`].
struct InferenceResult {
    typing: Typing,
    /// The single provider versions that reject more code, and so need an inference of their own.
    stricter_versions: Vec<SingleVersion>,
}

/// Infers the types of a module once, with the schemas of some provider versions.
fn infer_for_versions(
    versions: VersionScope<'_>,
    module: &Arc<Module>,
    files: Files<'_>,
) -> InferenceResult {
    let providers = ModuleProviders::new(module, files);
    let providers = match versions {
        VersionScope::All => providers,
        VersionScope::Single(version) => providers.with_single_version(version),
        VersionScope::Run(run) => providers.with_only_run(run),
    };

    // Collect the facts that do not depend on any value.
    let sources = &ModuleSources::new(module, files);
    let mut binder = SchemaBinder::new(sources, providers, files);

    let CalledModules { interfaces, mut omissions } = find_called_modules(module, files);
    let confidential_files = find_confidential_files(module, files);
    let secrets = ModuleSecrets::find(mem::take(&mut binder.secrets), &interfaces, sources);

    let facts = ModuleFacts {
        module,
        sources,
        files,
        schemas: &binder.schema_bindings,
        called_interfaces: &interfaces,
        confidential_files: &confidential_files,
        secrets: &secrets.declarations,
    };
    let (validated, records) = validate_and_record(&facts);

    let ValidatedModule {
        values,
        problems,
        inputs,
        given: mut given_values,
        unmarked_sensitive_outputs,
    } = validated;
    let passed_resources = records
        .passed_resources
        .iter()
        .filter_map(|&id| PassedResource::new(&module.declarations[id], facts.schemas))
        .collect();
    let interface = ModuleInterface::new(
        Arc::clone(module),
        inputs,
        &values.by_declaration,
        unmarked_sensitive_outputs,
        passed_resources,
        DeclarationGraph::new(&records.edges, records.workspace_uses, interfaces.clone()),
        secrets.declarations.clone(),
    );

    // The remaining checks need the interface or the types.
    let own_files = check_own_files(&facts, &interface, &values.budget);
    given_values.files = own_files.values_by_file;
    binder.review_suggestions(sources, &records.types);

    let mut findings = problems.findings;
    findings.extend(own_files.findings);
    findings.extend(schema_findings(binder.diagnostics, records.guarded_contents));
    findings.extend(interface.graph.find_cycle_mistakes(module));

    omissions.extend(&problems.omissions);
    if values.budget.is_exhausted() {
        omissions.add(OmissionKind::Values, UncheckedValues::TooManySteps, None);
    }
    omissions.extend(&binder.omissions);

    let typing = Typing {
        interface: Arc::new(interface),
        types: records.types,
        secrets: secrets.spans,
        secret_attributes: secrets.attributes,
        read_files: records.read_files,
        omissions,
        findings,
        optional_values: records.optional_values.into_iter().map(Areas::of).collect(),
        declaration_values: values.by_declaration,
        given_values,
        known_instance_blocks: records.known_instance_blocks,
        known_elements: records.known_elements,
        overlay_readers: records.overlay_readers,
        input_readers: OnceLock::new(),
        schemas: binder.schema_bindings,
        confidential_files,
        steps_left: values.budget.remaining_steps(),
    };
    InferenceResult { typing, stricter_versions: binder.providers.stricter_single_versions }
}

/// Returns the findings for blocks that do not fit their schemas.
///
/// `guarded_contents` has, for each file, the contents of the `dynamic` blocks that may never produce a block.
/// A diagnostic in such a content is only a warning.
fn schema_findings(
    diagnostics: Vec<UnitDiagnostic>,
    guarded_contents: Vec<Vec<Span>>,
) -> impl Iterator<Item = ValueFinding> {
    let guarded_areas: Vec<Areas> = guarded_contents.into_iter().map(Areas::of).collect();

    diagnostics.into_iter().map(move |UnitDiagnostic { file, diagnostic }| {
        let is_guarded = guarded_areas[file].around(diagnostic.span).is_some();
        ValueFinding::new(file, diagnostic.likely_mistake_if(is_guarded))
    })
}

/// Adds the findings for one version of a provider in the places that have no finding yet.
fn add_findings_for_version(
    findings: &mut Vec<ValueFinding>,
    candidates: Vec<ValueFinding>,
    version: &SingleVersion,
) {
    // A deprecation does not count, since another version may have removed the deprecated argument.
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

/// Turns a finding for one version into a warning without a fix, since the other versions need the code as it is.
fn into_version_warning(mut finding: ValueFinding, version: &SingleVersion) -> ValueFinding {
    finding.diagnostic.remove_block_part();

    let diagnostic = &mut finding.diagnostic;
    diagnostic.doubt();
    diagnostic.label = format!("the module is also run with version `{}`", version.constraint);
    finding
}
