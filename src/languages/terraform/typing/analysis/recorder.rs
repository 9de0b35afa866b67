//! The walk that validates a module, and records what its [`Typing`](crate::languages::terraform::typing::Typing) needs.

use super::facts::ModuleFacts;
use super::validation::{ValidatedModule, validate};
use super::walk::{ModuleWalk, WalkEvent};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::dependencies::cycles::{DependencyEdge, WorkspaceUses};
use crate::languages::terraform::typing::inputs::requirements::ForwardTarget;
use crate::semantic::types::{Type, TypeTable};
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::PathBuf;

/// Validates a module, and records the types and the events.
///
/// Also links each variable to the variables of called modules that receive it unchanged, as with
/// `name = var.name`.
pub(super) fn validate_and_record(facts: &ModuleFacts<'_>) -> (ValidatedModule, ValidationRecords) {
    let module = facts.module;
    let records = ValidationRecords {
        edges: vec![Vec::new(); module.declarations.len()],
        optional_values: vec![Vec::new(); module.files.len()],
        guarded_contents: vec![Vec::new(); module.files.len()],
        ..ValidationRecords::default()
    };
    let mut walk = RecordingWalk { facts, records, forwards: Vec::new() };
    let mut validated = validate(facts, &mut walk);

    for ForwardedVariable { variable, target } in walk.forwards {
        if let Some(input) = &mut validated.inputs[variable] {
            input.is_secret |= target.input().is_some_and(|receiver| receiver.is_secret);
            input.forwards.push(target);
        }
    }
    (validated, walk.records)
}

/// The types and the [events](WalkEvent) that a validation has produced.
#[derive(Default)]
pub(super) struct ValidationRecords {
    pub(crate) types: TypeTable,
    /// For each declaration, the references in it.
    pub(crate) edges: Vec<Vec<DependencyEdge>>,
    pub(crate) workspace_uses: WorkspaceUses,
    /// The resources whose deprecated attributes a reference passes on.
    pub(super) passed_resources: BTreeSet<DeclarationId>,
    /// The data files and templates, each with the declaration that reads it.
    pub(crate) read_files: Vec<(DeclarationId, PathBuf)>,
    /// For each file, the values that Terraform may never look at.
    pub(crate) optional_values: Vec<Vec<Span>>,
    /// For each file, the contents of the `dynamic` blocks that may never produce a block.
    pub(super) guarded_contents: Vec<Vec<Span>>,
    /// The declarations whose `count` or `for_each` is known.
    pub(crate) known_instance_blocks: HashSet<DeclarationId>,
    /// For each declaration, the known `for_each` values of its `dynamic` blocks.
    pub(crate) known_elements: HashMap<DeclarationId, Vec<(FileId, Span)>>,
    /// The declarations that read a file which some Terragrunt units replace.
    pub(crate) overlay_readers: HashSet<DeclarationId>,
}

/// The walk that fills the [`ValidationRecords`].
struct RecordingWalk<'m> {
    facts: &'m ModuleFacts<'m>,
    records: ValidationRecords,
    forwards: Vec<ForwardedVariable>,
}

/// A variable that a call passes on unchanged.
struct ForwardedVariable {
    variable: DeclarationId,
    /// The variable of the called module that receives the value.
    target: ForwardTarget,
}

impl ModuleWalk for RecordingWalk<'_> {
    fn observe(&mut self, file: FileId, span: Span, value: &Type) {
        self.records.types.record(file, span, value);
    }

    fn read_files(&self) -> Vec<PathBuf> {
        self.records.read_files.iter().map(|(_, path)| path.clone()).collect()
    }

    fn on_event(&mut self, event: WalkEvent<'_>) {
        let Self { facts, records, forwards } = self;
        match event {
            WalkEvent::Attribute { .. } | WalkEvent::Secret => {}
            WalkEvent::Dependency(dependency) => {
                records.edges[dependency.owner].push(DependencyEdge::new(dependency, facts));
            }
            WalkEvent::Workspace { owner, file, span } => {
                records.workspace_uses.entry(owner).or_default().push((file, span));
            }
            WalkEvent::PassedResource(resource) => {
                records.passed_resources.insert(resource);
            }
            WalkEvent::ReadFile(reader, path) => records.read_files.push((reader, path.to_owned())),
            WalkEvent::OptionalValue(item) => {
                records.optional_values[item.file].push(item.value_span());
            }
            WalkEvent::GuardedContent(content) => {
                records.guarded_contents[content.file].push(content.extent());
            }
            WalkEvent::KnownInstances(block) => {
                records.known_instance_blocks.insert(block);
            }
            WalkEvent::KnownElements(block, for_each) => {
                let place = (for_each.file, for_each.value_span());
                records.known_elements.entry(block).or_default().push(place);
            }
            WalkEvent::ReplacedFile(reader) => {
                records.overlay_readers.insert(reader);
            }
            WalkEvent::ForwardedArgument(argument, target) => {
                if let Some(variable) = forwarded_variable(argument, facts) {
                    forwards.push(ForwardedVariable { variable, target });
                }
            }
        }
    }
}

/// Returns the variable that an argument passes on unchanged, as in `name = var.name`.
fn forwarded_variable(argument: Node<'_>, facts: &ModuleFacts<'_>) -> Option<DeclarationId> {
    // Avoid parsing the many arguments that do not refer to a variable.
    if !argument.has_name_in_code("var") {
        return None;
    }

    let tree = argument.document().template_tree(argument.value()?)?;
    let ["var", name] = plain_reference(tree.expression())?[..] else { return None };
    Some(facts.resolve(argument.file, SymbolKind::Variable, &[name])?.id)
}
