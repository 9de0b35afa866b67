//! Completion and hover in rules and policies. The model cannot be used for them, since it leaves out
//! blocks with syntax errors.

mod known_rules;
mod queries;
mod schema_hover;
mod strings;
mod symbol_hover;
mod target_hover;
mod targets;

use super::Rootform;
use crate::db::ParsedFile;
use crate::languages::interface::Analyzer;
use crate::languages::interface::editor::{
    CursorArgument, CursorBlock, EditorCursor, ForeignNames, LanguageEditor,
};
use crate::languages::rootform::builtins::{OWNER, REACHABLE_KINDS};
use crate::languages::rootform::evidence::{DialectProviders, TypeDefinition, type_at, type_kind};
use crate::languages::rootform::grammar::MATCH_KINDS;
use crate::languages::rootform::model::EmissionKind;
use crate::providers::DefinitionKind;
use crate::semantic::types::{FunctionTable, ObjectField, Type, infer_constant};
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::HashSet;
use std::path::PathBuf;
use std::sync::LazyLock;

/// The functions of assertions.
static FUNCTIONS: LazyLock<FunctionTable> =
    LazyLock::new(|| FunctionTable::new(&[include_str!("functions.txt")]));

impl LanguageEditor for Rootform {
    fn functions(&self, cursor: &EditorCursor<'_>) -> Option<&'static FunctionTable> {
        if cursor.block_types() == ["policy"] { Some(&FUNCTIONS) } else { None }
    }

    fn hover(&self, cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
        let name_hover = symbol_hover::hover(cursor).or_else(|| schema_hover::hover(cursor));
        match (name_hover, target_hover::hover(cursor)) {
            (Some((text, span)), Some((rules, _))) => Some((format!("{text}\n\n{rules}"), span)),
            (name_hover, target_hover) => name_hover.or(target_hover),
        }
    }

    fn labels(&self, cursor: &EditorCursor<'_>, header: &CursorBlock) -> Vec<String> {
        if !is_link(cursor, &header.block_type) || !header.labels.is_empty() {
            return Vec::new();
        }
        Vec::from_iter(strings::link_labels(cursor, &header.block_type))
    }

    fn completes_required_items(&self, cursor: &EditorCursor<'_>, block_type: &str) -> bool {
        is_link(cursor, block_type)
    }

    fn values(&self, cursor: &EditorCursor<'_>, attribute: &str) -> Option<Vec<String>> {
        let names = match (&cursor.block_types()[..], attribute) {
            ([.., "rule" | "member", "match"], "type") => strings::type_names(cursor)?,
            (["rule", "identity" | "endpoint"], "attributes") => strings::attribute_names(cursor)?,
            (["policy", "target"], "dialects") => strings::dialect_names(cursor),
            _ => return None,
        };
        Some(names.iter().map(|name| format!("\"{name}\"")).collect())
    }

    fn foreign_names(&self, cursor: &EditorCursor<'_>) -> ForeignNames {
        let mut values = vec!["null"];
        if matches!(cursor.block_types()[..], [.., "rule" | "member", "match"]) {
            values.extend(MATCH_KINDS.iter().filter(|kind| !REACHABLE_KINDS.contains(kind)));
        }
        ForeignNames { values, ..ForeignNames::default() }
    }

    fn fits_position(
        &self,
        name: &str,
        attribute: &str,
        argument: Option<CursorArgument<'_>>,
    ) -> bool {
        if attribute != "assert" {
            return true;
        }

        // `context` in `rf.context.network`
        let kind = name.split('.').nth(1);
        let is_query = matches!(name, "contexts" | "relations" | "contributions");
        match argument.map(|argument| (argument.function, argument.index)) {
            None => kind.is_none() && !is_query,
            Some(("exists" | "length", _)) => is_query,
            Some(("contexts", 0)) => kind == Some("context"),
            Some(("relations", 0)) => kind == Some("relation"),
            Some(_) => matches!(kind, Some("concept" | "rule")),
        }
    }

    fn likely_references(
        &self,
        cursor: &EditorCursor<'_>,
        attribute: &str,
        argument: Option<CursorArgument<'_>>,
    ) -> HashSet<String> {
        let references = match argument {
            Some(argument) => queries::linked_references(cursor, argument),
            None if attribute == "to" => targets::fitting_references(cursor),
            None => None,
        };
        references.unwrap_or_default()
    }

    fn placeholder(&self, cursor: &EditorCursor<'_>, attribute: &str) -> Option<&'static str> {
        let block = cursor.blocks.last()?;
        Some(match (block.block_type.as_str(), attribute) {
            // A link has either a label or `as`.
            ("context", "as") if block.labels.is_empty() => "context.name",
            ("relation", "as") if block.labels.is_empty() => "relation.name",
            (_, "to") => "concept.name",
            (_, "via") => "source.name",
            (_, "on_null" | "on_empty") => "\"indeterminate\"",
            (_, "by") => "target.id",
            (_, "strategy") => "\"exact\"",
            (_, "attributes") => "[\"id\"]",
            ("provider", "version") => "\">= 1.0.0\"",
            (_, "version") => "\"0.1.0\"",
            (_, "assert") => "exists(contexts(rf.context.network))",
            (_, "type" | "message") => "\"\"",
            _ => return None,
        })
    }

    fn type_of(&self, cursor: &EditorCursor<'_>, source: &str) -> Option<Type> {
        match source {
            "target" => target_type(cursor),
            "member" => earlier_members_type(cursor),
            _ => {
                let providers = dialect_providers(cursor)?;
                let SchemaPath { definition, path, .. } =
                    SchemaPath::resolve(cursor, source, &providers)?;
                type_at(&definition.schema, path)
            }
        }
    }
}

/// Checks whether a block of this type is a link if it is written at the cursor.
fn is_link(cursor: &EditorCursor<'_>, block_type: &str) -> bool {
    cursor.block_types() == ["rule"] && EmissionKind::from_word(block_type).is_some()
}

/// Splits `a.b.c` into `a` and `b.c`.
fn split_first_name(path: &str) -> (&str, &str) {
    path.split_once('.').unwrap_or((path, ""))
}

/// A path such as `source.vpc_config[0]`, with the schema of its first name.
struct SchemaPath<'p, 's> {
    definition: TypeDefinition<'p>,
    kind: DefinitionKind,
    /// The steps in the schema: `vpc_config[0]`.
    path: &'s str,
}

impl<'p, 's> SchemaPath<'p, 's> {
    /// Finds the schema of a `traversal` that starts with `source`, `member.NAME` or `provider`.
    fn resolve(
        cursor: &EditorCursor<'_>,
        traversal: &'s str,
        providers: &'p DialectProviders,
    ) -> Option<Self> {
        let (root, rest) = split_first_name(traversal);
        let (member, path) = match root {
            "source" | "provider" => (enclosing_member(cursor), rest),
            "member" => {
                let (member, path) = split_first_name(rest);
                (Some(member), path)
            }
            _ => return None,
        };

        let MatchTarget { mut kind, type_name } = match_target(cursor, member)?;
        let mut definition = providers.definitions(kind, &type_name?).pop()?;
        if root == "provider" {
            kind = DefinitionKind::Configuration;
            definition.schema = definition.provider.get(kind, "")?;
        }
        Some(Self { definition, kind, path })
    }
}

/// Returns an object with the identities of the rules that the emission at the cursor can refer to.
fn target_type(cursor: &EditorCursor<'_>) -> Option<Type> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let rule = last_before_cursor(cursor, file.document()?.top_level().blocks("rule", 1))?;
    let emission = last_before_cursor(cursor, rule.items().iter())?;
    let target = emission.attribute("to")?;

    let mut attributes = Vec::new();
    visit_rules_for(cursor, target.word(), |rule| attributes.extend(identity_attributes(rule)));
    Some(object_with_fields(attributes))
}

/// Returns the strings in `identity { attributes = […] }`.
fn identity_attributes(rule: Node<'_>) -> Vec<String> {
    let Some(list) =
        rule.items().blocks("identity", 0).find_map(|block| block.attribute("attributes"))
    else {
        return Vec::new();
    };
    infer_constant(list).value.parts().filter_map(Type::as_str).map(str::to_owned).collect()
}

/// Returns an object with the members that are above the cursor.
fn earlier_members_type(cursor: &EditorCursor<'_>) -> Option<Type> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let rule = last_before_cursor(cursor, file.document()?.top_level().blocks("rule", 1))?;

    let names = rule
        .items()
        .blocks("composition", 0)
        .flat_map(|composition| composition.items().blocks("member", 1))
        .filter(|member| (member.extent().end as usize) < cursor.offset)
        .filter_map(label_of)
        .collect();
    Some(object_with_fields(names))
}

fn object_with_fields(names: Vec<String>) -> Type {
    Type::object(names.into_iter().map(|name| ObjectField::new(name, Type::UNKNOWN)))
}

fn label_of(block: Node<'_>) -> Option<String> {
    Some(block.label()?.text.into_owned())
}

/// Returns the last of some blocks that starts before the cursor.
fn last_before_cursor<'t>(
    cursor: &EditorCursor<'_>,
    blocks: impl Iterator<Item = Node<'t>>,
) -> Option<Node<'t>> {
    blocks.take_while(|block| block.header().start as usize <= cursor.offset).last()
}

/// Visits the rules of the dialect at the cursor that a reference names, or that have the concept that it names.
fn visit_rules_for(cursor: &EditorCursor<'_>, reference: &str, mut visit: impl FnMut(Node<'_>)) {
    let reference = without_dialect(reference);
    let rule_name = reference.strip_prefix("rule.");

    for path in dialect_files(cursor) {
        let file = cursor.files.get::<ParsedFile>(&path);
        let Some(document) = file.document() else { continue };

        for rule in document.top_level().blocks("rule", 1) {
            let has_concept = rule
                .attribute("as")
                .is_some_and(|concept| without_dialect(concept.word()) == reference);
            let has_name = rule.label().is_some_and(|label| rule_name == Some(&label.text));
            if has_concept || has_name {
                visit(rule);
            }
        }
    }
}

/// Turns `aws.rule.subnet` into `rule.subnet`. A reference to a built-in symbol keeps its owner.
fn without_dialect(reference: &str) -> &str {
    match reference.split_once('.') {
        Some((owner, rest)) if owner != OWNER && rest.contains('.') => rest,
        _ => reference,
    }
}

/// Returns the files of the source root at the cursor, or else the file at the cursor.
fn dialect_files(cursor: &EditorCursor<'_>) -> Vec<PathBuf> {
    match Rootform.unit_of(&cursor.path, cursor.files) {
        Some(unit) => Rootform.members(&unit, cursor.files),
        None => vec![cursor.path.clone()],
    }
}

fn dialect_providers(cursor: &EditorCursor<'_>) -> Option<DialectProviders> {
    let unit = Rootform.unit_of(&cursor.path, cursor.files)?;
    Some(DialectProviders::new(Rootform.providers(&unit, cursor.files)))
}

/// Returns the name of the member in whose `match` block the cursor is.
fn enclosing_member<'a>(cursor: &'a EditorCursor<'_>) -> Option<&'a str> {
    let [_rule, _composition, member, _match] = &cursor.blocks[..] else { return None };
    Some(member.labels.first()?)
}

/// The `kind` and the `type` in a `match` block.
struct MatchTarget {
    kind: DefinitionKind,
    /// `None` if the type is missing or is not a string yet.
    type_name: Option<String>,
}

/// Reads the `match` block of the rule at the cursor, or of one of its members.
fn match_target(cursor: &EditorCursor<'_>, member: Option<&str>) -> Option<MatchTarget> {
    let file = cursor.files.get::<ParsedFile>(&cursor.path);
    let document = file.document()?;

    let rules = document.top_level().blocks("rule", 1);
    let rule = rules.take_while(|rule| rule.extent().start as usize <= cursor.offset).last()?;
    let owner = match member {
        Some(name) => find_member(rule, name)?,
        None => rule,
    };
    let match_block = owner.items().blocks("match", 0).next()?;

    let string_value = |name: &str| {
        Some(match_block.attribute(name)?.value()?.string(document.text())?.text.into_owned())
    };
    Some(MatchTarget {
        kind: type_kind(string_value("kind").as_deref())?,
        type_name: string_value("type"),
    })
}

fn find_member<'t>(rule: Node<'t>, name: &str) -> Option<Node<'t>> {
    let composition = rule.items().blocks("composition", 0).next()?;
    let mut members = composition.items().blocks("member", 1);
    members.find(|member| member.label().is_some_and(|label| label.text == name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::languages::rootform::grammar::STRUCTURE;
    use crate::schema::Item;

    #[test]
    fn each_block_and_attribute_has_a_description() {
        let mut bodies = vec![STRUCTURE.file];
        while let Some(body) = bodies.pop() {
            for item in &STRUCTURE.schema.body(body).items {
                let description = match item {
                    Item::Attribute(attribute) => &attribute.rules.as_ref().unwrap().description,
                    Item::Block(block) => {
                        bodies.push(block.body);
                        &block.rules.as_ref().unwrap().description
                    }
                };
                assert!(description.is_some(), "{}", item.name());
            }
        }
    }

    #[test]
    fn each_function_has_a_description() {
        for function in FUNCTIONS.signatures() {
            assert!(function.description.is_some(), "{}", function.name);
        }
    }
}
