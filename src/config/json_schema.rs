//! The JSON Schema of `rf-lint.toml`, for completion and validation in editors. It must match what
//! [`super::decode`] accepts. The lints and groups are passed by the caller.

use super::decode::ALL_LANGUAGES;
use super::lints::FIX;
use super::style::{
    DEFAULT_LINE_WIDTH, LINE_WIDTHS, SORTABLE_BLOCKS, SORTABLE_BODIES, STYLE_NAMES,
};
use super::{FmtSettings, LinkSettings, OptionDefault, OptionEntry};
use crate::diagnostic::Level;
use crate::source::file_types;
use serde_json::{Map, Value, json};

/// A lint or group, whose level can be set.
#[derive(Clone, Copy, Debug)]
pub struct Leveled<'a> {
    /// The name in `[lints]`.
    pub name: &'a str,
    /// A short description.
    pub about: &'a str,
    /// Whether its level is always deny.
    pub fixed: bool,
    /// The options that can be set in addition to the level.
    pub options: &'a [OptionEntry],
}

/// Returns the JSON Schema (draft 7) for a program with these lints and groups.
pub fn json_schema(leveled: &[Leveled<'_>]) -> Value {
    let built_in = json!({"lints": {"$ref": "#/definitions/built-in"}});

    json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": super::FILE_NAME,
        "description": "Settings for `rf`.",
        "type": "object",
        "additionalProperties": false,
        "properties": {
            "required-version": {
                "type": "string",
                "description": "The required `rf` version, like `>= 0.1`.",
            },
            "extend": {
                "type": "string",
                "description": "Another configuration file to inherit settings from.",
            },
            "custom-lints": described("Files that define custom lints.", strings()),
            "files": files(),
            "fmt": fmt(),
            "lints": described("Levels and options for lints and groups.", lints()),
            "link": link(),
            "schema": schemas(),
            "schema-map": {
                "description": "Maps a URL prefix to a local directory. Schemas under that URL are read from the directory.",
                "type": "object",
                "additionalProperties": {"type": "string"},
            },
            "terraform": terraform(),
            "overrides": overrides(),
        },
        // Without `extend` and `custom-lints`, only the names of built-in lints are valid.
        "if": {"properties": {"extend": false, "custom-lints": {"maxItems": 0}}},
        "then": {"allOf": [
            {"properties": built_in},
            {"properties": {"overrides": {"items": {"properties": built_in}}}},
        ]},
        "definitions": definitions(leveled),
    })
}

fn files() -> Value {
    let mut languages = file_types::names();
    languages.insert(0, ALL_LANGUAGES);

    let properties = json!({
        "include": described("Files to read as HCL, in addition to the ones that are recognized by name.", globs()),
        "markdown": boolean("Also check and format the HCL code blocks in Markdown files.", false),
        "exclude": described("Files and directories to skip.", globs()),
        "languages": described("The languages to check and format.", json!({
            "type": "array",
            "items": {"enum": languages},
            "default": [ALL_LANGUAGES],
        })),
    });
    table("Which files to check and format.", properties)
}

fn fmt() -> Value {
    let defaults = FmtSettings::default();
    let properties = json!({
        "style": {
            "enum": STYLE_NAMES,
            "default": STYLE_NAMES[0],
            "description": "`full` also splits long lines, and makes commas and blank lines consistent.",
        },
        "line-width": {
            "type": "integer",
            "minimum": LINE_WIDTHS.start(),
            "maximum": LINE_WIDTHS.end(),
            "default": DEFAULT_LINE_WIDTH,
            "description": "The length at which the full style wraps lines.",
        },
        "order": boolean("In Rootform, put blocks and attributes in the language's order.", defaults.order),
        "literals": boolean("In Rootform, write constant strings as direct literals, and numbers like `2.0` as integers.", defaults.literals),
        "blank-lines": {
            "type": "boolean",
            "description": "In Rootform, put blank lines around blocks. If this is not set, `rf` only does so in the blocks that it reorders.",
        },
        "canonical-json": boolean("Also write `*.rf.json` files in the canonical form.", false),
        "terraform-order": boolean("Sort the items in Terraform blocks.", false),
        "sort-attributes": described("Sort the attributes in these Terraform blocks by name.", json!({
            "type": "array",
            "items": {"enum": SORTABLE_BODIES},
            "default": [],
        })),
        "sort-blocks": described("Sort these top-level Terraform blocks by name.", json!({
            "type": "array",
            "items": {"enum": SORTABLE_BLOCKS},
            "default": [],
        })),
    });
    table("What `rf fmt` changes besides spaces and indentation.", properties)
}

fn link() -> Value {
    let properties = json!({
        "dialects": described("Directories that contain dialects.", strings()),
        "complete": boolean(
            "Whether `dialects` lists all dialects. A reference to any other dialect is then an error.",
            LinkSettings::default().complete,
        ),
    });
    table("The Rootform dialects that your policies can refer to.", properties)
}

fn schemas() -> Value {
    let properties = json!({
        "files": described("The files that the schema applies to.", globs()),
        "path": {"type": "string", "description": "The schema document."},
    });
    array_of_tables("Schemas for other HCL files.", &["files", "path"], properties)
}

fn terraform() -> Value {
    let properties = json!({
        "tool": {"enum": ["terraform", "opentofu"], "description": "The tool that runs the modules."},
        "version": {"type": "string", "description": "The tool's version, like `1.12`."},
        "generated-files": described("Files that your build generates inside modules.", globs()),
        "source-map": {
            "type": "object",
            "additionalProperties": {"type": "string"},
            "description": "Maps a remote module's source to its directory in your repository.",
        },
        "environments": environments(),
        "provider-schemas": described(
            "Files with the output of `terraform providers schema -json`.",
            json!({"anyOf": [{"type": "string"}, strings()]}),
        ),
        "builtin-providers": boolean("Use the built-in provider schemas.", true),
    });
    table("Terraform and OpenTofu.", properties)
}

fn environments() -> Value {
    let description = "The environments in which root modules are run. Paths and values can use the \
                       placeholders `{name}`, `{module}` and `{directory}`.";
    let properties = json!({
        "modules": described("The root module directories.", globs()),
        "names": described("The environment names.", strings()),
        "var-files": described("Variable files. Later files take precedence.", strings()),
        "workspace": {"type": "string", "description": "The value of `terraform.workspace`."},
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
        "level": level(&[Level::Allow, Level::Warn, Level::Deny]),
        "lints": {
            "type": "object",
            "additionalProperties": {"anyOf": [{"$ref": "#/definitions/level"}, {"type": "object"}]},
            "properties": lints,
        },
    })
}

/// Returns the schema for the setting of a lint or group: a level, or a table with a level and options.
fn lint_setting(lint: &Leveled<'_>) -> Value {
    let level =
        if lint.fixed { level(&[Level::Deny]) } else { json!({"$ref": "#/definitions/level"}) };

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
        OptionDefault::Integer { value, within } => json!({
            "type": "integer",
            "minimum": within.start(),
            "maximum": within.end(),
            "default": value,
            "description": entry.about,
        }),
        OptionDefault::OneOf { value, among: [] } => json!({
            "type": "string",
            "default": value,
            "description": entry.about,
        }),
        OptionDefault::OneOf { value, among } => json!({
            "enum": among,
            "default": value,
            "description": entry.about,
        }),
    }
}

fn level(levels: &[Level]) -> Value {
    let names: Vec<_> = levels.iter().map(|level| level.name()).collect();
    json!({"type": "string", "enum": names})
}

fn strings() -> Value {
    json!({"type": "array", "items": {"type": "string"}})
}

fn globs() -> Value {
    json!({"$ref": "#/definitions/globs"})
}

fn lints() -> Value {
    json!({"$ref": "#/definitions/lints"})
}

/// Adds a description to `value`. Descriptions next to a `$ref` are ignored, so the reference is
/// wrapped.
fn described(description: &str, value: Value) -> Value {
    let mut value = if value.get("$ref").is_some() { json!({"allOf": [value]}) } else { value };
    value["description"] = description.into();
    value
}

fn boolean(description: &str, default: bool) -> Value {
    json!({"type": "boolean", "description": description, "default": default})
}

fn table(description: &str, properties: Value) -> Value {
    let mut table = json!({"type": "object", "additionalProperties": false});
    table["description"] = description.into();
    table["properties"] = properties;
    table
}

fn array_of_tables(description: &str, required_keys: &[&str], properties: Value) -> Value {
    let mut items =
        json!({"type": "object", "additionalProperties": false, "required": required_keys});
    items["properties"] = properties;
    json!({"description": description, "type": "array", "items": items})
}
