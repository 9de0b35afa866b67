//! Checks each built-in migration against the built-in schemas, and applies it to generated code.
//!
//! If `RF_MIGRATION_EXAMPLES` names a file, the results are written there for `judge.py`. This file is a
//! module of the library, since the rows are private.

use super::{Overrides, Project};
use crate::db::ParsedFile;
use crate::languages::lint_files::custom::BlockHeader;
use crate::languages::lint_files::migrations::{FILES, ItemChange, Migration, member_migrations};
use crate::providers::{
    CatalogOptions, DefinitionKind, Flags, MemberLeaf, ProviderCatalog, ProviderSchema,
    ProviderUpgrade, SchemaMember,
};
use crate::semantic::types::{CollectionKind, Type, infer_constant};
use crate::source::file_types::FileType;
use crate::syntax::document::Node;
use rayon::prelude::*;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The manual of the rows, which lists all of their arguments.
const FORMAT: &str = include_str!("../../src/migration/providers/README.md");

/// Maximum number of examples of one migration. A pattern can match hundreds of types.
const MAX_EXAMPLES: usize = 6;

/// Values for the references in examples, where a provider checks their form.
const REFERENCES: [(&str, &str); 4] = [
    (
        "azurerm_storage_account.other.id",
        "/subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/a/providers/Microsoft.Storage/storageAccounts/example",
    ),
    ("azuread_application.other.object_id", "00000000-0000-0000-0000-000000000000"),
    ("azuread_application.other.id", "/applications/00000000-0000-0000-0000-000000000000"),
    ("aws_cloudwatch_log_group.other.arn", "arn:aws:logs:eu-west-1:123456789012:log-group:example"),
];

/// A migration with the arguments that only tests read.
struct Row {
    migration: Migration,
    provider: &'static str,
    /// Source text for the body with the setting, and for the top-level block, in place of generated text.
    example: Option<String>,
    resource_example: String,
    is_unchecked: bool,
}

/// A body in the schema of one release that a migration is for.
#[derive(Clone)]
struct Place {
    release: ProviderUpgrade,
    schema: Arc<ProviderSchema>,
    block_type: &'static str,
    /// The definition, followed by the nested blocks.
    members: Vec<Arc<SchemaMember>>,
}

fn rows() -> Vec<Row> {
    let mut rows = Vec::new();
    for file in &FILES {
        let (migrations, errors) = file.read();
        assert_eq!(errors, [], "{}", file.address);

        let parsed = ParsedFile::new(file.text.into(), FileType::HCL);
        let releases = parsed.valid_document().unwrap().top_level();
        releases.iter().for_each(assert_documented);
        let blocks: Vec<_> =
            releases.iter().flat_map(|release| release.items().blocks("migration", 1)).collect();
        let names: BTreeSet<_> = migrations.iter().map(|migration| &migration.name).collect();
        assert_eq!(
            blocks.len(),
            names.len(),
            "{}: a row is invalid, or has the name of another",
            file.address
        );

        for (block, migration) in blocks.into_iter().zip(migrations) {
            let text = |name| Some(block.attribute(name)?.literal()?.text.into_owned());
            rows.push(Row {
                migration,
                provider: file.address,
                example: text("example"),
                resource_example: text("resource_example").unwrap_or_default(),
                is_unchecked: text("unchecked").is_some(),
            });
        }
    }
    rows
}

/// Fails for a misspelled argument, which the reader would ignore.
fn assert_documented(item: Node<'_>) {
    assert!(FORMAT.contains(&format!("`{}`", item.name())), "unknown item `{}`", item.name());
    item.items().iter().for_each(assert_documented);
}

fn short_name(address: &str) -> &str {
    address.rsplit('/').next().unwrap()
}

/// Returns the places of a migration in the newest release of a major version.
fn places(migration: &Migration, provider: &str, major: u64) -> Vec<Place> {
    let Some((release, schema)) = newest_release(provider, major) else { return Vec::new() };

    let mut found = Vec::new();
    for block_type in ["resource", "data", "provider"] {
        let kind = DefinitionKind::of_block(block_type).unwrap();
        if !leads_through(migration, &[BlockHeader::new(block_type, &[])]) {
            continue;
        }
        for name in schema.names(kind) {
            if leads_through(migration, &[header(block_type, name, provider)]) {
                let members = vec![schema.get(kind, name).unwrap()];
                Place {
                    release: release.clone(),
                    schema: Arc::clone(&schema),
                    block_type,
                    members,
                }
                .search(migration, &mut found);
            }
        }
    }
    found
}

fn newest_release(provider: &str, major: u64) -> Option<(ProviderUpgrade, Arc<ProviderSchema>)> {
    let path = std::path::absolute("/memory/main.tf").unwrap();
    let mut project = Project::in_memory(
        [(path.clone(), String::new())],
        Overrides { threads: 1, ..Overrides::default() },
    )
    .unwrap();

    // An export comes before newer bindings, since the judge needs the real provider.
    let exports = include_str!("../../src/providers/releases.txt")
        .lines()
        .filter_map(|line| line.split_once(' '));
    let version = exports
        .filter(|(name, _)| *name == short_name(provider))
        .find_map(|(_, all)| {
            all.split(' ').rfind(|version| version.starts_with(&format!("{major}.")))
        })
        .map_or_else(|| major.to_string(), str::to_owned);
    let upgrades = vec![ProviderUpgrade::parse(&format!("{provider}={version}")).unwrap()];
    project.load_providers(CatalogOptions { upgrades, ..CatalogOptions::default() }).ok()?;

    let files = project.workspace().files();
    let schema = ProviderCatalog::for_file(&path, files)
        .choose(provider, path.parent()?, files, Vec::new)
        .ok()?;
    Some((project.upgrades()[0].clone(), schema))
}

fn leads_through(migration: &Migration, headers: &[BlockHeader<'_>]) -> bool {
    migration.blocks.iter().any(|pattern| pattern.leads_through(headers))
}

fn header<'a>(block_type: &'a str, name: &'a str, provider: &'a str) -> BlockHeader<'a> {
    match block_type {
        "provider" => BlockHeader::new(block_type, &[short_name(provider)]),
        _ => BlockHeader::new(block_type, &[name, "a"]),
    }
}

impl Place {
    fn search(self, migration: &Migration, found: &mut Vec<Self>) {
        let mut headers =
            vec![header(self.block_type, &self.members[0].name, &self.release.address)];
        headers.extend(self.members[1..].iter().map(|member| BlockHeader::new(&member.name, &[])));

        if migration.is_for(&headers) {
            found.push(self.clone());
        }
        if leads_through(migration, &headers) {
            for member in self.body().members().iter().filter(|member| member.body().is_some()) {
                let mut inner = self.clone();
                inner.members.push(Arc::clone(member));
                inner.search(migration, found);
            }
        }
    }

    fn body(&self) -> &SchemaMember {
        self.members.last().unwrap()
    }

    fn path(&self) -> Vec<&str> {
        self.members.iter().map(|member| &*member.name).collect()
    }

    fn is_same(&self, other: &Self) -> bool {
        self.block_type == other.block_type && self.path() == other.path()
    }

    /// Returns a file whose first block has these `items` in this body, and the `outer` ones at its top.
    fn code(&self, items: &str, outer: &str) -> String {
        let path = self.path();
        let body = path[1..]
            .iter()
            .rfold(items.to_owned(), |inner, name| format!("{name} {{\n{inner}\n}}"));
        let labels = match self.block_type {
            "provider" => format!("{:?}", short_name(&self.release.address)),
            _ => format!("{:?} \"a\"", path[0]),
        };
        format!("{} {labels} {{\n{outer}\n{body}\n}}\n", self.block_type)
    }

    /// Returns a file that only reads the attribute `name` in this body.
    fn reference(&self, name: &str) -> String {
        let path = self.path();
        let prefix = if self.block_type == "data" { "data." } else { "" };
        let steps = [&path[1..], &[name]].concat().join("[0].");
        format!(
            "{} {:?} \"a\" {{}}\nlocals {{\nread = {prefix}{}.a.{steps}\n}}\n",
            self.block_type, path[0], path[0]
        )
    }
}

/// Returns the source of an old item that a change covers.
fn old_item(member: &SchemaMember, change: &ItemChange) -> String {
    if !member.is(Flags::BLOCK) {
        return format!("{} = {}", member.name, old_value(member, change, None));
    }

    let mut described = Vec::new();
    if let Some(body) = &change.body {
        described.extend(
            body.items
                .iter()
                .chain(body.variants.first().into_iter().flat_map(|first| &first.items)),
        );
    }

    let mut lines = Vec::new();
    for part in member.members() {
        let item = described.iter().find(|item| *item.name == *part.name);
        let is_required = part.is(Flags::REQUIRED) || part.min > 0;
        match item {
            Some(item)
                if is_required
                    || item.is_required
                    || item.change.paths(&item.name) != [&item.name] =>
            {
                lines.push(old_item(part, &item.change));
            }
            None if is_required => lines.push(old_item(part, &ItemChange::default())),
            _ => {}
        }
    }
    format!("{} {{\n{}\n}}", member.name, lines.join("\n"))
}

fn old_value(member: &SchemaMember, change: &ItemChange, rejected: Option<&String>) -> String {
    let rules = member.rules();
    let is_string = matches!(&member.leaf, MemberLeaf::Value(of) if *of == Type::STRING);
    let leaf = match (
        change.only.first().or(rejected),
        &change.reference,
        rules.and_then(|rules| rules.values.last()),
    ) {
        (Some(only), ..) if is_string => format!("{only:?}"),
        (Some(only), ..) => only.clone(),
        (_, Some(other), _) => format!("{}.other.{}", other.types[0], other.from),
        (_, _, Some(allowed)) => allowed.to_string(),
        _ if is_string => "\"example\"".to_owned(),
        _ if member.is_number() => {
            rules.and_then(|rules| rules.range.min).unwrap_or(0.0).max(2.0).to_string()
        }
        _ => "true".to_owned(),
    };

    member.layers.iter().rfold(leaf, |inner, layer| match layer {
        CollectionKind::Map => format!("{{ key = {inner} }}"),
        _ => format!("[{inner}]"),
    })
}

/// Returns the text after an upgrade from the release `old`, if that changes it.
fn upgraded(
    code: &str,
    old: &ProviderUpgrade,
    new: &ProviderUpgrade,
    migration: &Migration,
) -> Option<String> {
    let (name, source, version) = (short_name(&old.address), &old.address, &old.version);
    let requirement = format!("{name} = {{ source = {source:?}, version = \"{version}\" }}");
    let other = migration
        .change
        .reference
        .as_ref()
        .map(|other| format!("resource {:?} \"other\" {{}}", other.types[0]));
    let rest = format!(
        "terraform {{\nrequired_providers {{\n{requirement}\n}}\n}}\nvariable \"text\" {{}}\n{}\n",
        other.unwrap_or_default()
    );

    let directory = std::path::absolute("/memory").unwrap();
    let texts = [(directory.join("main.tf"), code.to_owned()), (directory.join("rest.tf"), rest)];
    let mut project =
        Project::in_memory(texts, Overrides { threads: 1, ..Overrides::default() }).unwrap();
    project
        .load_providers(CatalogOptions { upgrades: vec![new.clone()], ..CatalogOptions::default() })
        .unwrap();
    project
        .upgrade(crate::project::terraform::upgrade::ConstraintPolicy::Keep)
        .fixes
        .changes
        .pop()
        .map(|change| change.after.text)
}

/// Returns the items of a block, as the judge takes them.
fn body_as_json(block: Node<'_>) -> Value {
    let mut body = json!({});
    for item in block.items().iter() {
        // A `dynamic` block stands for one block with its content.
        if let (Some(name), Some(content)) = (item.label(), item.items().find("content")) {
            body[&*name.text] = json!([body_as_json(content)]);
            continue;
        }

        let known = REFERENCES.iter().find(|(reference, _)| *reference == item.word());
        body[&*item.name()] = match known {
            _ if item.is_block() => json!([body_as_json(item)]),
            Some((_, value)) => json!(value),
            None => value_as_json(&infer_constant(item).value),
        };
    }
    body
}

fn value_as_json(value: &Type) -> Value {
    match (value.items(), value.fields()) {
        (Some(items), _) => items.iter().map(value_as_json).collect(),
        (_, Some(fields)) => {
            fields.iter().map(|field| (&*field.name, value_as_json(&field.value))).collect()
        }
        // The written form of a password is redacted.
        _ if value.is_constant() => match value.text() {
            Some(text) if value.mask().is_some() => json!(text),
            _ => serde_json::from_str(&value.written()).expect("a constant is valid JSON"),
        },
        _ => json!("example"),
    }
}

fn first_block_as_json(code: &str) -> Value {
    let parsed = ParsedFile::new(code.into(), FileType::HCL);
    body_as_json(parsed.valid_document().unwrap().top_level().iter().next().unwrap())
}

impl Row {
    /// Returns the examples for the judge, or what is wrong with the row.
    fn check(&self) -> Result<Vec<Value>, String> {
        let migration = &self.migration;
        let major = migration.since.major;
        let mut all: Vec<_> = (major - 1..=major + 2)
            .flat_map(|major| places(migration, self.provider, major))
            .collect();
        if all.is_empty() && migration.identifier().is_some() {
            all = places(migration, "hashicorp/azurerm", 4);
            all.extend(places(migration, "hashicorp/kubernetes", 3));
        }

        let has_name = |name| all.iter().any(|place| place.body().get(name).is_some());
        if !self.is_unchecked
            && let Some(name) = migration.from.iter().find(|name| !has_name(name))
        {
            return Err(format!("no schema has `{name}`"));
        }
        if all.is_empty() || !self.has_replacement(&all) {
            return Err("no schema has the blocks or the replacement".to_owned());
        }
        if migration.is_by_hand || self.is_unchecked {
            return Ok(Vec::new());
        }

        let steps = self.steps(&all);
        if steps.is_empty() {
            return Err("no schema deprecates or lacks it".to_owned());
        }
        let results =
            steps.into_iter().take(MAX_EXAMPLES).map(|(name, old, new)| self.apply(name, old, new));
        results.filter_map(Result::transpose).collect()
    }

    fn has_replacement(&self, places: &[Place]) -> bool {
        places.iter().any(|place| {
            let Some(new) = self.migration.replacement(&place.members[0].name) else { return true };

            // A person can also move a setting to a block further out.
            let is_further_out = place.members.iter().any(|outer| outer.get(&new).is_some());
            if self.migration.is_by_hand && is_further_out {
                return true;
            }

            let schema = &place.schema;
            [DefinitionKind::Resource, DefinitionKind::Data]
                .iter()
                .any(|kind| schema.get(*kind, &new).is_some())
                || new
                    .split('.')
                    .try_fold(place.body(), |member, name| member.get(name).map(Arc::as_ref))
                    .is_some()
        })
    }

    /// Returns each old name with a place that has it, and the same place in the first release that reports it.
    fn steps<'p>(&'p self, all: &'p [Place]) -> Vec<(&'p str, &'p Place, &'p Place)> {
        let migration = &self.migration;
        let names = if migration.from.is_empty() {
            vec![""]
        } else {
            migration.from.iter().map(String::as_str).collect()
        };

        let mut steps: Vec<(&str, &Place, &Place)> = Vec::new();
        for new in all.iter().filter(|new| *new.release.version >= migration.since) {
            let before = all
                .iter()
                .rfind(|old| old.is_same(new) && old.release.version < new.release.version);
            for &name in &names {
                let former = before.and_then(|old| old.body().get(name));
                let old = match new.body().get(name) {
                    _ if name.is_empty() => new.body().is(Flags::DEPRECATED).then_some(new),
                    Some(_) if migration.default.is_some() || !migration.rejects.is_empty() => {
                        before
                    }
                    Some(member) if migration.identifier().is_some() => {
                        (!member.is(Flags::READ_ONLY | Flags::BLOCK)).then_some(new)
                    }
                    Some(member) if member.is(Flags::DEPRECATED) => Some(new),
                    Some(member) => before
                        .filter(|_| former.is_some_and(|former| has_other_form(former, member))),
                    None => before.filter(|_| former.is_some() && migration.identifier().is_none()),
                };

                let is_first =
                    steps.iter().all(|(other, _, place)| *other != name || !place.is_same(new));
                steps.extend(old.filter(|_| is_first).map(|old| (name, old, new)));
            }
        }
        steps
    }

    fn apply(&self, name: &str, old: &Place, new: &Place) -> Result<Option<Value>, String> {
        let migration = &self.migration;
        let member = old.body().get(name).filter(|_| migration.default.is_none());
        let is_read_only =
            member.into_iter().chain(&old.members).any(|member| member.is(Flags::READ_ONLY));
        let before = match member {
            // A conversion or removal of an attribute that is read only gives advice.
            _ if is_read_only
                && (!migration.change.keeps_value()
                    || migration.change.sibling(name).is_none()) =>
            {
                return Ok(None);
            }
            _ if is_read_only => old.reference(name),
            _ => {
                let generated = member.map(|member| match migration.rejects.first() {
                    Some(rejected) => {
                        format!("{name} = {}", old_value(member, &migration.change, Some(rejected)))
                    }
                    None => old_item(member, &migration.change),
                });
                old.code(
                    &self.example.clone().or(generated).unwrap_or_default(),
                    &self.resource_example,
                )
            }
        };

        // An identifier can be in the block of another provider.
        let own = newest_release(self.provider, migration.since.major).unwrap().0;
        let [from, to] =
            if migration.identifier().is_some() { [&own; 2] } else { [&old.release, &new.release] };

        // The made-up string can break a rule of the provider, which prevents the fix.
        let attempts = [before.clone(), before.replace("\"example\"", "var.text")];
        let fixed = attempts
            .iter()
            .filter_map(|code| upgraded(code, from, to, migration))
            .find(|after| self.is_done(name, after));
        let after = fixed.ok_or_else(|| format!("no fix for {} in:\n{before}", to.version))?;

        let is_judged = !is_read_only
            && !new.schema.is_from_bindings()
            && !name.is_empty()
            && migration.companion.is_none()
            && migration.identifier().is_none();
        let type_name =
            if old.block_type == "provider" { short_name(self.provider) } else { old.path()[0] };
        Ok(is_judged.then(|| {
            json!({
                "row": migration.name,
                "provider": short_name(self.provider),
                "kind": old.block_type,
                "type": type_name,
                "old_version": from.version.to_string(),
                "new_version": to.version.to_string(),
                "is_default": migration.default.is_some(),
                "before": first_block_as_json(&before),
                "after": first_block_as_json(&after),
            })
        }))
    }

    /// Checks whether a fixed text has the new names, or else lacks the old one. Other rows may have changed it.
    fn is_done(&self, name: &str, after: &str) -> bool {
        let has = |word| crate::text::find_word(after, word).is_some();
        match &self.migration.change.paths(name)[..] {
            _ if name.is_empty() => true,
            [] => !has(name),
            paths => paths.iter().flat_map(|path| path.split('.')).all(has),
        }
    }
}

fn has_other_form(old: &SchemaMember, new: &SchemaMember) -> bool {
    let flags = [Flags::ATTRIBUTE, Flags::BLOCK, Flags::READ_ONLY];
    old.layers != new.layers || flags.iter().any(|flag| old.is(*flag) != new.is(*flag))
}

/// Adds the paths of the members of `old` that `new` lacks, and that no migration has advice for.
fn add_without_row(
    provider: &ProviderSchema,
    kind: DefinitionKind,
    path: &[&str],
    (old, new): (&SchemaMember, Option<&SchemaMember>),
    found: &mut Vec<String>,
) {
    let Some(new) = new else {
        return found.extend(
            member_migrations(provider.address(), kind, path)
                .is_empty()
                .then(|| format!("{kind:?} {}", path.join("."))),
        );
    };
    for member in old.members() {
        let pair = (&**member, new.get(&member.name).map(Arc::as_ref));
        add_without_row(provider, kind, &[path, &[&*member.name]].concat(), pair, found);
    }
}

#[test]
fn all_names_that_azurerm_5_removes_have_rows() {
    let [old, new] = [4, 5].map(|major| newest_release("hashicorp/azurerm", major).unwrap().1);
    let mut found = Vec::new();
    for kind in [DefinitionKind::Configuration, DefinitionKind::Resource, DefinitionKind::Data] {
        for name in old.names(kind) {
            add_without_row(
                &new,
                kind,
                &[name],
                (&old.get(kind, name).unwrap(), new.get(kind, name).as_deref()),
                &mut found,
            );
        }
    }
    assert_eq!(found, [""; 0]);
}

#[test]
#[ignore = "slow: lints and fixes an example of each migration"]
fn all_rows_fit_the_schemas_and_fix_their_examples() {
    let rows = rows();
    let results: Vec<_> = rows.par_iter().map(Row::check).collect();

    let mut examples = Vec::new();
    let mut failures = Vec::new();
    for (row, result) in rows.iter().zip(results) {
        match result {
            Ok(more) => examples.extend(more.iter().map(Value::to_string)),
            Err(reason) => {
                failures.push(format!("{} {}: {reason}", row.provider, row.migration.name));
            }
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));

    if let Some(path) = std::env::var_os("RF_MIGRATION_EXAMPLES") {
        std::fs::write(path, examples.join("\n")).unwrap();
    }
}
