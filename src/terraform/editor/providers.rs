//! What editors show of the schemas of providers.

use crate::analysis::editor::{Cursor, Header};
use crate::providers::{Kind, Member, Provider, flag};
use crate::schema::Item;
use crate::span::Span;
use crate::terraform::providers::{Providers, local_name};
use crate::terraform::{Definition, Index, ModuleFiles, SymbolKind, module_directory};
use std::sync::Arc;

fn module(cursor: &Cursor<'_>) -> Arc<ModuleFiles> {
    cursor.files.get(module_directory(&cursor.path))
}

/// The type of a resource, or the configuration of a provider.
struct Subject {
    provider: Arc<Provider>,
    kind: Kind,
    member: Arc<Member>,
}

impl Subject {
    fn new(cursor: &Cursor<'_>, local: &str, kind: Kind, label: &str) -> Option<Self> {
        let provider = Providers::new(&module(cursor), cursor.files).get(local)?;
        let member = provider.get(kind, if kind == Kind::Configuration { "" } else { label })?;
        Some(Self { provider, kind, member })
    }

    fn of(cursor: &Cursor<'_>, definition: &Definition) -> Option<Self> {
        let kind = match definition.symbol.kind {
            SymbolKind::Data => Kind::Data,
            SymbolKind::Ephemeral => Kind::Ephemeral,
            SymbolKind::Provider => Kind::Configuration,
            _ => Kind::Resource,
        };
        Self::new(
            cursor,
            local_name(definition)?,
            kind,
            definition.symbol.type_name().unwrap_or_default(),
        )
    }

    /// Returns the subject whose body contains the cursor, and the blocks in it around the cursor.
    fn around<'c>(cursor: &'c Cursor<'_>) -> Option<(Self, &'c [Header])> {
        let skipped = usize::from(cursor.blocks.first()?.block_type == "check");
        let (outer, inner) = cursor.blocks[skipped..].split_first()?;
        let (kind, label) = (Kind::of_block(&outer.block_type)?, outer.labels.first()?);
        let index = cursor.files.get::<Index>(&cursor.path);
        // A block that is not closed yet can end before the cursor.
        let definition =
            index.names.definitions.iter().find(|it| it.span.range().contains(&cursor.offset));
        let local = definition.and_then(local_name).or(label.split('_').next())?;
        Some((Self::new(cursor, local, kind, label)?, inner))
    }

    /// Returns the member that defines the innermost of some nested blocks.
    fn nested(&self, blocks: &[Header]) -> Option<&Member> {
        let (mut member, mut blocks) = (&self.member, blocks.iter());
        while let Some(block) = blocks.next() {
            let mut name = &block.block_type;
            if name == "dynamic" {
                blocks.next().filter(|inner| inner.block_type == "content")?;
                name = block.labels.first()?;
            }
            member = member.get(name)?;
        }
        Some(member)
    }

    /// Returns `notes`, followed by the name of the schema with a link to the documentation.
    fn describe(&self, notes: &str) -> String {
        let url = self.provider.documentation(self.kind, &self.member.name);
        let link = url.map(|url| format!(": [documentation]({url})")).unwrap_or_default();
        format!("{notes}\n\n`{}`{link}", self.provider.label).trim_start().to_owned()
    }
}

/// Returns the arguments and blocks that the provider defines for the body at the cursor.
pub(crate) fn items(cursor: &Cursor<'_>) -> Option<Vec<Item>> {
    let (subject, blocks) = Subject::around(cursor)?;
    Some(subject.nested(blocks)?.described_items())
}

/// Returns the types of resources or of `dynamic` blocks, or the names of providers.
pub(crate) fn labels(cursor: &Cursor<'_>, header: &Header) -> Option<Vec<String>> {
    if !header.labels.is_empty() {
        return None;
    }
    if header.block_type == "dynamic" {
        let blocks = items(cursor)?.into_iter().filter(|item| item.key().0);
        return Some(blocks.map(|block| block.key().1.to_string()).collect());
    }
    let (kind, module) = (Kind::of_block(&header.block_type)?, module(cursor));
    let mut providers = Providers::new(&module, cursor.files);
    let mut names = providers.names();
    if kind == Kind::Configuration {
        return Some(names.into_iter().filter(|name| !name.is_empty()).collect());
    }
    // A provider need not be declared: the start of the type selects it.
    let text = cursor.files.text(&cursor.path)?;
    let written = text.get(..cursor.offset)?.rsplit('"').next()?.split('_').next()?;
    names.extend([written, "terraform"].map(str::to_owned));
    let all: Vec<_> = names.iter().filter_map(|name| providers.get(name)).collect();
    let mut types: Vec<String> =
        all.iter().flat_map(|it| it.names(kind)).map(str::to_owned).collect();
    types.sort();
    types.dedup();
    Some(types)
}

/// Returns what `ignore_changes` can contain.
pub(crate) fn ignorable(cursor: &Cursor<'_>) -> Vec<String> {
    let subject = Subject::around(cursor);
    let members = subject.iter().flat_map(|(subject, _)| subject.member.members());
    let names = members.filter(|member| !member.is(flag::READ_ONLY)).map(|member| &*member.name);
    ["all"].into_iter().chain(names).map(str::to_owned).collect()
}

/// Describes the resource type, argument or attribute whose name is at the cursor.
pub(crate) fn hover(cursor: &Cursor<'_>) -> Option<(String, Span)> {
    let is_name = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-');
    let (text, index) = (cursor.files.text(&cursor.path)?, cursor.files.get::<Index>(&cursor.path));
    let (before, after) = text.split_at_checked(cursor.offset)?;
    let (before, after) = (before.trim_end_matches(is_name), after.trim_start_matches(is_name));
    let word =
        Some(Span::new(before.len(), text.len() - after.len())).filter(|it| it.start < it.end)?;
    let mut definitions = index.names.definitions.iter();
    if let Some(definition) = definitions.find(|it| it.header.range().contains(&cursor.offset)) {
        let subject = Subject::of(cursor, definition)?;
        return Some((subject.describe(&subject.member.notes()), word));
    }
    let module = module(cursor);
    let earlier = index.names.references.iter().filter(|it| it.span.start <= word.start);
    let of_reference = earlier.rev().find_map(|reference| {
        let path = text.get(reference.span.end as usize..word.end as usize).unwrap_or_default();
        let names = attributes(path)?;
        let subject =
            Subject::of(cursor, module.module().symbol(&reference.symbol.address)?.first)?;
        let member = names.iter().try_fold(&subject.member, |member, name| member.get(name))?;
        Some(subject.describe(&member.notes()))
    });
    let of_item = || {
        let (subject, blocks) = Subject::around(cursor)?;
        let member = subject.nested(blocks)?.get(&text[word.range()])?;
        // The other members are described as items.
        let notes = if member.is(flag::READ_ONLY) { member.notes() } else { String::new() };
        let is_item = before.trim_end_matches([' ', '\t']).ends_with(['\n', '{']);
        is_item.then(|| subject.describe(&notes))
    };
    of_reference.or_else(of_item).map(|text| (text, word))
}

/// Returns the names in a path such as `[0].a[*].b`, or `None` if the text is not a path.
fn attributes(mut path: &str) -> Option<Vec<&str>> {
    let mut names = Vec::new();
    while !path.is_empty() {
        if let Some(index) = path.strip_prefix('[') {
            path = index.split_once(']')?.1;
            continue;
        }
        let step = path.strip_prefix('.')?;
        path = step.trim_start_matches(|c: char| c.is_alphanumeric() || "_-*".contains(c));
        names.extend(
            step.starts_with(char::is_alphabetic).then(|| &step[..step.len() - path.len()]),
        );
    }
    Some(names)
}
