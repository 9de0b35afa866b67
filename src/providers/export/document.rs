//! The output of `terraform providers schema -json`.

use super::InvalidExport;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

pub(super) type Named<T> = BTreeMap<String, T>;

#[derive(Deserialize)]
#[serde(expecting = "an object")]
pub(super) struct Export {
    pub(super) format_version: String,
    #[serde(default)]
    pub(super) provider_schemas: Named<Schemas>,
    /// Other commands also print a `format_version`.
    #[serde(flatten)]
    pub(super) others: Named<Value>,
}

/// The definitions of one provider.
#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
pub(super) struct Schemas {
    pub(super) provider: Option<Blocks>,
    #[serde(rename = "resource_schemas")]
    pub(super) resources: Named<Blocks>,
    #[serde(rename = "data_source_schemas")]
    pub(super) data: Named<Blocks>,
    #[serde(rename = "ephemeral_resource_schemas")]
    pub(super) ephemeral: Named<Blocks>,
    pub(super) functions: Named<Function>,
    #[serde(rename = "action_schemas")]
    pub(super) actions: Named<Blocks>,
    #[serde(rename = "list_resource_schemas")]
    pub(super) lists: Named<Blocks>,
    #[serde(rename = "resource_identity_schemas")]
    pub(super) identities: Named<Item>,
    /// Only `generator/bindings` writes this.
    pub(super) is_from_bindings: bool,
}

/// A type of blocks, or a whole definition.
#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
pub(super) struct Blocks {
    pub(super) block: Item,
    pub(super) nesting_mode: String,
    pub(super) min_items: u16,
    pub(super) max_items: u64,
}

/// A block, an attribute, a nested type, a parameter or an identity.
#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
#[expect(clippy::struct_excessive_bools, reason = "they are the fields of the export")]
pub(super) struct Item {
    pub(super) attributes: Named<Box<Item>>,
    pub(super) block_types: Named<Box<Blocks>>,
    #[serde(rename = "type")]
    pub(super) of: Value,
    pub(super) nested_type: Option<Box<Item>>,
    pub(super) nesting_mode: String,
    pub(super) name: String,
    pub(super) required: bool,
    pub(super) required_for_import: bool,
    pub(super) optional: bool,
    pub(super) computed: bool,
    pub(super) sensitive: bool,
    pub(super) write_only: bool,
    pub(super) deprecated: bool,
    pub(super) deprecation_message: String,
    /// Only `generator/bindings` writes this field and the next two.
    pub(super) is_new: bool,
    pub(super) is_inherited: bool,
    /// Whether nothing is known about it, not even whether it is a block.
    pub(super) is_cut_off: bool,
}

#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
pub(super) struct Function {
    pub(super) parameters: Vec<Item>,
    pub(super) variadic_parameter: Option<Item>,
    pub(super) return_type: Value,
}

impl Export {
    pub(super) fn parse(json: &str) -> Result<Self, InvalidExport> {
        let export: Self = serde_json::from_str(json.trim_start_matches('\u{feff}'))?;
        if !matches!(export.format_version.split('.').next(), Some("0" | "1")) {
            return Err(InvalidExport::UnsupportedVersion { version: export.format_version });
        }
        if export.provider_schemas.is_empty() && !export.others.is_empty() {
            return Err(InvalidExport::MissingSchemas);
        }
        Ok(export)
    }
}

impl Schemas {
    /// Returns the resource types, data sources and ephemeral resource types.
    pub(super) fn types(&self) -> [&Named<Blocks>; 3] {
        [&self.resources, &self.data, &self.ephemeral]
    }
}
