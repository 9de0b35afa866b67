//! Indexing of a file: finds the definitions, and passes each value to [`References`].

mod settings;
mod structure;
mod test_files;
mod values;

use super::connections::{Connections, Index, Repetition};
use super::expression::Binding;
use super::file_index::{
    Call, Definition, Details, FileIndex, Place, Symbol, SymbolKind, Usage, Variable,
};
use super::role::Role;
use crate::db::{Derived, Files, ParsedFile};
use crate::span::{Name, Span};
use crate::syntax::document::{Block, BodyRef, Document, Item};
use std::path::Path;
use structure::{STRUCTURE, Structure};
use values::{Meaning, is_empty_string, type_word};

/// Arguments of a `module` block that are not passed to the module.
const META_ARGUMENTS: [&str; 9] = [
    "count",
    "depends_on",
    "for_each",
    "ignore_nested_deprecations",
    "lifecycle",
    "providers",
    "source",
    "version",
    "locals",
];

impl Derived for Index {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self::new(&files.get(path), path)
    }
}

impl Index {
    /// Creates the index of the file at `path`.
    pub(crate) fn new(file: &ParsedFile, path: &Path) -> Self {
        match file.document() {
            Some(document) => Self::of(document, path, file.errors().next().is_some()),
            None => Self {
                names: FileIndex { role: Role::of(path).0, ..FileIndex::unread() },
                ..Self::default()
            },
        }
    }

    fn of(document: Document<'_>, path: &Path, has_errors: bool) -> Self {
        let (role, stem) = Role::of(path);
        let index =
            FileIndex { role, stem: stem.into(), incomplete: has_errors, ..FileIndex::default() };
        let mut indexer = Indexer {
            document,
            index,
            connections: Connections::default(),
            iterators: Vec::new(),
            in_lifecycle: false,
        };
        for item in indexer.items(document.root(), true) {
            match item {
                Item::Attribute(attribute) if role == Role::Values => {
                    let value = indexer.place(&attribute.name);
                    indexer.index.values.push(value);
                }
                Item::Attribute(attribute) => indexer.value(attribute.value, Meaning::Expression),
                // In JSON, a map looks like a block.
                Item::Block(block) if role == Role::Values => {
                    let value = indexer.place(&block.block_type);
                    indexer.index.values.push(value);
                }
                Item::Block(block) => indexer.top_level(&block),
            }
        }
        Self { names: indexer.index, connections: indexer.connections }
    }
}

impl FileIndex {
    /// Creates the index of the file at `path`. If `document` has syntax errors, definitions can be
    /// missing.
    pub fn of(document: Document<'_>, path: &Path, has_errors: bool) -> Self {
        Index::of(document, path, has_errors).names
    }

    /// Creates the index of a configuration of Terragrunt, if it may add files to the module in its
    /// directory.
    pub fn of_terragrunt(document: Document<'_>) -> Option<Self> {
        let items = document.plain_items(document.root());
        items.iter().any(|item| matches!(name_of(item), "generate" | "include")).then(Self::unread)
    }
}

/// State of the indexing of a file.
struct Indexer<'t> {
    document: Document<'t>,
    index: FileIndex,
    connections: Connections,
    /// The iterators of the blocks around the current item.
    iterators: Vec<Binding>,
    /// Whether the current item is in a `lifecycle` block.
    in_lifecycle: bool,
}

impl<'t> Indexer<'t> {
    /// Returns the items of a body. In JSON, objects are blocks.
    fn items(&self, body: BodyRef<'t>, is_top: bool) -> Vec<Item<'t>> {
        let Structure { schema, file, body: inner } = &*STRUCTURE;
        self.document.items(body, schema, schema.body(if is_top { *file } else { *inner }))
    }

    fn place(&self, name: &Name<'_>) -> Place {
        Place { name: name.text.as_ref().into(), span: self.without_quotes(name.span) }
    }

    fn without_quotes(&self, span: Span) -> Span {
        let is_quoted = self.document.text().as_bytes().get(span.start as usize) == Some(&b'"');
        if is_quoted && span.len() > 1 {
            Span { start: span.start + 1, end: span.end - 1 }
        } else {
            span
        }
    }

    fn top_level(&mut self, block: &Block<'t>) {
        match &*block.block_type.text {
            "variable" => self.variable(block),
            "output" => self.output(block),
            "locals" => self.locals(block),
            "module" => self.call(block),
            "provider" => self.provider(block),
            "terraform" => self.settings(block),
            "check" => self.check(block),
            "moved" | "removed" | "import" => self.refactoring(block),
            "action" => {
                // The resource that triggers it.
                self.iterators.push(Binding {
                    name: "caller".to_owned(),
                    is_iterator: false,
                    element: None,
                });
                self.body(block.body, 1);
            }
            "list" => self.body(block.body, 1),
            "run" if self.index.role == Role::Test => self.run(block),
            "variables" | "override_module" if self.index.role == Role::Test => {
                self.test_block(block);
            }
            block_type => match resource_kind(block_type) {
                Some(kind) => self.resource(kind, block, None),
                None => self.body(block.body, 0),
            },
        }
        self.iterators.clear();
    }

    /// Adds the definition of `kind` with the labels of `block` as its names.
    fn define(&mut self, kind: SymbolKind, block: &Block<'_>, details: Details) {
        let names: Vec<&str> = block.labels.iter().map(|label| &*label.text).collect();
        let Some(name) = block.labels.last() else { return };
        self.index.definitions.push(Definition {
            symbol: Symbol::new(kind, &names),
            name: self.without_quotes(name.span),
            header: block.header,
            span: block.span,
            scope: None,
            details,
        });
    }

    fn variable(&mut self, block: &Block<'t>) {
        let mut variable = Variable::default();
        for item in self.items(block.body, false) {
            match (name_of(&item), &item) {
                ("type", Item::Attribute(attribute)) => {
                    variable.has_type = true;
                    variable.collection = type_word(self.document.text(), attribute.value);
                }
                ("deprecated", _) => {}
                ("default", _) => variable.has_default = true,
                ("description", _) => variable.has_description = self.is_description(&item),
                _ => self.item(&item, 0),
            }
        }
        self.define(SymbolKind::Variable, block, Details::Variable(variable));
    }

    /// Checks whether `item` is a description that is not empty.
    fn is_description(&self, item: &Item<'t>) -> bool {
        let Item::Attribute(attribute) = item else { return false };
        attribute.name.text == "description"
            && !is_empty_string(attribute.value, self.document.text())
    }

    fn output(&mut self, block: &Block<'t>) {
        let items = self.items(block.body, false);
        let has_description = items.iter().any(|item| self.is_description(item));
        self.define(SymbolKind::Output, block, Details::Output { has_description });
        // In JSON, these are literal text and not templates.
        let is_json = self.document.is_json();
        let is_literal = |item| is_json && matches!(name_of(item), "description" | "deprecated");
        for item in items.iter().filter(|item| !is_literal(item)) {
            self.item(item, 0);
        }
    }

    fn locals(&mut self, block: &Block<'t>) {
        for item in self.items(block.body, false) {
            let (name, span) = match &item {
                Item::Attribute(attribute) => (&attribute.name, attribute.span),
                Item::Block(block) => (&block.block_type, block.span),
            };
            let Place { name, span: inner } = self.place(name);
            self.index.definitions.push(Definition {
                symbol: Symbol::new(SymbolKind::Local, &[&name]),
                name: inner,
                header: inner,
                span,
                scope: None,
                details: Details::Local,
            });
            self.content(&item);
        }
    }

    fn call(&mut self, block: &Block<'t>) {
        let mut call = Call::default();
        let mut items = self.items(block.body, false);
        let repetition = items.iter().find_map(|item| match name_of(item) {
            "count" => Some(Repetition::Count),
            "for_each" => Some(Repetition::ForEach),
            _ => None,
        });
        let label = block.labels.last().map(|label| label.text.as_ref().into());
        self.connections.repeated.extend(label.clone().zip(repetition));
        self.bind("each".to_owned(), &mut items);
        for item in items {
            let name = item.name();
            match (&*name.text, &item) {
                ("source", Item::Attribute(source)) => call.source = self.string(source.value),
                ("version", _) => {
                    call.has_version = true;
                    self.connections.versions.extend(label.clone().zip(self.literal(&item)));
                }
                ("_", Item::Block(escaped)) => {
                    let items = self.items(escaped.body, false);
                    call.arguments.extend(items.iter().map(|item| self.place(item.name())));
                }
                (name, _) if META_ARGUMENTS.contains(&name) => {}
                (_, Item::Block(_)) if !self.document.is_json() => {}
                _ => call.arguments.push(self.place(name)),
            }
            self.item(&item, 1);
        }
        self.define(SymbolKind::Module, block, Details::Call(Box::new(call)));
    }

    fn resource(&mut self, kind: SymbolKind, block: &Block<'t>, scope: Option<Span>) {
        let (mut provider, mut has_conditions) = (None, false);
        let mut items = self.items(block.body, false);
        self.bind("each".to_owned(), &mut items);
        for item in items {
            match &item {
                Item::Attribute(attribute) if attribute.name.text == "provider" => {
                    provider = self.provider_name(attribute.value);
                }
                Item::Block(block) if block.block_type.text == "lifecycle" => {
                    let conditions = ["precondition", "postcondition"];
                    let items = self.items(block.body, false);
                    has_conditions |= items.iter().any(|it| conditions.contains(&name_of(it)));
                }
                _ => {}
            }
            self.item(&item, 1);
        }
        if block.labels.len() == 2 {
            self.define(kind, block, Details::Resource { provider, has_conditions });
            if let Some(definition) = self.index.definitions.last_mut() {
                definition.scope = scope;
            }
        }
    }

    fn provider(&mut self, block: &Block<'t>) {
        let (mut alias, mut has_version) = (None, false);
        for item in self.items(block.body, false) {
            match &item {
                Item::Attribute(attribute) if attribute.name.text == "alias" => {
                    alias = self.string(attribute.value);
                }
                _ => has_version |= name_of(&item) == "version",
            }
            self.item(&item, 0);
        }
        let Some(label) = block.labels.first() else { return };
        let mut names = vec![&*label.text];
        names.extend(alias.as_ref().map(|alias| &*alias.name));
        self.index.definitions.push(Definition {
            symbol: Symbol::new(SymbolKind::Provider, &names),
            name: alias.as_ref().map_or(self.without_quotes(label.span), |alias| alias.span),
            header: block.header,
            span: block.span,
            scope: None,
            details: Details::Provider { has_version, is_passed: false },
        });
    }

    fn check(&mut self, block: &Block<'t>) {
        self.connections.checks.extend(block.labels.first().map(|label| self.place(label)));
        for item in self.items(block.body, false) {
            match &item {
                Item::Block(inner) if inner.block_type.text == "data" => {
                    self.resource(SymbolKind::Data, inner, Some(block.span));
                }
                _ => self.item(&item, 0),
            }
        }
    }

    /// Indexes a block that changes or imports resources, which may be gone or in a module.
    fn refactoring(&mut self, block: &Block<'t>) {
        for item in self.items(block.body, false) {
            match &item {
                Item::Attribute(attribute) if matches!(&*attribute.name.text, "from" | "to") => {
                    match &*block.block_type.text {
                        "moved" => self.connections.moved.push(attribute.span),
                        "removed" => self.connections.removed.push(attribute.span),
                        _ => {}
                    }
                    self.value(attribute.value, Meaning::Addresses(Usage::Address));
                }
                _ => self.item(&item, 1),
            }
        }
    }

    fn body(&mut self, body: BodyRef<'t>, depth: usize) {
        for item in self.items(body, false) {
            self.item(&item, depth);
        }
    }

    /// Indexes the expressions in an item. `depth` is 1 in the body of a block that can select
    /// providers.
    fn item(&mut self, item: &Item<'t>, depth: usize) {
        let meaning = match (name_of(item), depth) {
            ("depends_on", 0 | 1) => Meaning::Addresses(Usage::Value),
            ("provider" | "providers", 1) => Meaning::Providers,
            ("ignore_changes", 2) if self.in_lifecycle => return,
            ("target" | "targets" | "replace", _) if self.index.role == Role::Test => {
                Meaning::Addresses(Usage::Address)
            }
            _ => return self.content(item),
        };
        let first = self.connections.uses.len();
        match item {
            Item::Attribute(attribute) => {
                self.value(attribute.value, meaning);
                for found in &mut self.connections.uses[first..] {
                    found.escapes = false;
                    found.is_dependency = attribute.name.text == "depends_on";
                }
            }
            Item::Block(block) => {
                for item in self.items(block.body, false) {
                    if let Item::Attribute(attribute) = item {
                        self.value(attribute.value, meaning);
                    }
                }
            }
        }
    }

    fn content(&mut self, item: &Item<'t>) {
        self.template(item.name());
        let block = match item {
            Item::Attribute(attribute) => return self.value(attribute.value, Meaning::Expression),
            Item::Block(block) => block,
        };
        let outside = self.iterators.len();
        let mut items = self.items(block.body, false);
        if let Some(iterator) = self.iterator(block) {
            self.bind(iterator, &mut items);
        }
        for item in &items {
            self.in_lifecycle = block.block_type.text == "lifecycle";
            self.item(item, 2);
        }
        self.iterators.truncate(outside);
    }

    /// Returns the name of the iterator of a `dynamic` block.
    fn iterator(&self, block: &Block<'t>) -> Option<String> {
        let label = block.labels.first().filter(|_| block.block_type.text == "dynamic")?;
        let set = self.items(block.body, false).into_iter().find_map(|item| match item {
            Item::Attribute(attribute) if attribute.name.text == "iterator" => {
                Some(self.document.text()[attribute.value.span().range()].trim_matches('"').into())
            }
            _ => None,
        });
        Some(set.unwrap_or_else(|| label.text.to_string()))
    }
}

fn resource_kind(block_type: &str) -> Option<SymbolKind> {
    match block_type {
        "resource" => Some(SymbolKind::Resource),
        "data" => Some(SymbolKind::Data),
        "ephemeral" => Some(SymbolKind::Ephemeral),
        _ => None,
    }
}

/// Returns the name of an attribute or the type of a block.
fn name_of<'i>(item: &'i Item<'_>) -> &'i str {
    &item.name().text
}
