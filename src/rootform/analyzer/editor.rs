//! Completion and hover in rules and policies. The model cannot be used for them, since it leaves out
//! what has syntax errors.

use super::Rootform;
use crate::analysis::Analyzer;
use crate::analysis::editor::{Cursor, Editor};
use crate::analysis::symbols::occurrences;
use crate::db::ParsedFile;
use crate::providers::Kind;
use crate::rootform::builtins::OWNER;
use crate::rootform::evidence::{Providers, type_at, type_kind};
use crate::rootform::typing::SymbolKind;
use crate::span::Span;
use crate::symbol::Occurrence;
use crate::syntax::document::{Item, Node};
use crate::text::listed;
use crate::types::{Field, Functions, Type, infer_constant};
use std::sync::LazyLock;

/// The functions of assertions.
static FUNCTIONS: LazyLock<Functions> = LazyLock::new(|| {
    Functions::new(&["\
exists(facts: any) -> bool
length(facts: any) -> number
contexts(context: any, [concept_or_rule]: any) -> any
relations(relation: any, [concept_or_rule]: any) -> any
contributions(concept_or_rule: any) -> any"])
});

impl Editor for Rootform {
    fn functions(&self, cursor: &Cursor<'_>) -> Option<&'static Functions> {
        (cursor.block_types() == ["policy"]).then(|| &*FUNCTIONS)
    }

    fn hover(&self, cursor: &Cursor<'_>) -> Option<(String, Span)> {
        let all = occurrences(&cursor.path, cursor.files);
        let Occurrence { symbol, name, .. } =
            all.into_iter().find(|found| found.name.contains(cursor.offset))?;
        let kind = SymbolKind::from_word(symbol.kind)
            .filter(|_| symbol.owner.as_deref() == Some(OWNER))?;
        if !kind.built_in().contains(&&*symbol.name) {
            return None;
        }

        let reference = format!("{OWNER}.{}.{}", symbol.kind, symbol.name);
        let mut text = format!(
            "```hcl\n{reference}\n```\n\nBuilt-in {}, which all dialects and policies share.",
            symbol.kind
        );

        let rules = rules_for(cursor, &reference, |rule| {
            rule.label().map(|name| name.text.into_owned()).into_iter().collect()
        });
        if !rules.is_empty() {
            let names: Vec<&str> = rules.iter().map(String::as_str).collect();
            text = format!("{text}\n\nRules for it in this dialect: {}", listed(&names, "and"));
        }
        Some((text, name))
    }

    fn values(&self, cursor: &Cursor<'_>, attribute: &str) -> Option<Vec<String>> {
        if attribute != "type"
            || !matches!(cursor.block_types()[..], [.., "rule" | "member", "match"])
        {
            return None;
        }

        let (providers, (kind, _)) = (providers(cursor)?, matched(cursor, member(cursor))?);
        let names = providers.known.iter().flat_map(|provider| provider.names(kind));
        let mut names: Vec<_> = names.map(|name| format!("\"{name}\"")).collect();
        names.sort_unstable();
        names.dedup();
        Some(names)
    }

    fn type_of(&self, cursor: &Cursor<'_>, source: &str) -> Option<Type> {
        let (root, path) = source.split_once('.').unwrap_or((source, ""));
        let (member, path) = match root {
            "target" if path.is_empty() => return target(cursor),
            "member" if path.is_empty() => return earlier_members(cursor),
            "source" | "provider" => (member(cursor), path),
            "member" => {
                path.split_once('.').map_or((Some(path), ""), |(name, rest)| (Some(name), rest))
            }
            _ => return None,
        };

        let (providers, (kind, name)) = (providers(cursor)?, matched(cursor, member)?);
        let (provider, mut start) = providers.definitions(kind, &name?).pop()?;
        if root == "provider" {
            start = provider.get(Kind::Configuration, "")?;
        }
        type_at(&start, path)
    }
}

fn with_fields(names: Vec<String>) -> Type {
    Type::object(names.into_iter().map(|name| Field::new(name, Type::UNKNOWN)))
}

/// Returns the last of some blocks that starts before the cursor.
fn last_before<'t>(
    cursor: &Cursor<'_>,
    blocks: impl Iterator<Item = Node<'t>>,
) -> Option<Node<'t>> {
    blocks.take_while(|block| block.header().start as usize <= cursor.offset).last()
}

/// Returns an object with the identities of the rules that the emission at the cursor can refer to.
fn target(cursor: &Cursor<'_>) -> Option<Type> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let rule = last_before(cursor, file.document()?.top_level().blocks("rule", 1))?;
    let emission = last_before(cursor, rule.items().iter())?;
    let identities = |rule: Node<'_>| {
        let list =
            rule.items().blocks("identity", 0).find_map(|block| block.attribute("attributes"));
        let names = list.map_or(Type::UNKNOWN, |list| infer_constant(list).of);
        names.parts().filter_map(Type::as_str).map(str::to_owned).collect()
    };
    Some(with_fields(rules_for(cursor, emission.attribute("to")?.word(), identities)))
}

/// Returns an object with the members that are above the cursor.
fn earlier_members(cursor: &Cursor<'_>) -> Option<Type> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let rule = last_before(cursor, file.document()?.top_level().blocks("rule", 1))?;
    let members =
        rule.items().blocks("composition", 0).flat_map(|block| block.items().blocks("member", 1));
    let earlier = members.filter(|member| (member.extent().end as usize) < cursor.offset);
    Some(with_fields(
        earlier.filter_map(|member| Some(member.label()?.text.into_owned())).collect(),
    ))
}

/// Returns what `read` finds in the rules of the dialect that a reference names, or that have its concept.
fn rules_for(
    cursor: &Cursor<'_>,
    reference: &str,
    read: impl Fn(Node<'_>) -> Vec<String>,
) -> Vec<String> {
    /// Removes the name of the own dialect.
    fn local(reference: &str) -> &str {
        match reference.split_once('.') {
            Some((owner, rest)) if owner != OWNER && rest.contains('.') => rest,
            _ => reference,
        }
    }

    let Cursor { path, files, .. } = cursor;
    let wanted = local(reference);
    let is_wanted = |rule: &Node<'_>| {
        rule.attribute("as").is_some_and(|concept| local(concept.word()) == wanted)
            || rule.label().is_some_and(|name| wanted.strip_prefix("rule.") == Some(&name.text))
    };

    let unit = Rootform.unit_of(path, *files);
    let mut found = Vec::new();
    for path in unit.map_or(vec![path.clone()], |unit| Rootform.members(&unit, *files)) {
        let file = files.get::<ParsedFile>(&path);
        let rules =
            file.document().into_iter().flat_map(|document| document.top_level().blocks("rule", 1));
        found.extend(rules.filter(is_wanted).flat_map(&read));
    }
    found
}

fn providers(Cursor { path, files, .. }: &Cursor<'_>) -> Option<Providers> {
    Some(Providers::new(Rootform.providers(&Rootform.unit_of(path, *files)?, *files)))
}

/// Returns the name of the member in whose `match` block the cursor is.
fn member<'a>(cursor: &'a Cursor<'_>) -> Option<&'a str> {
    let [_, _, member, _] = &cursor.blocks[..] else { return None };
    Some(member.labels.first()?)
}

/// Returns the kind and the type that the rule at the cursor matches, or one of its members.
fn matched(cursor: &Cursor<'_>, member: Option<&str>) -> Option<(Kind, Option<String>)> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let document = file.document()?;
    let blocks = |body, block_type: &'static str| {
        document.plain_items(body).into_iter().filter_map(move |item| match item {
            Item::Block(block) if block.block_type.text == block_type => Some(block),
            _ => None,
        })
    };

    let mut block =
        blocks(document.root(), "rule").rfind(|rule| rule.span.start as usize <= cursor.offset)?;
    if member.is_some() {
        let mut members = blocks(blocks(block.body, "composition").next()?.body, "member");
        block = members
            .find(|candidate| candidate.labels.first().map(|label| &*label.text) == member)?;
    }

    let values = document.values(blocks(block.body, "match").next()?.body);
    let string = |wanted: &str| {
        let (_, value) = values.iter().find(|(name, _)| name.text == wanted)?;
        Some(value.string(document.text())?.text.into_owned())
    };
    Some((type_kind(string("kind").as_deref())?, string("type")))
}
