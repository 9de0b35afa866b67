//! Types at a position in a module, for editors. They also work in files with syntax errors.

use super::calls::called_modules;
use super::context::ValueContext;
use super::evaluator::BlockEvaluator;
use super::facts::ModuleFacts;
use super::secrets::{ModuleSecrets, confidential_files};
use super::validation::{ValidatedModule, validate};
use super::walk::{ModuleWalk, WalkEvent};
use crate::db::Files;
use crate::id::{DeclarationId, FileId};
use crate::providers::SchemaMember;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::terraform::model::{Declaration, Module, ModuleSources};
use crate::terraform::providers::{ModuleProviders, SchemaBinder};
use crate::types::{Type, TypeTable, infer_tree};

/// A position in a module.
#[derive(Clone, Copy, Default)]
pub(crate) struct ModulePosition {
    pub(crate) file: FileId,
    pub(crate) offset: usize,
}

/// Returns the smallest expression at a position with its type: for the `b` in `var.a.b.c`, it is
/// `var.a.b`. On the name in a declaration, returns that name and the type of the symbol.
pub(crate) fn type_at(
    module: &Module,
    files: Files<'_>,
    position: ModulePosition,
) -> Option<(Span, Type)> {
    let (validated, walk) =
        validate_for_editor(module, files, position, |_, validated, walk| (validated, walk));

    let declaration_at_position = module.declarations.iter().find(|declaration| {
        declaration.file == position.file && declaration.name.contains(position.offset)
    });
    if let Some(declaration) = declaration_at_position {
        let symbol_type = match &validated.inputs[declaration.id] {
            Some(variable) => &variable.constraint,
            None => validated.values.by_declaration[declaration.id].as_ref()?,
        };
        return Some((declaration.name, symbol_type.clone()));
    }

    let (span, value) = walk.types.innermost(position.file, position.offset)?;
    Some((span, value.clone()))
}

/// Returns the type that the expression `source` would have in the attribute at a position.
pub(crate) fn type_of(
    module: &Module,
    files: Files<'_>,
    position: ModulePosition,
    source: &str,
) -> Option<Type> {
    let tree = ValueTree::of_text(source)?;
    validate_for_editor(module, files, position, |facts, validated, mut walk| {
        let owner = walk.owner.map(|id| &module.declarations[id]);
        let context = walk.context.clone();
        let (value, _) =
            BlockEvaluator::run(facts, &validated.values, &mut walk, owner, |evaluator| {
                evaluator.file = position.file;
                evaluator.context = context;
                infer_tree(evaluator, &tree).value
            });
        Some(value)
    })
}

/// Validates a module with a [`PositionWalk`], and passes the results to `answer`.
fn validate_for_editor<T>(
    module: &Module,
    files: Files<'_>,
    position: ModulePosition,
    answer: impl FnOnce(&ModuleFacts<'_>, ValidatedModule, PositionWalk) -> T,
) -> T {
    let sources = &ModuleSources::new(module, files);
    let bindings = SchemaBinder::new(sources, ModuleProviders::new(module, files), files);
    let matches = &bindings.matches;
    let (called, _) = &called_modules(module, files);
    let is_confidential = &confidential_files(module, files);
    let secrets = &ModuleSecrets::find(bindings.secrets, called, sources).declarations;
    let facts = ModuleFacts { module, sources, files, matches, called, is_confidential, secrets };

    let mut walk = PositionWalk { position, ..PositionWalk::default() };
    let validated = validate(&facts, &mut walk);
    answer(&facts, validated, walk)
}

/// The walk that finds the types and the [`ValueContext`] at a position.
#[derive(Default)]
struct PositionWalk {
    position: ModulePosition,
    types: TypeTable,
    /// The start of the last attribute that starts before the position, with its owner and its context.
    start: usize,
    owner: Option<DeclarationId>,
    context: ValueContext,
}

impl ModuleWalk for PositionWalk {
    fn observe(&mut self, file: FileId, span: Span, value: &Type) {
        self.types.record(file, span, value);
    }

    fn note(&mut self, note: WalkEvent<'_>) {
        let WalkEvent::Attribute { attribute, owner, context } = note else { return };
        let ModulePosition { file, offset } = self.position;
        let start = attribute.name_span().start as usize;
        if attribute.file == file && (self.start..=offset).contains(&start) {
            self.start = start;
            self.owner = owner.map(|owner| owner.id);
            self.context = context.clone();
        }
    }

    fn needs_value(&self, _: Node<'_>) -> bool {
        true
    }

    /// An editor needs types most while the text is incomplete, so syntax errors do not count.
    fn trusts(&self, declaration: &Declaration, module: &Module) -> bool {
        !module.lacks_base(declaration)
    }

    fn guess_instance(&self, schema: &SchemaMember) -> Option<Type> {
        Some(schema.value())
    }
}
