//! The format of the tables of built-in dialects, which `generator.rs` writes.
//!
//! ```text
//! commit 4a74b4a72822c2dfa930b31a542ca12cc5c22bed
//! provider acme/cloud
//!
//! concept queue
//! context ownership
//! relation reads
//!
//! rule queue resource cloud_queue concept.queue
//!   context rf.context.network rf.concept.subnet single
//!   relation relation.reads rule.topic single never-absent
//!   contribution concept.queue
//!   identity provider id name
//! rule topic data cloud_topic - conditional
//!   member resource cloud_topic_policy
//! ```
//!
//! The `provider` lines come before the first blank line. A `rule` line has the name, the `kind` and the `type` of the
//! `match` block, the concept or `-`, and `conditional` if there is a `where`. The indented lines belong to that rule:
//! its links, the scope and the attributes of its identity, and the members of its composition. After the `to` of a
//! link, `single` means that it can't have several values, and `never-absent` that it can't be absent.

use crate::languages::rootform::builtins;
use crate::languages::rootform::model::EmissionKind;
use crate::languages::rootform::typing::SymbolKind;
use crate::text::table_rows;

pub(super) const SINGLE: &str = "single";
pub(super) const NEVER_ABSENT: &str = "never-absent";

/// The facts about a built-in dialect.
#[derive(Default)]
pub(crate) struct DialectTable {
    /// The concepts, contexts and relations.
    pub(crate) definitions: Vec<TableSymbol<'static>>,
    pub(crate) rules: Vec<TableRule>,
}

pub(crate) struct TableRule {
    pub(crate) name: &'static str,
    /// `resource` or `data`.
    pub(crate) kind: &'static str,
    pub(crate) type_name: &'static str,
    pub(crate) concept: Option<TableSymbol<'static>>,
    /// Whether the rule has a `where`. The condition itself is not known.
    pub(crate) is_conditional: bool,
    pub(crate) has_composition: bool,
    /// The attributes of its identity.
    pub(crate) identity: Option<Vec<&'static str>>,
    pub(crate) links: Vec<TableLink>,
}

pub(crate) struct TableLink {
    pub(crate) kind: EmissionKind,
    /// The context or the relation. A contribution has neither.
    pub(crate) symbol: Option<TableSymbol<'static>>,
    pub(crate) to: TableSymbol<'static>,
    /// Whether its `via` is known to be a single value.
    pub(crate) is_single: bool,
    /// Whether a null or empty `via` leaves it indeterminate, and no `prefix` can rule a value out.
    pub(crate) is_never_absent: bool,
}

/// A symbol such as `concept.queue` or `rf.concept.subnet`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct TableSymbol<'a> {
    /// `None` for a symbol of the dialect itself.
    pub(crate) owner: Option<&'a str>,
    pub(crate) kind: SymbolKind,
    pub(crate) name: &'a str,
}

impl DialectTable {
    /// Parses a table. The tests parse all tables, so an invalid line cannot reach a user.
    pub(super) fn parse(text: &'static str) -> Self {
        let mut table = Self::default();
        for line in table_rows(text) {
            let entry = parse_line(line);
            match (entry, table.rules.last_mut()) {
                (Some(TableLine::Header), _) => {}
                (Some(TableLine::Definition(symbol)), _) => table.definitions.push(symbol),
                (Some(TableLine::Rule(rule)), _) => table.rules.push(rule),
                (Some(TableLine::Link(link)), Some(rule)) => rule.links.push(link),
                (Some(TableLine::Identity(identity)), Some(rule)) => rule.identity = Some(identity),
                (Some(TableLine::Member), Some(rule)) => rule.has_composition = true,
                _ => panic!("invalid line in the table of a built-in dialect: {line}"),
            }
        }
        table
    }
}

/// Returns the addresses of the providers in the text of a table.
pub(super) fn providers(text: &str) -> impl Iterator<Item = &str> {
    let header = text.lines().take_while(|line| !line.is_empty());
    header.filter_map(|line| line.strip_prefix("provider "))
}

enum TableLine {
    /// `commit` or `provider`.
    Header,
    Definition(TableSymbol<'static>),
    Rule(TableRule),
    Link(TableLink),
    Identity(Vec<&'static str>),
    Member,
}

fn parse_line(line: &'static str) -> Option<TableLine> {
    let words: Vec<&str> = line.split_ascii_whitespace().collect();
    if line.starts_with(' ') { parse_part_of_rule(&words) } else { parse_top_level(&words) }
}

fn parse_top_level(words: &[&'static str]) -> Option<TableLine> {
    match *words {
        ["commit" | "provider", _] => Some(TableLine::Header),
        ["rule", name, kind, type_name, concept, ref flags @ ..] => {
            let concept = if concept == "-" { None } else { Some(TableSymbol::parse(concept)?) };
            let is_conditional = match flags {
                [] => false,
                ["conditional"] => true,
                _ => return None,
            };
            Some(TableLine::Rule(TableRule {
                name,
                kind,
                type_name,
                concept,
                is_conditional,
                has_composition: false,
                identity: None,
                links: Vec::new(),
            }))
        }
        [kind, name] => {
            let kind = SymbolKind::from_word(kind)?;
            Some(TableLine::Definition(TableSymbol { owner: None, kind, name }))
        }
        _ => None,
    }
}

fn parse_part_of_rule(words: &[&'static str]) -> Option<TableLine> {
    match *words {
        ["identity", "provider" | "global", ref attributes @ ..] => {
            Some(TableLine::Identity(attributes.to_vec()))
        }
        ["member", _kind, _type_name] => Some(TableLine::Member),
        ["contribution", to, ref flags @ ..] => {
            parse_link(EmissionKind::Contribution, None, to, flags)
        }
        [kind, symbol, to, ref flags @ ..] => {
            parse_link(EmissionKind::from_word(kind)?, Some(TableSymbol::parse(symbol)?), to, flags)
        }
        _ => None,
    }
}

fn parse_link(
    kind: EmissionKind,
    symbol: Option<TableSymbol<'static>>,
    to: &'static str,
    flags: &[&str],
) -> Option<TableLine> {
    if !flags.iter().all(|flag| [SINGLE, NEVER_ABSENT].contains(flag)) {
        return None;
    }
    Some(TableLine::Link(TableLink {
        kind,
        symbol,
        to: TableSymbol::parse(to)?,
        is_single: flags.contains(&SINGLE),
        is_never_absent: flags.contains(&NEVER_ABSENT),
    }))
}

impl<'a> TableSymbol<'a> {
    pub(super) const fn concept_of_rf(name: &'a str) -> Self {
        Self { owner: Some(builtins::OWNER), kind: SymbolKind::Concept, name }
    }

    fn parse(text: &'a str) -> Option<Self> {
        let (prefix, name) = text.rsplit_once('.')?;
        let (owner, kind) = match prefix.split_once('.') {
            Some((owner, kind)) => (Some(owner), kind),
            None => (None, prefix),
        };
        Some(Self { owner, kind: SymbolKind::from_word(kind)?, name })
    }

    /// Returns the reference by which a policy names this symbol in the table of `dialect`.
    pub(crate) fn qualified(self, dialect: &str) -> String {
        format!("{}.{}.{}", self.owner.unwrap_or(dialect), self.kind.word(), self.name)
    }
}
