//! Follows a value back to the places at which it is written: through local values, loops, and the inputs and outputs
//! of modules.
//!
//! The evaluator says what a value is, and an ID is only known after an apply. This says which code it comes from, so
//! that a migration can change that code.

use super::model::{Declaration, Module, Sources, SymbolKind, callers};
use crate::db::Files;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{keys, unwrapped};
use crate::terraform::typing::Interface;
use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, ForExpr, FuncCall, TraversalOperator};
use hcl_edit::visit::{Visit, visit_for_expr};
use std::path::PathBuf;

/// The functions whose results only consist of their arguments, or of the elements of these.
const PASSING_FUNCTIONS: [&str; 15] = [
    "coalesce",
    "coalescelist",
    "compact",
    "concat",
    "distinct",
    "element",
    "flatten",
    "merge",
    "one",
    "setunion",
    "sort",
    "tolist",
    "tomap",
    "toset",
    "values",
];

/// Maximum number of definitions that are entered for one value, and of those that are entered at a time.
const MAX_DEFINITIONS: usize = 2000;
const MAX_DEPTH: usize = 24;

/// A source of a value, or of one of its elements.
pub(crate) enum Origin {
    /// A written `null` that becomes the whole value.
    Null,
    Attribute(ResourceAttribute),
    Other,
}

/// An attribute of a resource or a data source, such as `data.azuread_group.admins.id`.
pub(crate) struct ResourceAttribute {
    /// The directory of the module with the resource.
    pub(crate) directory: PathBuf,
    pub(crate) address: String,
    /// The names after the address. Indexes are left out.
    pub(crate) path: Vec<Selected>,
}

/// A name that is selected from a value, and the place at which that is written.
#[derive(Clone)]
pub(crate) struct Selected {
    pub(crate) name: String,
    pub(crate) file: PathBuf,
    pub(crate) span: Span,
    /// Whether the value comes from another module. It may then lack other attributes of its resource.
    pub(crate) is_across_modules: bool,
}

impl ResourceAttribute {
    /// Checks whether its resource has one of these types, such as `data.azuread_group`.
    pub(crate) fn is_of(&self, types: &[String]) -> bool {
        let (own, _) = self.address.rsplit_once('.').unwrap_or_default();
        types.iter().any(|name| name == own)
    }

    /// Returns the place that selects it, if it is the attribute `name` itself, and not a part of one.
    pub(crate) fn selected_as(&self, name: &str) -> Option<&Selected> {
        let [selected] = &self.path[..] else { return None };
        (selected.name == name).then_some(selected)
    }
}

/// Returns the origins of the value of an attribute.
pub(crate) fn origins(attribute: Node<'_>, sources: &Sources<'_>, files: Files<'_>) -> Vec<Origin> {
    let mut search = Search::new(files);
    search.enter(Instance { sources, call: None }, attribute, &Wanted::WHOLE);
    search.found
}

/// Like [`origins`], for an expression in the `tree` of the attribute, followed by some `steps`.
pub(crate) fn origins_of_part(
    (attribute, tree): (Node<'_>, &ValueTree<'_>),
    (start, steps): (&Expression, &[Decorated<TraversalOperator>]),
    sources: &Sources<'_>,
    files: Files<'_>,
) -> Vec<Origin> {
    let value = Value { module: Instance { sources, call: None }, attribute, tree };
    let mut search = Search::new(files);
    search.follow(value, start, &Wanted::WHOLE.after(value, steps));
    search.found
}

/// A module, with the call through which the search has entered it.
#[derive(Clone, Copy)]
struct Instance<'a> {
    sources: &'a Sources<'a>,
    call: Option<(&'a Instance<'a>, &'a Declaration)>,
}

/// The attribute in which the search is.
#[derive(Clone, Copy)]
struct Value<'a> {
    module: Instance<'a>,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
}

/// The part of an expression that is searched for.
#[derive(Clone)]
struct Wanted {
    /// The names that are still to be selected.
    path: Vec<Selected>,
    /// Whether a `null` there becomes the whole result.
    keeps_null: bool,
}

impl Wanted {
    const WHOLE: Self = Self { path: Vec::new(), keeps_null: true };

    /// Returns what is wanted of the value from which `steps` select.
    fn after(&self, value: Value<'_>, steps: &[Decorated<TraversalOperator>]) -> Self {
        let file = &value.module.sources.module.files[value.attribute.file].path;
        let selected = steps.iter().filter_map(|step| {
            let TraversalOperator::GetAttr(name) = step.value() else { return None };
            let span = value.tree.span_of(name);
            Some(Selected {
                name: name.as_str().to_owned(),
                file: file.clone(),
                span,
                is_across_modules: false,
            })
        });
        Self { path: selected.chain(self.path.iter().cloned()).collect(), ..*self }
    }

    fn name(&self, index: usize) -> &str {
        self.path.get(index).map_or("", |selected| &selected.name)
    }

    fn skipping(&self, count: usize) -> Self {
        Self { path: self.path.iter().skip(count).cloned().collect(), ..*self }
    }

    fn without_null(&self) -> Self {
        Self { keeps_null: false, ..self.clone() }
    }

    /// Returns what is wanted of each element of a collection.
    fn in_element(&self) -> Self {
        if self.path.is_empty() { self.without_null() } else { self.clone() }
    }

    fn in_other_module(mut self) -> Self {
        self.path.iter_mut().for_each(|selected| selected.is_across_modules = true);
        self
    }
}

struct Search<'f> {
    files: Files<'f>,
    found: Vec<Origin>,
    entered: usize,
    depth: usize,
}

impl<'f> Search<'f> {
    const fn new(files: Files<'f>) -> Self {
        Self { files, found: Vec::new(), entered: 0, depth: 0 }
    }

    fn enter(&mut self, module: Instance<'_>, attribute: Node<'_>, wanted: &Wanted) {
        self.entered += 1;
        let is_in_reach =
            self.entered <= MAX_DEFINITIONS && self.depth < MAX_DEPTH && !attribute.is_json();
        let Some(tree) = attribute.tree().filter(|_| is_in_reach) else {
            return self.found.push(Origin::Other);
        };

        self.depth += 1;
        self.follow(Value { module, attribute, tree: &tree }, tree.expression(), wanted);
        self.depth -= 1;
    }

    /// Enters the argument `name` of a block.
    fn enter_argument(
        &mut self,
        module: Instance<'_>,
        block: &Declaration,
        name: &str,
        wanted: &Wanted,
    ) {
        match module.sources.argument(block, name) {
            Some(argument) => self.enter(module, argument, wanted),
            None => self.found.push(Origin::Other),
        }
    }

    fn follow(&mut self, value: Value<'_>, expression: &Expression, wanted: &Wanted) {
        match unwrapped(expression) {
            Expression::Null(_) if wanted.keeps_null && wanted.path.is_empty() => {
                self.found.push(Origin::Null);
            }
            Expression::Null(_) => {}
            Expression::Array(elements) => {
                elements
                    .iter()
                    .for_each(|element| self.follow(value, element, &wanted.in_element()));
            }
            object @ Expression::Object(entries) => {
                match keys(object).find(|key| key.name == wanted.name(0)) {
                    Some(key) => self.follow(value, key.value, &wanted.skipping(1)),
                    // It is a map, of which an index selects one element.
                    None => entries.iter().for_each(|(_, entry)| {
                        self.follow(value, entry.expr(), &wanted.in_element());
                    }),
                }
            }
            Expression::Conditional(choice) => {
                // In `a != null ? a : b`, the `null` of `a` does not get through.
                let is_guard =
                    value.attribute.text(value.tree.span_of(&choice.cond_expr)).contains("null");
                for branch in [&choice.true_expr, &choice.false_expr] {
                    let is_guarded = is_guard && !unwrapped(branch).is_null();
                    self.follow(
                        value,
                        branch,
                        &if is_guarded { wanted.without_null() } else { wanted.clone() },
                    );
                }
            }
            Expression::ForExpr(each) => self.follow(value, &each.value_expr, &wanted.in_element()),
            Expression::FuncCall(call) if !call.name.is_namespaced() => {
                self.follow_call(value, call, wanted);
            }
            Expression::Traversal(traversal) => {
                self.follow(value, &traversal.expr, &wanted.after(value, &traversal.operators));
            }
            Expression::Variable(root) => {
                self.follow_reference(value, root, value.tree.span_of(root), wanted);
            }
            _ => self.found.push(Origin::Other),
        }
    }

    fn follow_all(&mut self, value: Value<'_>, expressions: &[&Expression], wanted: &Wanted) {
        for expression in expressions {
            self.follow(value, expression, wanted);
        }
    }

    fn follow_call(&mut self, value: Value<'_>, call: &FuncCall, wanted: &Wanted) {
        let arguments: Vec<&Expression> = call.args.iter().collect();
        match (call.name.name.as_str(), &arguments[..]) {
            ("try", _) => {
                self.follow_all(value, &arguments, wanted);
            }
            ("lookup", [map, key, defaults @ ..]) => {
                let mut in_map = wanted.clone();
                if let Some(name) = key.as_str() {
                    let (name, span) = (name.to_owned(), value.tree.span_of(*key));
                    // The span has quotes, so the name counts as one that cannot be changed.
                    in_map.path.insert(
                        0,
                        Selected { name, file: PathBuf::new(), span, is_across_modules: true },
                    );
                }
                self.follow(value, map, &in_map);
                self.follow_all(value, defaults, wanted);
            }
            (name, _) if PASSING_FUNCTIONS.contains(&name) => {
                self.follow_all(value, &arguments, &wanted.in_element());
            }
            _ => self.found.push(Origin::Other),
        }
    }

    /// Follows the reference that starts with the name `root` at a `span`.
    fn follow_reference(&mut self, value: Value<'_>, root: &str, span: Span, wanted: &Wanted) {
        let Instance { sources, .. } = value.module;
        let module = sources.module;

        let mut around = LoopAround { variable: root, span, tree: value.tree, found: None };
        around.visit_expr(value.tree.expression());
        if let Some(each) = around.found {
            if each.intro.value_var.as_str() != root {
                return self.found.push(Origin::Other);
            }
            return self.follow(value, &each.intro.collection_expr, &wanted.in_element());
        }

        if let Some(for_each) = collection_of_iterator(root, value.attribute, sources) {
            // The keys of a set are its values.
            if wanted.name(0) != "value"
                && !for_each.text(for_each.value_span()).starts_with("toset(")
            {
                return self.found.push(Origin::Other);
            }
            return self.enter(value.module, for_each, &wanted.skipping(1).in_element());
        }

        let step_count = if root == "data" { 2 } else { 1 };
        let address =
            (0..step_count).fold(root.to_owned(), |address, at| address + "." + wanted.name(at));
        let rest = wanted.skipping(step_count);
        let Some(declaration) = module.symbol(&address) else {
            return self.found.push(Origin::Other);
        };

        match declaration.symbol.kind {
            SymbolKind::Local => {
                sources
                    .nodes(declaration)
                    .last()
                    .into_iter()
                    .for_each(|local| self.enter(value.module, local, &rest));
            }
            SymbolKind::Variable => self.follow_variable(value.module, declaration, rest),
            SymbolKind::Module => self.follow_output(value.module, declaration, &rest),
            _ => {
                let directory = module.directory.clone();
                self.found.push(Origin::Attribute(ResourceAttribute {
                    directory,
                    address,
                    path: rest.path,
                }));
            }
        }
    }

    fn follow_variable(
        &mut self,
        module: Instance<'_>,
        variable: &Declaration,
        mut wanted: Wanted,
    ) {
        let name = variable.symbol.name();
        wanted.keeps_null &= module.sources.argument(variable, "nullable").is_none();
        let wanted = wanted.in_other_module();

        let follow_call = |search: &mut Self, caller: Instance<'_>, call: &Declaration| match caller
            .sources
            .argument(call, name)
        {
            Some(argument) => search.enter(caller, argument, &wanted),
            None => search.enter_argument(module, variable, "default", &wanted),
        };
        if let Some((caller, call)) = module.call {
            return follow_call(self, *caller, call);
        }

        // The user can set it too.
        self.found.push(Origin::Other);
        let (directory, files) = (&module.sources.module.directory, self.files);
        let callers = callers(directory, files);
        if callers.is_empty() {
            self.enter_argument(module, variable, "default", &wanted);
            if wanted.keeps_null && selects_optional(module.sources, name, &wanted, files) {
                self.found.push(Origin::Null);
            }
        }

        for caller in callers.iter().take(MAX_DEFINITIONS.saturating_sub(self.entered)) {
            let caller = files.get::<Module>(caller);
            let sources = Sources::new(&caller, files);
            for call in caller.symbols(SymbolKind::Module) {
                if caller.target(call, files).is_ok_and(|target| target == *directory) {
                    follow_call(self, Instance { sources: &sources, call: None }, call);
                }
            }
        }
    }

    fn follow_output(&mut self, module: Instance<'_>, call: &Declaration, wanted: &Wanted) {
        let called = module.sources.module.called(call, self.files);
        let output =
            called.as_ref().and_then(|called| called.named(SymbolKind::Output, &[wanted.name(0)]));
        let Some((called, output)) = called.as_ref().zip(output) else {
            return self.found.push(Origin::Other);
        };

        let sources = Sources::new(called, self.files);
        let instance = Instance { sources: &sources, call: Some((&module, call)) };
        self.enter_argument(instance, output, "value", &wanted.skipping(1).in_other_module());
    }
}

/// Checks whether the wanted part of a variable is an `optional` attribute without a default.
fn selects_optional(
    sources: &Sources<'_>,
    variable: &str,
    wanted: &Wanted,
    files: Files<'_>,
) -> bool {
    let interface = Interface::of(&sources.module.directory, files);
    let Some(mut of) = interface.variable_type(variable).cloned() else { return false };

    let mut is_optional = false;
    for selected in &wanted.path {
        while of.kind().is_some() {
            of = of.element();
        }
        let Some(field) =
            of.fields().and_then(|fields| fields.iter().find(|field| *field.name == selected.name))
        else {
            return false;
        };
        is_optional = field.default.as_ref().is_some_and(|default| default.is_null());
        of = field.of.clone();
    }
    is_optional
}

/// Returns the `for_each` that `each`, or the iterator of a `dynamic` block, is an element of in an attribute.
fn collection_of_iterator<'a>(
    name: &str,
    attribute: Node<'_>,
    sources: &'a Sources<'_>,
) -> Option<Node<'a>> {
    let is_around =
        |block: &Node<'_>| block.is_block() && block.extent().covers(attribute.extent());
    let mut block = sources.top_level(attribute.file).find(is_around)?;
    if name == "each" {
        return block.attribute("for_each");
    }

    let mut found = None;
    while let Some(inner) = block.items().iter().find(is_around) {
        let dynamic = block.dynamic_blocks().find(|dynamic| dynamic.iterator == name);
        found = dynamic.and_then(|dynamic| dynamic.for_each()).or(found);
        block = inner;
    }
    found
}

/// The search for the innermost `for` expression that defines the variable which is used at a span.
struct LoopAround<'a> {
    variable: &'a str,
    span: Span,
    tree: &'a ValueTree<'a>,
    found: Option<ForExpr>,
}

impl Visit for LoopAround<'_> {
    fn visit_for_expr(&mut self, node: &ForExpr) {
        let intro = &node.intro;
        let is_defined = intro
            .key_var
            .iter()
            .chain([&intro.value_var])
            .any(|name| name.as_str() == self.variable);
        let mut body = node
            .key_expr
            .iter()
            .chain([&node.value_expr])
            .chain(node.cond.as_ref().map(|filter| &filter.expr));
        if is_defined && body.any(|part| self.tree.span_of(part).covers(self.span)) {
            self.found = Some(node.clone());
        }
        visit_for_expr(self, node);
    }
}
