//! Types at a position in a module, for editors. The queries also work in files with syntax errors.

use super::context::ValueContext;
use super::evaluator::BlockEvaluator;
use super::facts::ModuleFacts;
use super::validation::validate;
use super::walk::{ModuleWalk, WalkEvent};
use crate::db::Files;
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::model::{Declaration, Module, ModuleSources};
use crate::languages::terraform::providers::{ModuleProviders, SchemaBinder};
use crate::languages::terraform::typing::blocks::calls::{CalledModules, find_called_modules};
use crate::languages::terraform::typing::secrets::ModuleSecrets;
use crate::languages::terraform::typing::secrets::confidential_files::find_confidential_files;
use crate::providers::SchemaMember;
use crate::semantic::types::{Type, TypeTable, infer_tree};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};

/// A position in a module.
#[derive(Clone, Copy, Default)]
pub(crate) struct ModulePosition {
    pub(crate) file: FileId,
    pub(crate) offset: usize,
}

/// Returns the smallest expression at a position with its type: for the `b` in `var.a.b.c`, it is
/// `var.a.b`. On the name in a declaration, returns that name and the type of the symbol.
pub(crate) fn type_at_position(
    module: &Module,
    files: Files<'_>,
    position: ModulePosition,
) -> Option<(Span, Type)> {
    let mut walk = PositionWalk::new(position);
    let validated = with_facts(module, files, |facts| validate(facts, &mut walk));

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
pub(crate) fn type_of_source(
    module: &Module,
    files: Files<'_>,
    position: ModulePosition,
    source: &str,
) -> Option<Type> {
    let tree = ValueTree::of_text(source)?;

    with_facts(module, files, |facts| {
        let mut walk = PositionWalk::new(position);
        let validated = validate(facts, &mut walk);

        let (owner, context) = match walk.enclosing_attribute.take() {
            Some(EnclosingAttribute { owner, context, .. }) => (owner, context),
            None => (None, ValueContext::default()),
        };
        let owner = owner.map(|id| &module.declarations[id]);

        let (value, _problems) =
            BlockEvaluator::run(facts, &validated.values, &mut walk, owner, |evaluator| {
                evaluator.enter_file(position.file);
                evaluator.context = context;
                infer_tree(evaluator, &tree).value
            });
        Some(value)
    })
}

/// Collects the facts about a module, and lends them to `query`.
fn with_facts<T>(
    module: &Module,
    files: Files<'_>,
    query: impl FnOnce(&ModuleFacts<'_>) -> T,
) -> T {
    let sources = ModuleSources::new(module, files);
    let binder = SchemaBinder::new(&sources, ModuleProviders::new(module, files), files);
    let CalledModules { interfaces, .. } = find_called_modules(module, files);

    let confidential_files = find_confidential_files(module, files);
    let secrets = ModuleSecrets::find(binder.secrets, &interfaces, &sources);

    query(&ModuleFacts {
        module,
        sources: &sources,
        files,
        schemas: &binder.schema_bindings,
        called_interfaces: &interfaces,
        confidential_files: &confidential_files,
        secrets: &secrets.declarations,
    })
}

/// The walk that records the type of each expression, and finds the attribute at a position.
struct PositionWalk {
    position: ModulePosition,
    types: TypeTable,
    enclosing_attribute: Option<EnclosingAttribute>,
}

/// The last attribute that starts at or before a position.
struct EnclosingAttribute {
    /// The offset of the name of the attribute.
    start: usize,
    /// The declaration that contains the attribute. Blocks such as `import` are not declarations.
    owner: Option<DeclarationId>,
    context: ValueContext,
}

impl PositionWalk {
    fn new(position: ModulePosition) -> Self {
        Self { position, types: TypeTable::default(), enclosing_attribute: None }
    }
}

impl ModuleWalk for PositionWalk {
    fn observe(&mut self, file: FileId, span: Span, value: &Type) {
        self.types.record(file, span, value);
    }

    fn on_event(&mut self, event: WalkEvent<'_>) {
        let WalkEvent::Attribute { attribute, owner, context } = event else { return };

        let start = attribute.name_span().start as usize;
        if attribute.file != self.position.file || start > self.position.offset {
            return;
        }

        // Attributes are not evaluated in source order, so a closer attribute may be known already.
        if self.enclosing_attribute.as_ref().is_some_and(|closest| closest.start > start) {
            return;
        }

        self.enclosing_attribute = Some(EnclosingAttribute {
            start,
            owner: owner.map(|owner| owner.id),
            context: context.clone(),
        });
    }

    /// An editor also shows the types of literals.
    fn needs_value(&self, _: Node<'_>) -> bool {
        true
    }

    /// An editor needs types most while the text is incomplete, so syntax errors do not count.
    fn trusts_declaration(&self, declaration: &Declaration, module: &Module) -> bool {
        !module.lacks_base(declaration)
    }

    /// For an editor, the schema of a different provider version is better than no schema.
    fn guess_instance(&self, schema: &SchemaMember) -> Option<Type> {
        Some(schema.value())
    }
}
