//! Migrations: rows of data that say how an old attribute, block or type becomes a new one.
//!
//! ```hcl
//! migration "cpu-count" {
//!   blocks = ["module.*"]
//!   from   = "cpu_count"
//!   to     = "cpu.count"
//!   value  = old * 2
//! }
//! ```
//!
//! Teams write them in `*.lint.hcl`. The migrations of providers are built in, and have the further arguments that
//! `src/migration/providers/README.md` describes. [`crate::migration`] applies both kinds.

mod built_in;
mod reader;
mod value;

#[cfg(test)]
pub(crate) use built_in::FILES;
pub(crate) use built_in::{member_migrations, provider_migrations};
pub(crate) use reader::EarlierMigrations;
pub(crate) use value::MigrationValue;

use crate::languages::lint_files::custom::{BlockCondition, BlockHeader, BlockPattern};
use crate::source::file_types::Language;
use crate::version::Version;

/// A `migration` block.
pub(crate) struct Migration {
    pub(crate) name: String,
    /// The patterns of the blocks that it applies to. Without any, it applies to the top level of a file.
    pub(crate) blocks: Vec<BlockPattern>,
    /// The names of the languages that it applies to; `None` for all.
    pub(crate) languages: Option<Vec<Language>>,
    /// The `where`, which must be known to be true for a block.
    pub(crate) condition: Option<BlockCondition>,
    /// The old attributes or types of nested blocks. It is empty if the type of the block itself is old.
    pub(crate) from: Vec<String>,
    pub(crate) change: ItemChange,

    /// The first release of the provider in which the result is safe.
    pub(crate) since: Version,
    /// The `resource_where`, which must be known to be true for the top-level block around a nested block.
    pub(crate) resource_condition: Option<BlockCondition>,
    /// Whether there is never a fix.
    pub(crate) is_by_hand: bool,
    /// The advice for a person, if there is no fix.
    pub(crate) help: Option<String>,
    /// The source text of the value that the attribute had by default before the release `since`.
    pub(crate) default: Option<String>,
    /// Whether the setting must be written from the release `since` on.
    pub(crate) is_required: bool,
    /// The constants that the attribute no longer takes, as strings.
    pub(crate) rejects: Vec<String>,
    /// The further attributes that the new attribute replaces. They say where the resource of its `reference` is.
    pub(crate) drops: Vec<String>,
    /// Further attributes of the resource whose values change.
    pub(crate) derived: Vec<String>,
    /// The argument that must differ between old blocks, since their order starts to matter.
    pub(crate) unique: Option<String>,
    /// The `resource` block, if the setting moves to a new resource.
    pub(crate) companion: Option<CompanionResource>,
}

/// What becomes of an attribute, or of the blocks of one type.
#[derive(Default)]
pub(crate) struct ItemChange {
    pub(crate) to: ItemDestination,
    /// The expression that converts the old value; `None` if the value stays.
    pub(crate) value: Option<MigrationValue>,
    /// The only old values that have a fix, as strings. If it is empty, there is no such limit.
    pub(crate) only: Vec<String>,
    pub(crate) needs: Option<ValueRequirement>,
    /// The text that the old string must start with, and that the new string lacks.
    pub(crate) strip_prefix: Option<String>,
    /// The `reference` block, if the value has to refer to a different attribute of its resource.
    pub(crate) reference: Option<ReferenceChange>,
    /// The source texts of further new items.
    pub(crate) adds: Vec<String>,
    /// The source texts of the items in the blocks that an attribute becomes.
    pub(crate) content: Vec<String>,
    /// What becomes of the items of an old block; `None` if they stay as they are.
    pub(crate) body: Option<BodyChange>,
}

/// The `to` of a change: where the old item goes.
#[derive(Default, PartialEq, Eq)]
pub(crate) enum ItemDestination {
    /// There is no `to`.
    #[default]
    SameName,
    /// New names, each with the blocks around it: `to = "cpu_options.core_count"`.
    Paths(Vec<String>),
    /// The items of the block take its place: `to = ""`.
    Parent,
    /// The item is removed: `to = null`.
    Nowhere,
}

/// A property that all possible values of an old attribute must have.
#[derive(Clone, Copy)]
pub(crate) enum ValueRequirement {
    /// Anything but `null`.
    NotNull,
    /// None of `null`, `""` and 0, which many old attributes treat as not set.
    NotEmpty,
    /// A text that is not empty, and is written or computed in the module.
    Document,
}

/// The change from one attribute of a resource to another, as from `a.b.name` to `a.b.id`.
pub(crate) struct ReferenceChange {
    /// Types as they start an address: `azuread_group` or `data.azuread_group`.
    pub(crate) types: Vec<String>,
    pub(crate) from: String,
    pub(crate) to: String,
    /// Whether the two attributes had the same value before the release, which changed the one in `from`.
    pub(crate) were_equal: bool,
}

/// The items of an old block. A block with any other item has no fix.
pub(crate) struct BodyChange {
    pub(crate) items: Vec<BodyItem>,
    /// The alternatives for further items. The first variant that fits applies.
    pub(crate) variants: Vec<BodyVariant>,
    /// Names of which at least one must be written, unless this is empty.
    pub(crate) needs_any: Vec<String>,
    /// The source texts of items that are added unless the result has an item with their name.
    pub(crate) defaults: Vec<String>,
}

/// One alternative for further items of an old block.
pub(crate) struct BodyVariant {
    /// The `where`, which must be known to be true for the old block.
    pub(crate) condition: Option<BlockCondition>,
    pub(crate) items: Vec<BodyItem>,
}

/// An attribute or a type of nested blocks in an old block: an `item` block, or a name in `keep`.
pub(crate) struct BodyItem {
    pub(crate) name: String,
    /// Whether there is no fix if the item is missing.
    pub(crate) is_required: bool,
    pub(crate) change: ItemChange,
}

/// The new resource to which a setting of an old resource moves, such as `aws_s3_bucket_acl` for the `acl` of
/// a bucket.
pub(crate) struct CompanionResource {
    pub(crate) resource_type: String,
    /// Its argument that names the old resource.
    pub(crate) link: String,
    /// The attribute of the old resource that the link takes.
    pub(crate) link_to: String,
    /// Arguments and blocks of the old resource that prevent the move.
    pub(crate) not_beside: Vec<String>,
    /// Types of other companions that prevent the move.
    pub(crate) not_with: Vec<String>,
    /// The types of resources, or of their blocks, that need the setting when they are created. They wait for
    /// the old resource, but not for the companion. `*` stands for all but other companions.
    pub(crate) needed_by: Vec<String>,
}

impl Migration {
    /// Checks whether it applies to a block. `headers` lead from the top level to that block.
    pub(crate) fn is_for(&self, headers: &[BlockHeader<'_>]) -> bool {
        self.blocks.iter().any(|pattern| pattern.matches(headers))
    }

    pub(crate) const fn is_for_top_level(&self) -> bool {
        self.blocks.is_empty()
    }

    pub(crate) fn is_for_language(&self, language: Language) -> bool {
        self.languages.as_ref().is_none_or(|languages| languages.contains(&language))
    }

    /// Returns the attribute that an argument needs in place of another, if the name of the argument stays.
    pub(crate) fn identifier(&self) -> Option<&ReferenceChange> {
        if self.change.to != ItemDestination::SameName {
            return None;
        }
        self.change.reference.as_ref()
    }

    /// Checks whether this and an `other` migration of the same item lead to different places.
    pub(crate) fn diverges_from(&self, other: &Self) -> bool {
        match (&self.change.to, &other.change.to) {
            (ItemDestination::Paths(paths), ItemDestination::Paths(other_paths)) => {
                !paths.iter().any(|path| other_paths.contains(path))
            }
            _ => false,
        }
    }

    /// Returns the path or the type that messages recommend in place of the name `old`.
    pub(crate) fn replacement(&self, old: &str) -> Option<String> {
        if let Some(companion) = &self.companion {
            return Some(companion.resource_type.clone());
        }

        let ItemDestination::Paths(paths) = &self.change.to else { return None };
        Some(paths.first()?.replace('*', old))
    }
}

impl ReferenceChange {
    /// Checks whether the resource with an address like `data.azuread_group.admins` has one of the types.
    pub(crate) fn is_for_resource(&self, address: &str) -> bool {
        let (resource_type, _) = address.rsplit_once('.').unwrap_or_default();
        self.types.iter().any(|name| name == resource_type)
    }
}

impl ItemChange {
    /// Returns the paths of the items that replace the item with the name `old`.
    pub(crate) fn paths<'a>(&'a self, old: &'a str) -> Vec<&'a str> {
        match &self.to {
            ItemDestination::SameName => vec![old],
            ItemDestination::Paths(paths) => paths.iter().map(String::as_str).collect(),
            ItemDestination::Parent | ItemDestination::Nowhere => Vec::new(),
        }
    }

    /// Returns the name of the only item that replaces `old`, if it is in the same body.
    pub(crate) fn sibling<'a>(&'a self, old: &'a str) -> Option<&'a str> {
        match self.paths(old)[..] {
            [name] if !name.contains('.') && self.adds.is_empty() => Some(name),
            _ => None,
        }
    }

    /// Checks whether an expression reads the same value from the new item as from the old item.
    pub(crate) fn keeps_value(&self) -> bool {
        self.value.is_none()
            && self.only.is_empty()
            && self.reference.is_none()
            && self.body.is_none()
            && self.content.is_empty()
    }
}
