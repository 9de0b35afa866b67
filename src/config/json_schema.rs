//! The JSON Schema of `rf-lint.toml`, for completion and validation in editors. It must match what
//! [`super::decode`] accepts. The lints and groups are passed by the caller.

use super::decode::ALL_LANGUAGES;
use super::lints::FIX;
use super::style::{DEFAULT_LINE_WIDTH, LINE_WIDTHS, STYLE_NAMES};
use super::{FmtSettings, LinkSettings, OptionDefault, OptionEntry};
use crate::diagnostic::Level;
use crate::languages;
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
    let link = LinkSettings::default();
    let mut languages = languages::names();
    languages.insert(0, ALL_LANGUAGES);
    let names: Vec<&str> = leveled.iter().map(|lint| lint.name).collect();
    let built_in = json!({"lints": {"$ref": "#/definitions/built-in"}});
    json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": super::FILE_NAME,
        "description": "Settings of `rf`.",
        "type": "object",
        "additionalProperties": false,
        "properties": {
            "required-version": {
                "type": "string",
                "description": "The releases of `rf` that may run, such as `>= 0.1`.",
            },
            "extend": {
                "type": "string",
                "description": "Another configuration whose settings this one keeps.",
            },
            "custom-lints": described("Files with custom lints.", strings()),
            "files": table("The files that are checked and formatted.", json!({
                "include": described("Files to read as HCL, besides those with the names of a language.", globs()),
                "markdown": switch("Also handle the blocks of HCL in Markdown files.", false),
                "exclude": described("Files and directories to skip.", globs()),
                "languages": described("The languages whose files are handled.", json!({
                    "type": "array",
                    "items": {"enum": languages},
                    "default": [ALL_LANGUAGES],
                })),
            })),
            "fmt": fmt(),
            "lints": described("The levels and options of lints and groups.", lints()),
            "link": table("Which dialects policies may refer to.", json!({
                "dialects": described("Directories of dialects.", strings()),
                "complete": switch(
                    "Whether `dialects` lists all. A reference to any other dialect is then an error.",
                    link.complete,
                ),
            })),
            "schema": tables("Schemas for other HCL files.", json!({
                "files": described("The files that the schema applies to.", globs()),
                "path": {"type": "string", "description": "The schema document."},
            })),
            "schema-map": {
                "description": "Local directories that stand for URL prefixes of schemas.",
                "type": "object",
                "additionalProperties": {"type": "string"},
            },
            "terraform": table("Terraform and OpenTofu.", json!({
                "tool": {"enum": ["terraform", "opentofu"], "description": "The tool that runs the modules."},
                "version": {"type": "string", "description": "The release of `tool`, such as `1.12`."},
                "generated-files": described("The files that a build adds to modules.", globs()),
                "environments": environments(),
                "provider-schemas": described(
                    "Files with the output of `terraform providers schema -json`.",
                    json!({"anyOf": [{"type": "string"}, strings()]}),
                ),
                "builtin-providers": switch("Use the built-in schemas of providers.", true),
            })),
            "overrides": overrides(),
        },
        // Other names can only be those of custom lints.
        "if": {"properties": {"extend": false, "custom-lints": {"maxItems": 0}}},
        "then": {"allOf": [
            {"properties": built_in},
            {"properties": {"overrides": {"items": {"properties": built_in}}}},
        ]},
        "definitions": {
            "built-in": {"propertyNames": {"enum": names}},
            "fix": switch("Whether the fixes are offered and applied.", true),
            "globs": strings(),
            "level": level(&[Level::Allow, Level::Warn, Level::Deny]),
            "lints": {
                "type": "object",
                "additionalProperties": {"anyOf": [{"$ref": "#/definitions/level"}, {"type": "object"}]},
                "properties": leveled.iter().map(entry).collect::<Map<_, _>>(),
            },
        },
    })
}

fn fmt() -> Value {
    let rootform = FmtSettings::default();
    table(
        "What `rf fmt` does beyond layout.",
        json!({
            "style": {
                "enum": STYLE_NAMES,
                "default": STYLE_NAMES[0],
                "description": "`full` also splits long lines, and settles commas and blank lines.",
            },
            "line-width": {
                "type": "integer",
                "minimum": LINE_WIDTHS.start(),
                "maximum": LINE_WIDTHS.end(),
                "default": DEFAULT_LINE_WIDTH,
                "description": "The width above which the full style splits a line.",
            },
            "order": switch("In Rootform, put blocks and attributes in the language's order.", rootform.order),
            "literals": switch("In Rootform, write constant strings as direct literals.", rootform.literals),
            "blank-lines": {
            "type": "boolean",
            "description": "In Rootform, put blank lines around blocks. By default, only where items are moved.",
        },
            "canonical-json": switch("Give Rootform files in JSON the canonical form.", false),
            "terraform-order": switch("Sort the items in Terraform blocks.", false),
        }),
    )
}

fn environments() -> Value {
    let mut environments = tables(
        "The ways in which root modules are run. Texts can contain `{name}`, `{module}` and `{directory}`.",
        json!({
            "modules": described("The directories of the root modules.", globs()),
            "names": described("The names of the environments.", strings()),
            "var-files": described("Variable files. Later ones take precedence.", strings()),
            "workspace": {"type": "string", "description": "The value of `terraform.workspace`."},
            "variables": {"type": "object", "description": "Values that take precedence over the files."},
        }),
    );
    environments["items"]["required"] = json!(["modules", "names"]);
    environments
}

fn overrides() -> Value {
    let mut overrides = tables(
        "Other settings for some files; later ones win.",
        json!({
            "files": described("The files that the table applies to.", globs()),
            "lints": described("Their levels and options.", lints()),
            "fmt": fmt(),
        }),
    );
    overrides["items"]["required"] = json!(["files"]);
    overrides["items"]["anyOf"] = json!([{"required": ["lints"]}, {"required": ["fmt"]}]);
    overrides
}

/// Returns the property for a lint or group.
fn entry(leveled: &Leveled<'_>) -> (String, Value) {
    let level = || {
        if leveled.fixed { level(&[Level::Deny]) } else { json!({"$ref": "#/definitions/level"}) }
    };
    let mut properties = Map::new();
    properties.insert("level".to_owned(), level());
    properties.insert(FIX.to_owned(), json!({"$ref": "#/definitions/fix"}));
    let options = leveled.options.iter().map(|entry| (entry.name.to_owned(), option(entry)));
    properties.extend(options);
    let table = json!({
        "type": "object",
        "additionalProperties": false,
        "properties": properties,
    });
    let value = json!({"description": leveled.about, "anyOf": [level(), table]});
    (leveled.name.to_owned(), value)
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

fn switch(description: &str, default: bool) -> Value {
    json!({"type": "boolean", "description": description, "default": default})
}

fn table(description: &str, properties: Value) -> Value {
    let mut table = json!({"type": "object", "additionalProperties": false});
    table["description"] = description.into();
    table["properties"] = properties;
    table
}

/// Returns the schema of an array of tables, in which all `properties` are required.
fn tables(description: &str, properties: Value) -> Value {
    let required: Vec<_> =
        properties.as_object().into_iter().flat_map(Map::keys).cloned().collect();
    let mut items = json!({"type": "object", "additionalProperties": false});
    items["required"] = required.into();
    items["properties"] = properties;
    json!({"description": description, "type": "array", "items": items})
}
