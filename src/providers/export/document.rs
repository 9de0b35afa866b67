//! The output of `terraform providers schema -json`.

use super::InvalidExport;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

pub(super) type ByName<T> = BTreeMap<String, T>;

/// The whole output, with all providers of a module.
#[derive(Deserialize)]
#[serde(expecting = "an object")]
pub(super) struct ExportDocument {
    pub(super) format_version: String,
    #[serde(default)]
    pub(super) provider_schemas: ByName<ProviderExport>,
    /// The unknown fields. They reveal the output of another command, which also has a `format_version`.
    #[serde(flatten)]
    pub(super) other_fields: ByName<Value>,
}

/// The definitions of one provider.
#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
pub(super) struct ProviderExport {
    pub(super) provider: Option<BlockExport>,
    #[serde(rename = "resource_schemas")]
    pub(super) resources: ByName<BlockExport>,
    #[serde(rename = "data_source_schemas")]
    pub(super) data: ByName<BlockExport>,
    #[serde(rename = "ephemeral_resource_schemas")]
    pub(super) ephemeral: ByName<BlockExport>,
    pub(super) functions: ByName<FunctionExport>,
    #[serde(rename = "action_schemas")]
    pub(super) actions: ByName<BlockExport>,
    #[serde(rename = "list_resource_schemas")]
    pub(super) lists: ByName<BlockExport>,
    #[serde(rename = "resource_identity_schemas")]
    pub(super) identities: ByName<ItemExport>,
    /// Only `scripts/providers/bindings` writes this.
    pub(super) is_from_bindings: bool,
}

/// A type of blocks, or a whole definition.
#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
pub(super) struct BlockExport {
    pub(super) block: ItemExport,
    pub(super) nesting_mode: String,
    pub(super) min_items: u16,
    pub(super) max_items: u64,
}

/// A block, an attribute, a nested type, a parameter or an identity.
#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
#[expect(clippy::struct_excessive_bools, reason = "they are the fields of the export")]
pub(super) struct ItemExport {
    pub(super) attributes: ByName<Box<ItemExport>>,
    pub(super) block_types: ByName<Box<BlockExport>>,
    #[serde(rename = "type")]
    pub(super) value_type: Value,
    pub(super) nested_type: Option<Box<ItemExport>>,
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
    /// Only `scripts/providers/bindings` writes this field and the next two.
    pub(super) is_new: bool,
    pub(super) is_inherited: bool,
    /// Whether nothing is known about it, not even whether it is a block.
    pub(super) is_cut_off: bool,
}

/// The signature of a function.
#[derive(Deserialize, Default)]
#[serde(default, expecting = "an object")]
pub(super) struct FunctionExport {
    pub(super) parameters: Vec<ItemExport>,
    pub(super) variadic_parameter: Option<ItemExport>,
    pub(super) return_type: Value,
}

impl ExportDocument {
    pub(super) fn parse(json: &str) -> Result<Self, InvalidExport> {
        let export: Self = serde_json::from_str(json.trim_start_matches('\u{feff}'))?;

        if !matches!(export.format_version.split('.').next(), Some("0" | "1")) {
            return Err(InvalidExport::UnsupportedVersion { version: export.format_version });
        }
        if export.provider_schemas.is_empty() && !export.other_fields.is_empty() {
            return Err(InvalidExport::MissingSchemas);
        }
        Ok(export)
    }
}

impl ProviderExport {
    /// Checks whether the provider has a resource type, a data source or an ephemeral resource type with a name.
    pub(super) fn has_type(&self, name: &str) -> bool {
        [&self.resources, &self.data, &self.ephemeral].iter().any(|types| types.contains_key(name))
    }
}
