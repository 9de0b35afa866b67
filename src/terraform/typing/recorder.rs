//! The walk that validates a module, and records its [`Typing`].

use super::calls::called_modules;
use super::cycles::{Edge, Graph, WorkspaceUses};
use super::facts::Facts;
use super::input::Forward;
use super::inputs::check_own_files;
use super::secrets::{Secrets, confidential_files};
use super::validation::{Validated, validate};
use super::walk::{Note, Walk};
use super::{Interface, Typing};
use crate::db::Files;
use crate::diagnostic::Severity;
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::omission::{OmissionKind, SchemaLimit, UncheckedValues};
use crate::id::{DeclarationId, FileId};
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::span::{Areas, Span};
use crate::syntax::document::Node;
use crate::terraform::identifiers::plain_reference;
use crate::terraform::model::{Module, Sources, SymbolKind};
use crate::terraform::providers::{Bindings, Providers, SingleVersion};
use crate::terraform::reporter::Finding;
use crate::types::{Type, TypeTable};
use foldhash::{HashMap, HashSet};
use std::mem;
use std::path::PathBuf;
use std::sync::Arc;

/// Maximum number of times that a module is checked again, for single versions of its providers.
const MAX_VERSIONS: usize = 6;

/// What the validation has come across so far. See [`Note`].
struct Recorder<'m> {
    facts: &'m Facts<'m>,
    records: Records,
}

#[derive(Default)]
struct Records {
    types: TypeTable,
    /// For each declaration, the references in it.
    edges: Vec<Vec<Edge>>,
    workspace_uses: WorkspaceUses,
    read_files: Vec<(DeclarationId, PathBuf)>,
    /// For each file, the values that Terraform may never look at.
    optional: Vec<Vec<Span>>,
    /// For each file, the contents of the `dynamic` blocks that may never produce a block.
    guarded: Vec<Vec<Span>>,
    with_known_instances: HashSet<DeclarationId>,
    known_elements: HashMap<DeclarationId, Vec<(FileId, Span)>>,
    /// The variables that are passed on unchanged, each with the variable that receives it.
    forwards: Vec<(DeclarationId, Forward)>,
}

impl Walk for Recorder<'_> {
    fn observe(&mut self, file: FileId, span: Span, value: &Type) {
        self.records.types.record(file, span, value);
    }

    fn note(&mut self, note: Note<'_>) {
        let Self { facts, records } = self;
        match note {
            Note::Attribute { .. } | Note::Secret => {}
            Note::Dependency(found) => records.edges[found.owner].push(Edge::new(found, facts)),
            Note::Workspace { owner, file, span } => {
                records.workspace_uses.entry(owner).or_default().push((file, span));
            }
            Note::ReadFile(reader, path) => records.read_files.push((reader, path.to_owned())),
            Note::Optional(item) => records.optional[item.file].push(item.value_span()),
            Note::Guarded(content) => records.guarded[content.file].push(content.extent()),
            Note::KnownInstances(block) => records.with_known_instances.extend([block]),
            Note::KnownElements(block, for_each) => {
                let place = (for_each.file, for_each.value_span());
                records.known_elements.entry(block).or_default().push(place);
            }
            Note::Passed(argument, forward) => {
                records.forwards.extend(passed_variable(argument, facts).zip(Some(forward)));
            }
        }
    }
}

/// Returns the variable that an argument passes on unchanged, as in `name = var.name`.
fn passed_variable(argument: Node<'_>, facts: &Facts<'_>) -> Option<DeclarationId> {
    // Avoid parsing the many arguments that do not refer to a variable.
    if !argument.has_name_in_code("var") {
        return None;
    }

    let tree = argument.document().template_tree(argument.value()?)?;
    let ["var", name] = plain_reference(tree.expression())?[..] else { return None };
    Some(facts.resolve(argument.file, SymbolKind::Variable, &[name])?.id)
}

/// Validates a module, and completes its variables with what that has shown.
fn record(facts: &Facts<'_>) -> (Validated, Records) {
    let module = facts.module;
    let records = Records {
        edges: vec![Vec::new(); module.declarations.len()],
        optional: vec![Vec::new(); module.files.len()],
        guarded: vec![Vec::new(); module.files.len()],
        ..Records::default()
    };
    let mut recorder = Recorder { facts, records };
    let mut validated = validate(facts, &mut recorder);

    let mut records = recorder.records;
    for (variable, forward) in records.forwards.drain(..) {
        if let Some(input) = &mut validated.inputs[variable] {
            input.is_secret |= forward.input().is_some_and(|receiver| receiver.is_secret);
            input.forwards.push(forward);
        }
    }
    (validated, records)
}

/// Infers the types of a module. The result does not borrow the syntax.
pub(super) fn infer_module(module: &Arc<Module>, files: Files<'_>) -> Typing {
    let (mut typing, stricter) = infer_for(None, module, files);

    // A mistake for the version of one root module breaks that one, even if the others accept it.
    for version in stricter.iter().take(MAX_VERSIONS) {
        // Deprecations are left out on both sides: what one version has deprecated, another may have removed.
        let is_mistake = |known: &&Finding| {
            ![deprecated_attribute::NAME, deprecated_block::NAME].contains(&known.diagnostic.lint)
        };
        let known: HashSet<_> = typing
            .findings
            .iter()
            .filter(is_mistake)
            .map(|known| (known.file, known.diagnostic.span))
            .collect();
        let (single, _) = infer_for(Some(version), module, files);
        let new = single.findings.into_iter().filter(|found| {
            is_mistake(&found) && !known.contains(&(found.file, found.diagnostic.span))
        });
        typing.findings.extend(new.map(|found| only_for(version, found)));
    }
    if stricter.len() > MAX_VERSIONS {
        let reason = SchemaLimit::TooManyVersions { limit: MAX_VERSIONS };
        typing.omissions.add(OmissionKind::Values, reason, None);
    }
    typing
}

/// Turns a mistake for one version into a warning without a fix, since the other versions need the code as it is.
fn only_for(version: &SingleVersion, mut finding: Finding) -> Finding {
    finding.diagnostic.remove_subject();
    let diagnostic = finding.diagnostic.text_mut();
    diagnostic.fix_in_words();
    diagnostic.mild = true;
    diagnostic.label = format!("the module is also run with version `{}`", version.constraint);
    finding
}

/// Infers the types for one version of a provider, or else for all at once. Also returns the versions that reject
/// more than that.
fn infer_for(
    version: Option<&SingleVersion>,
    module: &Arc<Module>,
    files: Files<'_>,
) -> (Typing, Vec<SingleVersion>) {
    let sources = &Sources::new(module, files);
    let providers = Providers::new(module, files).with_only(version);
    let mut bindings = Bindings::new(sources, providers, files);
    let (called, mut omissions) = called_modules(module, files);
    let is_confidential = confidential_files(module, files);
    let secrets = Secrets::of(mem::take(&mut bindings.secrets), &called, sources);
    let matches = &bindings.matches;
    let facts = Facts {
        module,
        sources,
        files,
        matches,
        called: &called,
        is_confidential: &is_confidential,
        secrets: &secrets.declarations,
    };

    let (validated, records) = record(&facts);
    let Validated { values, problems, inputs, mut given, unmarked_sensitive_outputs } = validated;
    let mut findings = problems.findings;
    let interface = Interface::new(
        Arc::clone(module),
        inputs,
        &values.of,
        unmarked_sensitive_outputs,
        Graph::new(&records.edges, records.workspace_uses, called.clone()),
        secrets.declarations.clone(),
    );
    given.files = check_own_files(&facts, &interface, &values.budget, &mut findings);
    bindings.review_suggestions(sources, &records.types);

    // Schema errors are only warnings in a `dynamic` block that may never produce a block.
    let guarded: Vec<Areas> = records.guarded.into_iter().map(Areas::of).collect();
    for UnitDiagnostic { file, diagnostic } in bindings.found {
        let is_guarded = guarded[file].around(diagnostic.span).is_some();
        findings.push(Finding::new(file, diagnostic.at_most(Severity::warning_if(is_guarded))));
    }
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
        declaration_values: values.of,
        given,
        with_known_instances: records.with_known_instances,
        known_elements: records.known_elements,
        matches: bindings.matches,
        is_confidential,
        steps_left: values.budget.left(),
    };
    (typing, bindings.providers.stricter)
}
