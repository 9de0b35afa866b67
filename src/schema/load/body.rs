//! Loading of `body` blocks, which declare attributes, blocks and variants.

use super::settings::ParsedSchemaFile;
use super::variants::RawVariant;
use super::{Draft, SchemaAuthor, SchemaLoader, tool_deprecation};
use crate::diagnostic::Diagnostic;
use crate::messages::invalid_schema;
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::rules::{Group, Located, Origin};
use crate::schema::tolerance::Tolerances;
use crate::schema::tool_deprecation::ToolDeprecation;
use crate::schema::validate::successors::stated_replacements;
use crate::schema::{BodyId, Item, SchemaItemKind};
use crate::span::Span;
use crate::suggest::{are_siblings, is_plural_of, similar_name};
use crate::syntax::document::BodyRef;
use std::collections::{HashMap, HashSet};

/// Maximum nesting depth of bodies that are read.
const MAX_DEPTH: usize = 200;

/// Body as declared, before its variants are merged.
#[derive(Clone, Default)]
pub(super) struct RawBody {
    pub(super) items: Vec<Item>,
    pub(super) open: bool,
    pub(super) groups: Vec<Group>,
    pub(super) tool_deprecations: Vec<ToolDeprecation>,
    pub(super) tolerances: Tolerances,
    /// Variants of each `one_of` block.
    pub(super) one_ofs: Vec<Vec<RawVariant>>,
    /// Names of siblings that rules refer to. They are checked after all items have been read.
    pub(super) sibling_names: Vec<Located<String>>,
    /// The values of `replaced_by`. They are checked with the names of the siblings.
    pub(super) successors: Vec<Located<String>>,
    pub(super) origin: Option<Origin>,
}

impl RawBody {
    pub(super) fn new(origin: Origin) -> Self {
        Self { origin: Some(origin), ..Self::default() }
    }

    /// Adds a group, unless another of its attributes has already declared it.
    pub(super) fn add_group(&mut self, group: Group) {
        if !self.groups.iter().any(|earlier| earlier.is_equivalent_to(&group)) {
            self.groups.push(group);
        }
    }
}

impl SchemaLoader<'_> {
    /// Reads the contents of a `body` block.
    pub(super) fn read_body<'t>(
        &mut self,
        file: ParsedSchemaFile<'t>,
        contents: BodyRef<'t>,
        origin: Origin,
        depth: usize,
    ) -> RawBody {
        let mut body = RawBody::new(origin);
        if depth > MAX_DEPTH {
            // The check of the document has already reported the nesting depth.
            body.open = true;
            return body;
        }

        let settings = file.settings(contents, LANGUAGE.body);
        body.open = settings.flag("open").is_some();
        if self.author == SchemaAuthor::BuiltIn {
            body.tolerances = file.tolerances | settings.tolerances();
        }

        let mut first_headers: HashMap<(SchemaItemKind, &str), Span> = HashMap::new();
        for (declared, block) in &settings.contents.blocks {
            if declared.body == LANGUAGE.one_of {
                let variants = self.read_one_of(file, block, depth);
                if !variants.is_empty() {
                    body.one_ofs.push(variants);
                }
                continue;
            }

            let Some(label) = block.labels.first() else { continue };
            let name = &*label.text;
            let kind = SchemaItemKind::block_if(declared.body == LANGUAGE.block_header);

            if let Some(&first) = first_headers.get(&(kind, name)) {
                let diagnostic = duplicate_item(file.draft, kind, name, first, block.header);
                self.report(file.index, diagnostic);
                continue;
            }
            first_headers.insert((kind, name), block.header);

            let item = match kind {
                SchemaItemKind::Attribute => {
                    Item::Attribute(self.read_attribute(file, block, name, &mut body))
                }
                SchemaItemKind::Block => {
                    Item::Block(self.read_block_header(file, block, name, depth))
                }
            };
            if self.author == SchemaAuthor::BuiltIn {
                body.tool_deprecations.extend(tool_deprecation::read(file, block, &item));
            }
            body.items.push(item);
        }
        body
    }

    /// Adds a body to the schema, together with a merged body for each of its variants.
    pub(super) fn add_body(&mut self, file: usize, body: RawBody) -> BodyId {
        self.check_sibling_names(file, &body);
        self.add_with_variants(file, body)
    }

    /// Reports the siblings in rules such as `conflicts_with` that neither the body nor any of its
    /// variants declares.
    fn check_sibling_names(&mut self, file: usize, body: &RawBody) {
        let mut sibling_names = Vec::new();
        let mut successors = Vec::new();
        let mut items = Vec::new();
        let mut declared_names: Vec<&str> = Vec::new();
        let mut attribute_names: Vec<&str> = Vec::new();

        let mut pending = vec![body];
        while let Some(body) = pending.pop() {
            // An open body can contain an item with any name.
            if body.open {
                return;
            }

            sibling_names.extend(&body.sibling_names);
            declared_names.extend(body.items.iter().map(|item| item.name().as_ref()));
            successors.extend(&body.successors);
            items.extend(&body.items);
            attribute_names.extend(
                body.items.iter().filter_map(Item::as_attribute).map(|attribute| &*attribute.name),
            );
            pending.extend(body.one_ofs.iter().flatten().map(|variant| &variant.body));
        }

        for sibling in sibling_names {
            let name = sibling.value.as_str();
            if !declared_names.contains(&name) {
                let diagnostic =
                    invalid_schema::unknown_sibling(sibling.span(), name, &declared_names);
                self.report(file, diagnostic);
            }
        }

        let known_attributes: HashSet<&str> = attribute_names.iter().copied().collect();
        for successor in successors {
            // `endpoints.s3` is a key of the attribute `endpoints`.
            let name = successor.value.split('.').next().unwrap_or_default();
            if known_attributes.contains(name) {
                continue;
            }

            let diagnostic = if declared_names.contains(&name) {
                invalid_schema::block_as_replacement(successor.span(), &successor.value)
            } else {
                invalid_schema::unknown_sibling(successor.span(), name, &attribute_names)
            };
            self.report(file, diagnostic.likely_mistake());
        }

        self.check_replacements_of_blocks(file, &items);
        if self.author != SchemaAuthor::BuiltIn {
            self.check_stated_replacements(file, &items, &declared_names);
        }
    }

    /// Reports a typo in `deprecated = "use NAME instead"`. Any other name may be something outside of the schema.
    fn check_stated_replacements(&mut self, file: usize, items: &[&Item], names: &[&str]) {
        let declared: HashSet<&str> = names.iter().copied().collect();
        for item in items {
            let message = match item {
                Item::Attribute(attribute) => attribute.deprecation(),
                Item::Block(block) => block.deprecation(),
            };
            let Some(message) = message else { continue };

            for name in stated_replacements(&message.value) {
                if !declared.contains(&*name)
                    && let Some(similar) = similar_name(&name, names)
                    && similar != &**item.name()
                    && is_typo_in_prose(&name, similar)
                {
                    self.report(
                        file,
                        invalid_schema::misspelled_replacement(message.span(), &name, similar),
                    );
                }
            }
        }
    }

    /// Reports each `replaced_by` of a block type that names no other block type among the `items`.
    fn check_replacements_of_blocks(&mut self, file: usize, items: &[&Item]) {
        let blocks = || items.iter().filter_map(|item| item.as_block());
        let known_types: HashSet<&str> = blocks().map(|block| &*block.block_type).collect();

        for block in blocks() {
            let successor = block.rules.as_ref().and_then(|rules| rules.replacement.as_ref());
            let Some(successor) = successor else { continue };

            let name = successor.value.as_str();
            if name != block.block_type && known_types.contains(name) {
                continue;
            }

            let other_types: Vec<&str> = blocks()
                .map(|other| &*other.block_type)
                .filter(|other| *other != &*block.block_type)
                .collect();
            let diagnostic =
                invalid_schema::unknown_sibling_block(successor.span(), name, &other_types);
            self.report(file, diagnostic.likely_mistake());
        }
    }
}

/// Checks whether a `word` in a sentence is one typo from `name`, and is unlikely to be meant as written, as in
/// "use it", "use queues", or "use `api_v3`".
fn is_typo_in_prose(word: &str, name: &str) -> bool {
    // In `qeueu`, one letter has moved.
    let letters = |text: &str| {
        let mut letters = Vec::from(text);
        letters.sort_unstable();
        letters
    };
    let is_one_typo = (strsim::damerau_levenshtein(word, name) == 1 && !are_siblings(word, name))
        || letters(word) == letters(name);

    is_one_typo
        && word.len().max(name.len()) > 3
        && !word.eq_ignore_ascii_case(name)
        && !is_plural_of(word, name)
}

/// Reports the declaration at `again`, which repeats the declaration at `first`.
fn duplicate_item(
    draft: Draft,
    kind: SchemaItemKind,
    name: &str,
    first: Span,
    again: Span,
) -> Diagnostic {
    let noun = match kind {
        SchemaItemKind::Attribute => "attribute",
        SchemaItemKind::Block => "block type",
    };

    match draft {
        Draft::D2025 => invalid_schema::ignored_duplicate(again, noun, name, first),
        Draft::D2026 => invalid_schema::duplicate(again, noun, name, Some(first)),
    }
}
