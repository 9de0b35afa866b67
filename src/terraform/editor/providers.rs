//! What editors show of the schemas of providers.

use super::module_of;
use crate::analysis::editor::{Cursor, Header, PluginFunction};
use crate::providers::{Kind, Member, Provider, flag};
use crate::schema::Item;
use crate::span::Span;
use crate::terraform::model::{Definition, FileDefinitions, FileReferences, SymbolKind};
use crate::terraform::providers::Providers;
use std::sync::Arc;

/// The type of a resource, or the configuration of a provider.
struct Subject {
    provider: Arc<Provider>,
    kind: Kind,
    member: Arc<Member>,
}

impl Subject {
    fn new(cursor: &Cursor<'_>, local: &str, kind: Kind, label: &str) -> Option<Self> {
        let provider = Providers::new(&module_of(cursor), cursor.files).get(local)?;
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
            definition.provider_name()?,
            kind,
            definition.symbol.type_name().unwrap_or_default(),
        )
    }

    /// Returns the subject whose body contains the cursor, and the number of blocks up to its own.
    fn around(cursor: &Cursor<'_>) -> Option<(Self, usize)> {
        let skipped = usize::from(cursor.blocks.first()?.block_type == "check");
        let outer = cursor.blocks.get(skipped)?;
        let kind = Kind::of_block(&outer.block_type)?;
        let label = outer.labels.first()?;
        let file = cursor.files.get::<FileDefinitions>(&cursor.path);
        // A block that is not closed yet can end before the cursor.
        let definition =
            file.definitions.iter().find(|definition| definition.span.contains(cursor.offset));
        let local = definition
            .and_then(|definition| definition.provider_name())
            .or(label.split('_').next())?;
        Some((Self::new(cursor, local, kind, label)?, skipped + 1))
    }

    /// Returns the member that defines the body at the cursor. The subject is `depth` blocks deep.
    fn nested(&self, cursor: &Cursor<'_>, depth: usize) -> Option<&Member> {
        let block_types = cursor.generated_block_types();
        let member = block_types
            .get(depth..)?
            .iter()
            .try_fold(&self.member, |member, name| member.get(name))?;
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
pub(super) fn items(cursor: &Cursor<'_>) -> Option<Vec<Item>> {
    let (subject, depth) = Subject::around(cursor)?;
    Some(subject.nested(cursor, depth)?.described_items())
}

/// Returns the types of resources or of `dynamic` blocks, or the names of providers.
pub(super) fn labels(cursor: &Cursor<'_>, header: &Header) -> Option<Vec<String>> {
    if !header.labels.is_empty() {
        return None;
    }
    if header.block_type == "dynamic" {
        let block_type = |item| match item {
            Item::Block(block) => Some(block.block_type.to_string()),
            Item::Attribute(_) => None,
        };
        return Some(items(cursor)?.into_iter().filter_map(block_type).collect());
    }
    let kind = Kind::of_block(&header.block_type)?;
    let module = module_of(cursor);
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
        all.iter().flat_map(|provider| provider.names(kind)).map(str::to_owned).collect();
    types.sort();
    types.dedup();
    Some(types)
}

/// Returns the functions of the providers that the module requires.
pub(super) fn functions(cursor: &Cursor<'_>) -> Vec<PluginFunction> {
    let module = module_of(cursor);
    let mut providers = Providers::new(&module, cursor.files);
    let mut all = Vec::new();
    for local in module.requirements.declared.keys() {
        let Some(provider) = providers.get(local) else { continue };
        let names = provider.names(Kind::Function).into_iter();
        for function in names.filter_map(|name| provider.get(Kind::Function, name)) {
            let name = format!("provider::{local}::{}", function.name);
            let parameters: Vec<&str> =
                function.members().iter().skip(1).map(|member| &*member.name).collect();
            all.push(PluginFunction { label: format!("{name}({})", parameters.join(", ")), name });
        }
    }
    all.sort_by(|a, b| a.name.cmp(&b.name));
    all
}

/// Returns what `ignore_changes` can contain.
pub(super) fn ignorable(cursor: &Cursor<'_>) -> Vec<String> {
    let subject = Subject::around(cursor);
    let members = subject.iter().flat_map(|(subject, _)| subject.member.members());
    let names = members.filter(|member| !member.is(flag::READ_ONLY)).map(|member| &*member.name);
    ["all"].into_iter().chain(names).map(str::to_owned).collect()
}

/// Describes the resource type, argument or attribute whose name is at the cursor.
pub(super) fn hover(cursor: &Cursor<'_>) -> Option<(String, Span)> {
    let text = cursor.files.text(&cursor.path)?;
    let word = word_at(&text, cursor.offset)?;
    let file = cursor.files.get::<FileDefinitions>(&cursor.path);
    let description = match file
        .definitions
        .iter()
        .find(|definition| definition.header.contains(cursor.offset))
    {
        Some(definition) => {
            let subject = Subject::of(cursor, definition)?;
            subject.describe(&subject.member.notes())
        }
        None => describe_reference(cursor, &text, word)
            .or_else(|| describe_item(cursor, &text, word))?,
    };
    Some((description, word))
}

fn word_at(text: &str, offset: usize) -> Option<Span> {
    let is_name_part = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-');
    let (before, after) = text.split_at_checked(offset)?;
    let start = before.trim_end_matches(is_name_part).len();
    let end = text.len() - after.trim_start_matches(is_name_part).len();
    (start < end).then(|| Span::new(start, end))
}

/// Describes the resource or the attribute that a reference selects with `word`.
fn describe_reference(cursor: &Cursor<'_>, text: &str, word: Span) -> Option<String> {
    let module = module_of(cursor);
    let file = cursor.files.get::<FileReferences>(&cursor.path);
    let earlier = file.references.iter().filter(|reference| reference.span.start <= word.start);
    earlier.rev().find_map(|reference| {
        let names = attributes(
            text.get(reference.span.end as usize..word.end as usize).unwrap_or_default(),
        )?;
        let subject = Subject::of(cursor, module.symbol(&reference.symbol.address)?)?;
        let member = names.iter().try_fold(&subject.member, |member, name| member.get(name))?;
        Some(subject.describe(&member.notes()))
    })
}

/// Describes the argument or the block whose name is `word`.
fn describe_item(cursor: &Cursor<'_>, text: &str, word: Span) -> Option<String> {
    let (subject, depth) = Subject::around(cursor)?;
    let member = subject.nested(cursor, depth)?.get(&text[word.range()])?;
    // The notes of the other members are shown as those of items.
    let notes = if member.is(flag::READ_ONLY) { member.notes() } else { String::new() };
    let starts_item =
        text[..word.start as usize].trim_end_matches([' ', '\t']).ends_with(['\n', '{']);
    starts_item.then(|| subject.describe(&notes))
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
