//! The hover text for a rule, and for a symbol that is built in and so has no definition to show.

use super::known_rules::KnownRule;
use super::{label_of, visit_rules_for};
use crate::languages::interface::editor::EditorCursor;
use crate::languages::interface::symbols::{Occurrence, Symbol};
use crate::languages::interface::symbols::{home, is_external, occurrences};
use crate::languages::rootform::analyzer::dialects::DialectSet;
use crate::languages::rootform::analyzer::roots::{EnclosingRoot, RootManifest, SourceRoot};
use crate::languages::rootform::built_in_dialects::{
    BuiltInDialect, RELEASE, TableRule, TableSymbol,
};
use crate::languages::rootform::builtins::OWNER;
use crate::languages::rootform::root::Root;
use crate::languages::rootform::typing::SymbolKind;
use crate::quoting::{code_block, code_span};
use crate::span::Span;
use crate::text::listed_in_markdown;

/// Describes the symbol at the cursor.
pub(super) fn hover(cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
    let Occurrence { symbol, name: span, .. } = occurrences(&cursor.path, cursor.files)
        .into_iter()
        .find(|occurrence| occurrence.name.contains(cursor.offset))?;

    let paragraphs = if symbol.owner.as_deref() == Some(OWNER) {
        describe_shared_symbol(&symbol, cursor)?
    } else {
        describe_built_in_symbol(&symbol, cursor)
            .or_else(|| describe_written_rule(&symbol, cursor))?
    };
    Some((paragraphs.join("\n\n"), span))
}

/// Describes a symbol of `rf`, such as `rf.concept.subnet`.
fn describe_shared_symbol(symbol: &Symbol, cursor: &EditorCursor<'_>) -> Option<Vec<String>> {
    let kind = SymbolKind::from_word(symbol.kind)?;
    if !kind.built_in().contains(&symbol.name.as_str()) {
        return None;
    }

    let reference = format!("{OWNER}.{}.{}", symbol.kind, symbol.name);
    let mut paragraphs = vec![
        code_block(&reference),
        format!("Built-in {}, which all dialects and policies share.", symbol.kind),
    ];

    let mut own_rules = Vec::new();
    visit_rules_for(cursor, &reference, |rule| own_rules.extend(label_of(rule)));
    if !own_rules.is_empty() {
        paragraphs.push(format!(
            "Rules for it in this dialect: {}",
            listed_in_markdown(&own_rules, "and")
        ));
    }

    let own_dialect = EnclosingRoot::of_file(&cursor.path, cursor.files)
        .and_then(|root| cursor.files.get::<RootManifest>(&root).name.clone());
    let other_rules: Vec<String> = KnownRule::all(cursor)
        .into_iter()
        .filter(|rule| rule.concept.as_ref() == Some(&reference))
        .filter(|rule| own_rules.is_empty() || Some(&rule.dialect) != own_dialect.as_ref())
        .map(|rule| rule.name)
        .collect();
    if !other_rules.is_empty() {
        let place = if own_rules.is_empty() { "" } else { " in other dialects" };
        paragraphs
            .push(format!("Rules for it{place}: {}", listed_in_markdown(&other_rules, "and")));
    }
    Some(paragraphs)
}

/// Describes a symbol such as `aws.rule.subnet`, unless a dialect with the name of its owner is available.
fn describe_built_in_symbol(symbol: &Symbol, cursor: &EditorCursor<'_>) -> Option<Vec<String>> {
    let dialect = BuiltInDialect::named(symbol.owner.as_deref()?)?;
    if DialectSet::defines(&cursor.path, dialect.name, cursor.files) {
        return None;
    }

    let kind = SymbolKind::from_word(symbol.kind)?;
    let symbol = TableSymbol { owner: None, kind, name: &symbol.name };
    let table = dialect.table();
    let mut paragraphs =
        vec![code_block(&symbol.qualified(dialect.name)), format!("Built into {RELEASE}.")];

    if kind == SymbolKind::Rule {
        let rule = table.rules.iter().find(|rule| rule.name == symbol.name)?;
        paragraphs.extend(describe_rule(
            rule.name,
            dialect.root(),
            dialect.name,
            rule.is_conditional,
        )?);
    } else if table.definitions.contains(&symbol) {
        paragraphs.extend(describe_uses(symbol, &table.rules));
    } else {
        return None;
    }
    Some(paragraphs)
}

/// Describes a rule in the repository. The server shows its header before this text.
fn describe_written_rule(symbol: &Symbol, cursor: &EditorCursor<'_>) -> Option<Vec<String>> {
    if symbol.kind != SymbolKind::Rule.word() {
        return None;
    }

    let directory = home(&cursor.path, symbol, cursor.files).filter(|home| !is_external(home))?;
    let dialect = cursor.files.get::<RootManifest>(&directory).name.clone()?;
    describe_rule(&symbol.name, &cursor.files.get::<SourceRoot>(&directory).root, &dialect, false)
}

/// Returns one paragraph for the `match` block of a rule, one for its concept and one for each link.
///
/// The `root` of a built-in dialect lacks the conditions, so its table has to say whether the rule `has_condition`.
fn describe_rule(
    name: &str,
    root: &Root,
    dialect: &str,
    has_condition: bool,
) -> Option<Vec<String>> {
    let (_, rule) = root
        .all_rules()
        .find(|(_, rule)| rule.name.as_ref().is_some_and(|own| *own.name == *name))?;
    let KnownRule { concept, links, .. } = KnownRule::of(rule, dialect)?;

    let mut paragraphs = Vec::new();
    if let Some(matching) = &rule.matching {
        let condition =
            if has_condition || matching.test.is_some() { ", under a condition" } else { "" };
        let header = code_span(&format!("{} \"{}\"", matching.kind, matching.of_type));
        paragraphs.push(format!("Matches {header}{condition}."));
    }
    paragraphs.extend(concept.map(|concept| format!("Assigns {}.", code_span(&concept))));
    paragraphs.extend(links.into_iter().map(|link| match link.symbol {
        Some(symbol) => format!("Links to {} as {}.", code_span(&link.to), code_span(&symbol)),
        None => format!("Contributes to {}.", code_span(&link.to)),
    }));
    Some(paragraphs)
}

/// Lists the rules that assign a concept, or that have a link for a context or a relation.
fn describe_uses(symbol: TableSymbol<'_>, rules: &[TableRule]) -> Option<String> {
    let uses_symbol = |rule: &&TableRule| {
        rule.concept == Some(symbol) || rule.links.iter().any(|link| link.symbol == Some(symbol))
    };

    let names: Vec<&str> = rules.iter().filter(uses_symbol).map(|rule| rule.name).collect();
    if names.is_empty() {
        return None;
    }
    Some(format!("Rules for it: {}", listed_in_markdown(&names, "and")))
}
