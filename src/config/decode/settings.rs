//! Declares the keys of `[files]`, `[fmt]`, `[link]`, and `[terraform]`. The decoder, the JSON Schema, and
//! `--show-settings` all read these tables, and `docs/settings.md` is generated from the JSON Schema.

use super::{ALL_LANGUAGES, ConfigDecoder, TomlValue};
use crate::config::json_schema::{
    boolean, described, environments, globs, integer, one_of, some_of, string, string_map, strings,
};
use crate::config::shown::{list, or_guessed};
use crate::config::style::{
    DEFAULT_LINE_WIDTH, FmtStyle, FmtTable, LINE_WIDTHS, SORTABLE_BLOCKS, SORTABLE_BODIES,
    STYLE_NAMES,
};
use crate::config::{Config, Globs, LinkSettings, Settings};
use crate::source::file_types::Language;
use crate::source::{DEFAULT_MAX_SIZE, MAX_FILE_SIZE};
use crate::text::byte_size;
use serde_json::{Value, json};

/// A key that's decoded into a `Target`. Its effective value is read from a `Resolved`.
pub(in crate::config) struct Setting<Target, Resolved = ()> {
    pub(in crate::config) key: &'static str,
    pub(in crate::config) schema: fn() -> Value,
    pub(super) decode: fn(&mut ConfigDecoder<'_>, &str, &TomlValue<'_>, &mut Target),
    /// Formats the value for `--show-settings`.
    pub(in crate::config) show: Option<fn(&Resolved) -> String>,
}

pub(super) fn keys<T, R>(settings: &[Setting<T, R>]) -> Vec<&'static str> {
    settings.iter().map(|setting| setting.key).collect()
}

pub(in crate::config) const FILES: &[Setting<Settings>] = &[
    Setting {
        key: "include",
        schema: || {
            described(
                "Files to read as HCL, in addition to the ones that are recognized by name.",
                globs(),
            )
        },
        decode: |decoder, key, value, settings| {
            settings.include.append(decoder.globs(key, value, Globs::new));
        },
        show: None,
    },
    Setting {
        key: "exclude",
        schema: || described("Files and directories to skip.", globs()),
        decode: |decoder, key, value, settings| {
            let globs = decoder.globs(key, value, Globs::for_exclusion);
            settings.exclude.append(globs.written_in(decoder.path));
        },
        show: None,
    },
    Setting {
        key: "languages",
        schema: || {
            let names = [&[ALL_LANGUAGES][..], &Language::names()].concat();
            some_of("The languages to check and format.", &names, &[ALL_LANGUAGES])
        },
        decode: |decoder, _, value, settings| settings.languages = decoder.languages(value),
        show: None,
    },
    Setting {
        key: "markdown",
        schema: || {
            boolean(
                "Also format the HCL code blocks in Markdown files, and check their module calls.",
                false,
            )
        },
        decode: |decoder, key, value, settings| {
            settings.include.has_markdown = decoder.boolean(key, value).unwrap_or_default();
        },
        show: None,
    },
    Setting {
        key: "max-size",
        schema: || {
            let size = json!({
                "type": ["integer", "string"],
                "minimum": 1,
                "maximum": MAX_FILE_SIZE,
                "pattern": "^[0-9]+ *(KiB|MiB|GiB)$",
                "default": byte_size(DEFAULT_MAX_SIZE),
            });
            described(
                "The size of the largest source file to read, in bytes or with a unit. At most 1 GiB.",
                size,
            )
        },
        decode: |decoder, _, value, settings| settings.max_size = decoder.max_size(value),
        show: None,
    },
];

pub(in crate::config) const FMT: &[Setting<FmtTable, FmtStyle>] = &[
    Setting {
        key: "canonical",
        schema: || {
            described(
                "Unwrap `\"${…}\"`, write constants as literals, and put attributes in order. If this is not set, \
                 `rf` does so in plain HCL, schemas, and Bake files. Rootform gets its canonical form either way.",
                json!({"type": "boolean"}),
            )
        },
        decode: |decoder, key, value, table| table.canonical = decoder.boolean(key, value),
        show: Some(|style| style.is_canonical().to_string()),
    },
    Setting {
        key: "style",
        schema: || {
            one_of(
                "`full` also splits long lines, and makes commas and blank lines consistent.",
                &STYLE_NAMES,
                STYLE_NAMES[0],
            )
        },
        decode: |decoder, _, value, table| table.is_full = decoder.is_full_style(value),
        show: Some(|style| if style.is_full { "full" } else { "standard" }.to_owned()),
    },
    Setting {
        key: "line-width",
        schema: || {
            integer(
                "The length at which the full style wraps lines.",
                &LINE_WIDTHS,
                &DEFAULT_LINE_WIDTH,
            )
        },
        decode: |decoder, _, value, table| table.line_width = decoder.line_width(value),
        show: Some(|style| style.line_width.to_string()),
    },
    Setting {
        key: "order",
        schema: || boolean("In the canonical form, put the items of a block in order.", true),
        decode: |decoder, key, value, table| table.order = decoder.boolean(key, value),
        show: Some(|style| style.order.to_string()),
    },
    Setting {
        key: "literals",
        schema: || {
            boolean(
                "In the canonical form, write constant strings as literals, and remove the parentheses around a \
                 literal. In Rootform, this also turns `2.0` into `2`.",
                true,
            )
        },
        decode: |decoder, key, value, table| table.literals = decoder.boolean(key, value),
        show: Some(|style| style.literals.to_string()),
    },
    Setting {
        key: "blank-lines",
        schema: || {
            described(
                "In Rootform, put blank lines around blocks. If this is not set, `rf` does so in the blocks that it \
                 reorders, or in all blocks with `style = \"full\"`.",
                json!({"type": "boolean"}),
            )
        },
        decode: |decoder, key, value, table| table.blank_lines = decoder.boolean(key, value),
        show: Some(|style| style.blank_lines.shown().to_owned()),
    },
    Setting {
        key: "canonical-json",
        schema: || {
            boolean(
                "Write `*.rf.json` files in the canonical form, even without `canonical`.",
                false,
            )
        },
        decode: |decoder, key, value, table| table.canonical_json = decoder.boolean(key, value),
        show: Some(|style| style.has_canonical_json().to_string()),
    },
    Setting {
        key: "terraform-order",
        schema: || {
            boolean("Sort the items in Terraform blocks as in HashiCorp's style guide.", false)
        },
        decode: |decoder, key, value, table| table.terraform_order = decoder.boolean(key, value),
        show: Some(|style| style.terraform_order.to_string()),
    },
    Setting {
        key: "attribute-order",
        schema: || {
            described(
                "In the canonical form, the order of the attributes in each block type. `\"*\"` stands for all \
                 other attributes and the nested blocks.",
                json!({"type": "object", "additionalProperties": {"type": "array", "items": {"type": "string"}, "uniqueItems": true}}),
            )
        },
        decode: |decoder, key, value, table| {
            table.attribute_order = decoder.attribute_order(key, value);
        },
        show: Some(|style| style.attribute_order.shown()),
    },
    Setting {
        key: "sort-blocks",
        schema: || some_of("Sort these top-level Terraform blocks by name.", &SORTABLE_BLOCKS, &[]),
        decode: |decoder, key, value, table| {
            table.sort_blocks = Some(decoder.block_types(key, value, &SORTABLE_BLOCKS));
        },
        show: Some(|style| list(style.sort_blocks.names())),
    },
    Setting {
        key: "sort-attributes",
        schema: || {
            some_of("Sort the attributes in these Terraform blocks by name.", &SORTABLE_BODIES, &[])
        },
        decode: |decoder, key, value, table| {
            table.sort_attributes = Some(decoder.block_types(key, value, &SORTABLE_BODIES));
        },
        show: Some(|style| list(style.sort_attributes.names())),
    },
];

pub(in crate::config) const LINK: &[Setting<LinkSettings>] = &[
    Setting {
        key: "dialects",
        schema: || described("Directories that contain dialects.", strings()),
        decode: |decoder, key, value, link| {
            for path in decoder.strings(key, value) {
                link.dialects.push(decoder.joined_path(path));
            }
        },
        show: None,
    },
    Setting {
        key: "complete",
        schema: || {
            boolean(
                "Whether the repository and `dialects` have all of your dialects. A reference to any other one is then an error, unless it's built in.",
                LinkSettings::default().complete,
            )
        },
        decode: |decoder, key, value, link| {
            link.complete = decoder.boolean(key, value).unwrap_or_default();
        },
        show: None,
    },
];

pub(in crate::config) const TERRAFORM: &[Setting<Settings, Config>] = &[
    // `tool` and `version` depend on each other, so `ConfigDecoder::tool_pin` decodes them together.
    Setting {
        key: "tool",
        schema: || {
            described("The tool that runs the modules.", json!({"enum": ["terraform", "opentofu"]}))
        },
        decode: |_, _, _, _| {},
        show: Some(|config| or_guessed(config.shown_tool())),
    },
    Setting {
        key: "version",
        schema: || string("The tool's version, like `1.12`. It requires `tool`."),
        decode: |_, _, _, _| {},
        show: Some(|config| {
            or_guessed(config.settings.terraform.tool.as_ref().and_then(|pin| pin.version.as_ref()))
        }),
    },
    Setting {
        key: "generated-files",
        schema: || described("Files that your build generates inside modules.", globs()),
        decode: |decoder, _, value, settings| {
            let globs = decoder.generated_files(value);
            settings.terraform.generated_files.get_or_insert_default().extend(globs);
        },
        show: Some(|config| {
            let globs = config.settings.terraform.generated_files.as_ref();
            or_guessed(globs.map(|globs| list(globs.iter().map(|glob| &glob.pattern))))
        }),
    },
    Setting {
        key: "source-map",
        schema: || string_map("Maps a remote module's source to its directory in your repository."),
        decode: |decoder, _, value, settings| {
            settings.terraform.source_map.extend(decoder.source_map(value));
        },
        show: Some(|config| {
            let entries = config.settings.terraform.source_map.iter();
            list(
                entries.map(|entry| {
                    format!("{} = {}", entry.source, config.shown_path(&entry.directory))
                }),
            )
        }),
    },
    Setting {
        key: "environments",
        schema: environments,
        decode: |decoder, _, value, settings| {
            for table in decoder.array_of_tables("terraform.environments", value) {
                settings.terraform.environments.push(decoder.environment_table(table).into());
            }
        },
        show: Some(|config| {
            // The values of `variables` can be secret, so only the names are shown.
            let tables = &config.settings.terraform.environments;
            let names = tables.iter().flat_map(|table| &table.names).map(|name| &name.value);
            or_guessed((!tables.is_empty()).then(|| list(names)))
        }),
    },
    Setting {
        key: "provider-schemas",
        schema: || {
            described(
                "Files with the output of `terraform providers schema -json`.",
                json!({"anyOf": [{"type": "string"}, strings()]}),
            )
        },
        decode: |decoder, key, value, settings| {
            for path in decoder.string_or_strings(key, value) {
                settings.provider_schemas.push(decoder.normalized_path(&path).value);
            }
        },
        show: Some(|config| {
            list(config.settings.provider_schemas.iter().map(|path| config.shown_path(path)))
        }),
    },
    Setting {
        key: "builtin-providers",
        schema: || boolean("Use the built-in provider schemas.", true),
        decode: |decoder, key, value, settings| {
            settings.ignores_builtin_providers = decoder.boolean(key, value) != Some(true);
        },
        show: Some(|config| (!config.settings.ignores_builtin_providers).to_string()),
    },
];
