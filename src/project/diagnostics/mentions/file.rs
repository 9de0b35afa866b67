//! Finds the items in one file whose names may change, and the mentions of such names.

use super::address::{Address, AddressIndex, Segment, Step};
use super::mention::{Mention, MentionForm, WrittenItem};
use super::values::{self, Candidate};
use crate::db::{Derived, Files, ParsedFile};
use crate::project::schema_users::{may_have_schema, with_subject};
use crate::schema::validate::OWN_ATTRIBUTES;
use crate::schema::{self, Body, BodyId, Schema, SchemaItemKind};
use crate::source::path::in_current_directory;
use crate::source::text::LineIndex;
use crate::span::{Name, Span};
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item};
use crate::syntax::template::is_template;
use foldhash::{HashMap, HashSet};
use std::borrow::Cow;
use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;

/// Maximum depth of the blocks that are read. A deeper file has a syntax error.
const MAX_DEPTH: usize = 256;

/// The roots of references whose names don't come from a schema.
const OTHER_NAMESPACES: [&str; 3] = ["var", "local", "env"];

/// A view of a file for each of its schemas.
pub(super) struct FileMentions(pub(super) Vec<Arc<SchemaView>>);

/// The items and mentions in a file, as one schema reads them.
#[derive(Default)]
pub(super) struct SchemaView {
    /// The absolute paths of the schema and its imports.
    pub(super) documents: Vec<Arc<Path>>,
    /// The items by the span of their name.
    items: HashMap<Span, Vec<WrittenItem>>,
    pub(super) addresses: AddressIndex<Address>,
    pub(super) mentions: Vec<Mention>,
    /// The positions in `mentions`.
    mention_index: AddressIndex<usize>,
}

impl Derived for FileMentions {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        if !may_have_schema(path, files) {
            return Self(Vec::new());
        }

        let file = files.get::<ParsedFile>(path);
        let read = |schema: &Schema, root| {
            let paths =
                schema.files.iter().map(|it| files.absolute(&in_current_directory(&it.path)));
            let view =
                SchemaView { documents: paths.map(Arc::from).collect(), ..SchemaView::default() };
            Arc::new(ViewBuilder::new(schema, root, &file.text, view).read(&file))
        };
        Self(with_subject(path, &file, files, |it| {
            it.map_schemas(&file.text, file.document(), read)
        }))
    }
}

impl SchemaView {
    /// Returns the items whose name is at `span`. In JSON, several blocks can share one.
    pub(super) fn items_named_at(&self, span: Span) -> Option<&[WrittenItem]> {
        self.items.get(&span).map(Vec::as_slice)
    }

    pub(super) fn all_addresses(&self) -> impl Iterator<Item = &Address> {
        self.items.values().flatten().map(|item| &item.address)
    }

    pub(super) fn mentions_of(&self, item: &WrittenItem) -> impl Iterator<Item = &Mention> {
        let positions = self.mention_index.ends_of(item.name(), &item.address);
        positions.map(|&position| &self.mentions[position]).filter(|mention| mention.concerns(item))
    }

    /// Checks that no other top-level block has the labels of `block`, with its old type or with `new_type`.
    pub(super) fn is_only_block(&self, block: &WrittenItem, new_type: &str) -> bool {
        if self.addresses.matching(&block.address).nth(1).is_some() {
            return false;
        }

        // The two types are unrelated if the replacement is only guessed.
        let renamed = Address::default().join(Segment {
            written_name: new_type.to_owned(),
            current_name: new_type.to_owned(),
            labels: block.segment().labels.clone(),
        });
        block.address.name() == new_type || !self.addresses.contains(&renamed)
    }
}

/// A body that is still to be read.
struct PendingBody<'t> {
    body: BodyRef<'t>,
    /// It's `None` in a block that the schema doesn't declare.
    declared: Option<BodyId>,
    address: Address,
    /// The variables of the `dynamic` blocks around it.
    iterators: Vec<String>,
    /// The variable of its own block, if that is `dynamic`. Only the `content` can use it.
    own_iterator: Option<String>,
}

struct ViewBuilder<'a> {
    schema: &'a Schema,
    root: BodyId,
    lines: LineIndex<'a>,
    bodies: HashMap<Option<BodyId>, Rc<Cow<'a, Body>>>,
    members: HashMap<Option<BodyId>, Arc<HashSet<String>>>,
    candidates: Vec<Candidate>,
    view: SchemaView,
}

impl<'a> ViewBuilder<'a> {
    fn new(schema: &'a Schema, root: BodyId, text: &'a str, view: SchemaView) -> Self {
        Self {
            schema,
            root,
            lines: LineIndex::new(text),
            bodies: HashMap::default(),
            members: HashMap::default(),
            candidates: Vec::new(),
            view,
        }
    }

    fn read(mut self, file: &ParsedFile) -> SchemaView {
        match file.document() {
            Some(document) => self.read_document(document),
            None if file.file_type.is_json => {
                self.add_candidates(values::in_unparsed(&file.text, Span::new(0, file.text.len())));
            }
            None => {}
        }

        // A message names the first mention.
        let mut candidates = std::mem::take(&mut self.candidates);
        candidates.sort_by_key(|candidate| candidate.spans.iter().max().copied());

        // Only a reference is ever edited, so one of several equal strings stands for all.
        let mut seen = HashSet::default();
        for candidate in candidates {
            let is_editable = candidate.form == MentionForm::Reference
                && candidate.steps[0].as_deref().is_some_and(|root| self.is_renamed(root));
            if is_editable || seen.insert((candidate.form, candidate.steps.clone())) {
                self.add_mentions(candidate);
            }
        }
        self.view
    }

    fn read_document(&mut self, document: Document<'_>) {
        let mut pending = vec![PendingBody {
            body: document.root(),
            declared: Some(self.root),
            address: Address::default(),
            iterators: Vec::new(),
            own_iterator: None,
        }];

        while let Some(parent) = pending.pop() {
            let declared = self.body(parent.declared);
            for item in document.items(parent.body, self.schema, &declared) {
                self.add_item(&item, &parent, &declared, document);
                match item {
                    Item::Attribute(attribute) => {
                        self.read_attribute(&attribute, &parent, document);
                    }
                    Item::Block(block) if parent.address.0.len() < MAX_DEPTH => {
                        pending.push(self.read_block(&block, &parent, &declared, document));
                    }
                    Item::Block(_) => {}
                }
            }
        }
    }

    fn read_attribute(
        &mut self,
        attribute: &Attribute<'_>,
        parent: &PendingBody<'_>,
        document: Document<'_>,
    ) {
        // A path like `server.schema.hcl` looks like an address.
        if parent.address.0.is_empty() && OWN_ATTRIBUTES.contains(&&*attribute.name.text) {
            return;
        }

        self.read_key(&attribute.name, document);
        self.add_candidates(values::in_value(attribute.value, document, &parent.iterators));
    }

    /// Reads the header of a `block`, and returns its body.
    fn read_block<'t>(
        &mut self,
        block: &Block<'t>,
        parent: &PendingBody<'t>,
        siblings: &Body,
        document: Document<'t>,
    ) -> PendingBody<'t> {
        for name in block.labels.iter().chain([&block.block_type]) {
            self.read_key(name, document);
        }

        let mut own_iterator = None;
        if let Some(label) = dynamic_label(block, parent) {
            let steps = vec![Some(label.text.to_string())];
            self.add_candidates([Candidate::new(MentionForm::DynamicLabel, steps, label.span)]);

            let iterator = document.items_in(block.body).attribute("iterator");
            own_iterator = Some(iterator.map_or(&*label.text, |it| it.word()).to_owned());
        }

        let declared = siblings.block(&block.block_type.text);
        let current_name = declared.map(schema::Block::current_name);
        PendingBody {
            body: block.body,
            declared: declared.map(|declared| declared.body),
            address: parent.address.join(segment(&block.block_type, &block.labels, current_name)),
            iterators: parent.iterators.iter().chain(&parent.own_iterator).cloned().collect(),
            own_iterator,
        }
    }

    /// Reads a label, or the name of an item. In an open JSON body, that name may really be a key.
    fn read_key(&mut self, key: &Name<'_>, document: Document<'_>) {
        self.add_candidates(Candidate::of_key(&key.text, key.span));

        if document.is_json() && is_template(&key.text) {
            self.add_candidates(values::in_unparsed(document.text(), key.span));
        }
    }

    /// Records an `item` that has or had another name, or that a reference can start with.
    fn add_item(
        &mut self,
        item: &Item<'_>,
        parent: &PendingBody<'_>,
        siblings: &Body,
        document: Document<'_>,
    ) {
        let name = item.name();
        let is_block = matches!(item, Item::Block(_));
        let is_root = is_block && parent.address.0.is_empty();
        if !is_root && !self.is_renamed(&name.text) {
            return;
        }

        let declared = siblings.find(SchemaItemKind::block_if(is_block), &name.text);
        let (labels, body, written_members) = match item {
            Item::Attribute(attribute) => {
                let entries = document.entries(attribute.value).unwrap_or_default();
                (&[][..], None, entries.into_iter().map(|(key, _)| key.text.into_owned()).collect())
            }
            Item::Block(block) => {
                let items =
                    document.items_in(block.body).iter().filter(|_| block.labels.is_empty());
                let body = declared.and_then(schema::Item::as_block).map(|it| it.body);
                (&block.labels[..], body, items.map(|it| it.name().into_owned()).collect())
            }
        };

        let current_name = declared.map(schema::Item::current_name);
        let address = parent.address.join(segment(name, labels, current_name));
        self.view.addresses.add(&address);

        let schema_file = declared.and_then(schema::Item::origin).map_or(0, |origin| origin.file);
        let item = WrittenItem {
            address,
            is_block,
            declared_in: Arc::clone(&self.view.documents[schema_file]),
            declared_members: self.members(body),
            written_members,
        };
        self.view.items.entry(name.span).or_default().push(item);
    }

    fn add_candidates(&mut self, candidates: impl IntoIterator<Item = Candidate>) {
        let names = self.schema.renamed_names();
        let has_name = |it: &Candidate| it.steps.iter().flatten().any(|step| names.contains(step));
        self.candidates.extend(candidates.into_iter().filter(has_name));
    }

    /// Adds a mention for each step of a candidate that is a renamed name.
    fn add_mentions(&mut self, Candidate { form, steps, spans, loop_variables }: Candidate) {
        let steps = Arc::<[Step]>::from(steps);
        let is_path =
            matches!(form, MentionForm::Reference | MentionForm::Dotted | MentionForm::JsonAddress);
        let roles = if is_path { self.resolve(&steps) } else { Vec::new() };
        let is_variable = steps[0].as_deref().is_some_and(|root| OTHER_NAMESPACES.contains(&root));

        for (position, step) in steps.iter().enumerate().take(MAX_DEPTH) {
            let Some(name) = step.as_deref().filter(|name| self.is_renamed(name)) else { continue };
            let address = match roles.get(position) {
                Some(StepRole::Item(address)) => Some(address.clone()),
                Some(StepRole::Label(block)) if self.view.addresses.contains(block) => continue,
                _ if is_variable && position > 0 => continue,
                _ => None,
            };

            self.view.mention_index.insert(name, address.as_ref(), self.view.mentions.len());
            self.view.mentions.push(Mention {
                form,
                steps: Arc::clone(&steps),
                position,
                span: spans[position],
                line: self.lines.position(spans[position].start).line,
                address,
                loop_variables: if position == 0 { loop_variables.clone() } else { Vec::new() },
            });
        }
    }

    /// Follows `steps` from the top level of the schema, and returns the roles of those that it knows.
    fn resolve(&mut self, steps: &[Step]) -> Vec<StepRole> {
        let (mut roles, mut address, mut body) = (Vec::new(), Address::default(), Some(self.root));

        while body.is_some()
            && roles.len() < MAX_DEPTH
            && let Some(step) = steps.get(roles.len())
        {
            let Some(name) = step else {
                if roles.is_empty() {
                    break;
                }
                roles.push(StepRole::Index);
                continue;
            };

            let declared = self.body(body);
            let mut kinds = [SchemaItemKind::Block, SchemaItemKind::Attribute].into_iter();
            let Some(item) = kinds.find_map(|kind| declared.find(kind, name)) else { break };
            let label_count = item.as_block().map_or(0, |block| block.labels.required());

            let mut labels: Vec<Step> =
                steps[roles.len() + 1..].iter().take(label_count).cloned().collect();
            labels.resize(label_count, None);

            let current_name = item.current_name().to_owned();
            address = address.join(Segment { written_name: name.clone(), current_name, labels });
            body = item.as_block().map(|block| block.body);

            roles.push(StepRole::Item(address.clone()));
            roles.extend((0..label_count).map(|_| StepRole::Label(address.clone())));
        }
        roles
    }

    fn is_renamed(&self, name: &str) -> bool {
        self.schema.renamed_names().contains(name)
    }

    /// Returns the declared items of a body and its variants.
    fn body(&mut self, id: Option<BodyId>) -> Rc<Cow<'a, Body>> {
        let schema = self.schema;
        let merged = || Rc::new(id.map_or_default(|id| schema.merged_body(id)));
        Rc::clone(self.bodies.entry(id).or_insert_with(merged))
    }

    /// Returns the names in [`Self::body`].
    fn members(&mut self, id: Option<BodyId>) -> Arc<HashSet<String>> {
        let body = self.body(id);
        let names = || Arc::new(body.items.iter().map(|item| item.name().to_string()).collect());
        Arc::clone(self.members.entry(id).or_insert_with(names))
    }
}

/// What a step means in the schema.
enum StepRole {
    /// The name of the item at this address.
    Item(Address),
    /// A label of the block at this address.
    Label(Address),
    Index,
}

fn segment(name: &Name<'_>, labels: &[Name<'_>], current_name: Option<&str>) -> Segment {
    Segment {
        written_name: name.text.to_string(),
        current_name: current_name.unwrap_or(&name.text).to_owned(),
        labels: labels.iter().map(|label| Some(label.text.to_string())).collect(),
    }
}

/// Returns the label of a `dynamic` block. If the schema doesn't declare that type, JSON shows it as a nested block.
fn dynamic_label<'b>(block: &'b Block<'b>, parent: &PendingBody<'_>) -> Option<&'b Name<'b>> {
    if block.block_type.text == "dynamic" {
        return block.labels.first();
    }

    let is_bare_dynamic = |it: &Arc<Segment>| it.written_name == "dynamic" && it.labels.is_empty();
    parent.address.0.last().is_some_and(is_bare_dynamic).then_some(&block.block_type)
}
