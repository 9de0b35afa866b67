//! The JSON Schema of `rf-lint.toml`, for completion and validation in editors. It must match what
//! [`super::decode`] accepts. The lints and groups are passed by the caller.

use super::decode::settings::{self, Setting};
use super::lints::FIX;
use super::{OptionDefault, OptionEntry};
use crate::diagnostic::Level;
use serde::Serialize;
use serde_json::{Map, Value, json};
use std::ops::RangeInclusive;

/// A lint or group, whose level can be set.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Leveled<'a> {
    /// The name in `[lints]`.
    pub(crate) name: &'a str,
    /// A short description.
    pub(crate) about: &'a str,
    /// Whether its level is always deny.
    pub(crate) fixed: bool,
    /// The options that can be set in addition to the level.
    pub(crate) options: &'a [OptionEntry],
}

/// Returns the JSON Schema (draft 7) for a program with these lints and groups.
pub(crate) fn json_schema(leveled: &[Leveled<'_>]) -> Value {
    let built_in = json!({"lints": {"$ref": "#/definitions/built-in"}});

    let mut schema = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": super::FILE_NAME,
        "description": "Settings for `rf`.",
        "type": "object",
        "additionalProperties": false,
        "properties": {
            "required-version": string("The required `rf` version, like `>= 0.1`."),
            "extend": string("Another configuration file to inherit settings from."),
            "custom-lints": described("Files that define custom lints.", strings()),
            "files": table("Which files to check and format.", settings::FILES),
            "fmt": fmt(),
            "lints": described("Levels and options for lints and groups.", lints()),
            "link": table("The Rootform dialects that your policies can refer to.", settings::LINK),
            "schema": schemas(),
            "schema-map": string_map(
                "Maps a URL prefix to a local directory. Schemas under that URL are read from the directory.",
            ),
            "terraform": table("Terraform and OpenTofu.", settings::TERRAFORM),
            "overrides": overrides(),
        },
        // Without `extend` and `custom-lints`, only the names of built-in lints are valid.
        "if": {"properties": {"extend": false, "custom-lints": {"maxItems": 0}}},
        "then": {"allOf": [
            {"properties": built_in},
            {"properties": {"overrides": {"items": {"properties": built_in}}}},
        ]},
        "definitions": definitions(leveled),
    });
    add_examples(&mut schema);
    schema
}

fn add_examples(schema: &mut Value) {
    let examples: Map<String, Value> =
        serde_json::from_str(include_str!("examples.json")).expect("the examples are valid JSON");
    for (key, example) in examples {
        if let Some(setting) = find_setting(schema, &key) {
            setting["examples"] = json!([example]);
        }
    }
}

/// Returns the part of the `schema` for a dotted `key`, such as `fmt.style` or `lints.near-limit.percent`.
fn find_setting<'s>(schema: &'s mut Value, key: &str) -> Option<&'s mut Value> {
    if let Some((lint, option)) = key.strip_prefix("lints.").and_then(|rest| rest.split_once('.')) {
        let pointer = format!("/definitions/lints/properties/{lint}/anyOf/1/properties/{option}");
        return schema.pointer_mut(&pointer);
    }

    key.split('.').try_fold(schema, |parent, name| {
        let table = if parent["type"] == "array" { parent.get_mut("items")? } else { parent };
        table.get_mut("properties")?.get_mut(name)
    })
}

fn fmt() -> Value {
    table("What `rf fmt` changes besides spaces and indentation.", settings::FMT)
}

fn schemas() -> Value {
    let properties = json!({
        "files": described("The files that the schema applies to.", globs()),
        "path": string("The schema document."),
    });
    array_of_tables("Schemas for other HCL files.", &["files", "path"], properties)
}

pub(super) fn environments() -> Value {
    let description = "The environments in which root modules are run. Paths and values can use the \
                       placeholders `{name}`, `{module}` and `{directory}`.";
    let properties = json!({
        "modules": described("The root module directories.", globs()),
        "names": described("The environment names.", strings()),
        "var-files": described("Variable files. Later files take precedence.", strings()),
        "workspace": string("The value of `terraform.workspace`."),
        "variables": {"type": "object", "description": "Values that take precedence over the files."},
    });
    array_of_tables(description, &["modules", "names"], properties)
}

fn overrides() -> Value {
    let properties = json!({
        "files": described("The files to override. A directory name without wildcards covers everything in it.", globs()),
        "lints": described("Lint levels and options for these files.", lints()),
        "fmt": fmt(),
    });

    let mut overrides = array_of_tables(
        "Different settings for certain files. Later overrides take precedence.",
        &["files"],
        properties,
    );
    overrides["items"]["anyOf"] = json!([{"required": ["lints"]}, {"required": ["fmt"]}]);
    overrides
}

/// Returns the parts of the schema that `$ref` refers to.
fn definitions(leveled: &[Leveled<'_>]) -> Value {
    let names: Vec<&str> = leveled.iter().map(|lint| lint.name).collect();
    let lints: Map<_, _> =
        leveled.iter().map(|lint| (lint.name.to_owned(), lint_setting(lint))).collect();

    json!({
        "built-in": {"propertyNames": {"enum": names}},
        "fix": boolean("Whether the fixes are offered and applied.", true),
        "globs": strings(),
        "level": level(&Level::ALL),
        "lints": {
            "type": "object",
            "additionalProperties": {"anyOf": [{"$ref": "#/definitions/level"}, {"type": "object"}]},
            "properties": lints,
        },
    })
}

/// Returns the schema for the setting of a lint or group: a level, or a table with a level and options.
fn lint_setting(lint: &Leveled<'_>) -> Value {
    let level = if lint.fixed {
        level(&[Level::Deny, Level::Forbid])
    } else {
        json!({"$ref": "#/definitions/level"})
    };

    let mut properties = Map::new();
    properties.insert("level".to_owned(), level.clone());
    properties.insert(FIX.to_owned(), json!({"$ref": "#/definitions/fix"}));
    for entry in lint.options {
        properties.insert(entry.name.to_owned(), option(entry));
    }

    let table = json!({
        "type": "object",
        "additionalProperties": false,
        "properties": properties,
    });
    json!({"description": lint.about, "anyOf": [level, table]})
}

fn option(entry: &OptionEntry) -> Value {
    match &entry.default {
        OptionDefault::Integer { value, within } => integer(entry.about, within, value),
        OptionDefault::OneOf { value, among: [] } => json!({
            "type": "string",
            "default": value,
            "description": entry.about,
        }),
        OptionDefault::OneOf { value, among } => one_of(entry.about, among, value),
    }
}

fn level(levels: &[Level]) -> Value {
    let names: Vec<_> = levels.iter().map(|level| level.name()).collect();
    json!({"type": "string", "enum": names})
}

pub(super) fn strings() -> Value {
    json!({"type": "array", "items": {"type": "string"}})
}

pub(super) fn globs() -> Value {
    json!({"$ref": "#/definitions/globs"})
}

fn lints() -> Value {
    json!({"$ref": "#/definitions/lints"})
}

/// Adds a description to `value`. Descriptions next to a `$ref` are ignored, so the reference is
/// wrapped.
pub(super) fn described(description: &str, value: Value) -> Value {
    let mut value = if value.get("$ref").is_some() { json!({"allOf": [value]}) } else { value };
    value["description"] = description.into();
    value
}

pub(super) fn boolean(description: &str, default: bool) -> Value {
    json!({"type": "boolean", "description": description, "default": default})
}

pub(super) fn string(description: &str) -> Value {
    json!({"type": "string", "description": description})
}

pub(super) fn string_map(description: &str) -> Value {
    json!({"type": "object", "description": description, "additionalProperties": {"type": "string"}})
}

pub(super) fn integer<T: Serialize>(
    description: &str,
    within: &RangeInclusive<T>,
    default: &T,
) -> Value {
    described(
        description,
        json!({"type": "integer", "minimum": within.start(), "maximum": within.end(), "default": default}),
    )
}

pub(super) fn one_of(description: &str, words: &[&str], default: &str) -> Value {
    json!({"enum": words, "description": description, "default": default})
}

pub(super) fn some_of(description: &str, words: &[&str], default: &[&str]) -> Value {
    json!({"type": "array", "items": {"enum": words}, "description": description, "default": default})
}

fn table<T, R>(description: &str, settings: &[Setting<T, R>]) -> Value {
    let properties: Map<_, _> =
        settings.iter().map(|setting| (setting.key.to_owned(), (setting.schema)())).collect();
    described(
        description,
        json!({"type": "object", "additionalProperties": false, "properties": properties}),
    )
}

fn array_of_tables(description: &str, required_keys: &[&str], properties: Value) -> Value {
    let mut items =
        json!({"type": "object", "additionalProperties": false, "required": required_keys});
    items["properties"] = properties;
    json!({"description": description, "type": "array", "items": items})
}
