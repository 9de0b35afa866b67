//! The hover text for a symbol of a built-in dialect, which has no definition that could be shown.

use super::dialects::DialectSet;
use crate::analysis::editor::EditorCursor;
use crate::rootform::built_in_dialects::{BuiltInDialect, RELEASE, TableRule, TableSymbol};
use crate::rootform::typing::SymbolKind;
use crate::symbol::Symbol;
use crate::text::listed;

/// Describes a symbol such as `aws.rule.subnet`, unless a dialect with the name of its owner is available.
pub(super) fn describe_symbol(symbol: &Symbol, cursor: &EditorCursor<'_>) -> Option<String> {
    let dialect = BuiltInDialect::named(symbol.owner.as_deref()?)?;
    if DialectSet::defines(&cursor.path, dialect.name, cursor.files) {
        return None;
    }

    let kind = SymbolKind::from_word(symbol.kind)?;
    let symbol = TableSymbol { owner: None, kind, name: &symbol.name };
    let table = dialect.table();

    let mut paragraphs = vec![
        format!("```hcl\n{}\n```", symbol.qualified(dialect.name)),
        format!("Built into {RELEASE}."),
    ];
    if kind == SymbolKind::Rule {
        let rule = table.rules.iter().find(|rule| rule.name == symbol.name)?;
        paragraphs.extend(describe_rule(rule, dialect.name));
    } else if table.definitions.contains(&symbol) {
        paragraphs.extend(describe_uses(symbol, &table.rules));
    } else {
        return None;
    }
    Some(paragraphs.join("\n\n"))
}

/// Returns one paragraph for the `match` block of a rule, one for its concept and one for each link.
fn describe_rule(rule: &TableRule, dialect: &str) -> Vec<String> {
    let condition = if rule.is_conditional { ", under a condition" } else { "" };
    let mut paragraphs =
        vec![format!("Matches `{} \"{}\"`{condition}.", rule.kind, rule.type_name)];

    if let Some(concept) = rule.concept {
        paragraphs.push(format!("Assigns `{}`.", concept.qualified(dialect)));
    }
    for link in &rule.links {
        let to = link.to.qualified(dialect);
        paragraphs.push(match link.symbol {
            Some(symbol) => format!("Links to `{to}` as `{}`.", symbol.qualified(dialect)),
            None => format!("Contributes to `{to}`."),
        });
    }
    paragraphs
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
    Some(format!("Rules for it: {}", listed(&names, "and")))
}
