//! What the files in one directory say about the sources and versions of providers.

use super::{attribute, blocks};
use crate::db::{Derived, Files, ParsedFile};
use crate::providers::{CORE, address};
use crate::syntax::document::{BodyRef, Document, Item, ValueRef};
use crate::terraform::{ModuleFile, ModuleFiles, Role, SymbolKind};
use crate::types::{NoScope, Type, infer, infer_json, infer_tokens};
use crate::version::Constraint;
use std::collections::BTreeMap;
use std::path::Path;

/// The providers that a module declares.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Requirements {
    /// Address and constraint by local name. The address is empty if it is not known.
    pub(super) declared: BTreeMap<String, (String, Constraint)>,
    /// The `version` of `provider` blocks and `required_version`, with the local name.
    others: Vec<(String, Constraint)>,
    /// Local names in called modules that get a provider with another name.
    pub(super) replaced: Vec<String>,
}

impl Derived for Requirements {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut this = Self::default();
        this.add_files(&files.get::<ModuleFiles>(directory).files);
        this
    }
}

/// Returns what is known about the value of an item without a scope.
fn value(document: Document<'_>, item: &Item<'_>) -> Option<Type> {
    let text = document.text();
    let value = match item {
        Item::Attribute(attribute) => attribute.value,
        Item::Block(block) => match block.body {
            BodyRef::Json(value) => ValueRef::Json(value),
            BodyRef::Native(_) => return None,
        },
    };
    let inferred = match value {
        ValueRef::Json(value) => infer_json(None, text, value),
        ValueRef::Native(tokens) => infer_tokens(&mut NoScope, text, tokens).or_else(|| {
            Some(infer(
                &mut NoScope,
                document.expression(value)?,
                &text[value.span().range()],
                &|it| it,
            ))
        })?,
    };
    Some(inferred.of)
}

fn constraint(value: &Type) -> Option<Constraint> {
    Constraint::parse(crate::types::convert(value, &Type::STRING).ok()?.as_str()?).ok()
}

fn version<'t>(document: Document<'t>, body: BodyRef<'t>, name: &str) -> Option<Constraint> {
    constraint(&value(document, &Item::Attribute(attribute(document, body, name)?))?)
}

/// Returns the address of a provider without a `source`.
fn implied(name: &str) -> String {
    if name == "terraform" { CORE.to_owned() } else { address(name) }
}

impl Requirements {
    pub(super) fn add_files(&mut self, files: &[ModuleFile]) {
        let mut files: Vec<_> =
            files.iter().filter(|it| it.index.names.role.is_configuration()).collect();
        files.sort_by_key(|file| (file.index.names.role == Role::Override, file.is_generated));
        for ModuleFile { parsed, index, .. } in files {
            let has = |kind| index.names.definitions.iter().any(|it| it.symbol.kind == kind);
            if !index.connections.settings.is_empty()
                || has(SymbolKind::Provider)
                || (has(SymbolKind::Module) && parsed.text.contains("providers"))
            {
                self.add(parsed);
            }
        }
    }

    /// Adds the requirements in a file, which replace those with the same names.
    pub(super) fn add(&mut self, file: &ParsedFile) {
        let Some(document) = file.document() else { return };
        for block in blocks(document, document.root()) {
            let version = |name| version(document, block.body, name);
            match (&*block.block_type.text, &block.labels[..]) {
                ("terraform", _) => {
                    self.others
                        .extend(version("required_version").map(|it| ("terraform".to_owned(), it)));
                    let lists = blocks(document, block.body)
                        .filter(|it| it.block_type.text == "required_providers");
                    for item in lists.flat_map(|list| document.plain_items(list.body)) {
                        self.declare(
                            &item.name().text,
                            &value(document, &item).unwrap_or(Type::UNKNOWN),
                        );
                    }
                }
                ("provider", [name]) => {
                    self.others.extend(version("version").map(|it| (name.text.to_string(), it)));
                }
                ("module", _) => {
                    self.replaced.extend(replaced(document, block.body).into_iter().flatten());
                }
                _ => {}
            }
        }
    }

    fn declare(&mut self, name: &str, value: &Type) {
        let address = match value.field("source") {
            Some(source) => source.as_str().map(address).unwrap_or_default(),
            None if value.is_present() => implied(name),
            None => String::new(),
        };
        let version = constraint(value.field("version").unwrap_or(value));
        self.declared.insert(name.to_owned(), (address, version.unwrap_or_default()));
    }

    /// Returns the address of the provider with a local name.
    pub(super) fn address(&self, name: &str) -> String {
        self.declared.get(name).map_or_else(|| implied(name), |(address, _)| address.clone())
    }

    /// Adds the clauses for a provider that `all` does not have yet.
    pub(super) fn constrain(&self, address: &str, all: &mut Constraint) {
        let others = self.others.iter().filter(|(name, _)| self.address(name) == address);
        let own = self.declared.values().filter(|(own, _)| own == address).chain(others);
        for clause in own.flat_map(|(_, constraint)| &constraint.clauses) {
            if !all.clauses.contains(clause) {
                all.clauses.push(clause.clone());
            }
        }
    }
}

/// Returns the keys in the `providers` of a call whose value is another provider.
fn replaced<'t>(document: Document<'t>, call: BodyRef<'t>) -> Option<Vec<String>> {
    let value = attribute(document, call, "providers")?.value;
    let source = &document.text()[value.span().range()];
    let name =
        |node: &dyn hcl_edit::Span| source.get(node.span()?)?.trim_matches('"').split('.').next();
    let pairs = document.expression(value)?.as_object()?.iter();
    let pairs = pairs.filter_map(|(key, value)| name(key).zip(name(value.expr())));
    Some(pairs.filter(|(key, value)| key != value).map(|(key, _)| key.to_owned()).collect())
}
