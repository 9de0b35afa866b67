//! The built-in schemas, and what is known about their providers. `.ci/providers` generates the data.

use super::release::SchemaRelease;
use super::store::StoredRelease;
use super::{DefinitionKind, SchemaMember};
use crate::version::Version;
use std::borrow::Cow;
use std::sync::{Arc, LazyLock};

static DATA: &[u8] = include_bytes!("builtin.bin");

/// The releases after which their major version got no further release.
const LAST_RELEASES: [(&str, [u64; 3]); 6] = [
    ("hashicorp/aws", [4, 67, 0]),
    ("hashicorp/aws", [5, 100, 0]),
    ("hashicorp/azuread", [2, 53, 1]),
    ("hashicorp/helm", [2, 17, 0]),
    ("hashicorp/kubernetes", [2, 38, 0]),
    ("hashicorp/template", [2, 2, 0]),
];

/// Variants of providers, each with its original. A variant has all the definitions of its original, and more.
/// Its own built-in releases only contain those [additions].
const VARIANTS: [(&str, &str); 1] = [("hashicorp/google-beta", "hashicorp/google")];

/// The former addresses of providers, each with the current address.
const MOVED: [(&str, &str); 3] = [
    ("databrickslabs/databricks", "databricks/databricks"),
    ("hashicorp/github", "integrations/github"),
    ("hashicorp/oci", "oracle/oci"),
];

/// The providers whose rules `.ci/providers` learns, each with the first major version that has rules.
const WITH_RULES: [(&str, u64); 3] =
    [("hashicorp/aws", 4), ("hashicorp/azurerm", 3), ("hashicorp/google", 5)];

/// All releases, sorted by address and version.
pub(super) static RELEASES: LazyLock<Vec<Arc<SchemaRelease>>> = LazyLock::new(|| {
    let mut releases: Vec<_> = StoredRelease::read_all(Cow::Borrowed(DATA))
        .into_iter()
        .map(|stored| Arc::new(SchemaRelease::from(stored)))
        .collect();
    releases.sort_by(|a, b| (&a.address, &a.version).cmp(&(&b.address, &b.version)));
    releases
});

/// Returns a definition of Terraform's own provider that has changed since the built-in export.
///
/// The file follows `internal/builtin/providers/terraform/resource_data.go` in Terraform 1.16.
pub(super) fn newer_in_core(kind: DefinitionKind, name: &str) -> Option<Arc<SchemaMember>> {
    static ADDITIONS: LazyLock<Vec<StoredRelease>> = LazyLock::new(|| {
        StoredRelease::from_export(include_str!("core_additions.json")).expect("a valid export")
    });
    ADDITIONS.first()?.get(kind, name)
}

/// Checks whether `rf` has a schema for the provider with an [address](super::address).
pub(crate) fn is_built_in(address: &str) -> bool {
    !releases(schema_address(address)).is_empty()
}

/// Checks whether the export of exactly this version of a provider is built in.
pub(crate) fn is_built_in_release(address: &str, version: &Version) -> bool {
    exports(main_address(address)).any(|release| release.version == *version)
}

/// Returns a definition from the newest built-in release that has it.
pub(crate) fn in_any_release(
    address: &str,
    kind: DefinitionKind,
    name: &str,
) -> Option<Arc<SchemaMember>> {
    releases(schema_address(address)).iter().rev().find_map(|release| release.get(kind, name))
}

/// Returns the main address of a built-in provider that has several. Any other address is returned as it is.
pub(crate) fn main_address(address: &str) -> &str {
    let main_address = match address.split_once('/') {
        Some(("opentofu", name)) => {
            main_addresses().find(|candidate| candidate.strip_prefix("hashicorp/") == Some(name))
        }
        // Providers were in this namespace before their authors published them.
        Some(("terraform-providers", name)) => {
            main_addresses().find(|candidate| candidate.rsplit('/').next() == Some(name))
        }
        _ => MOVED.iter().find(|(former, _)| *former == address).map(|(_, current)| *current),
    };
    main_address.unwrap_or(address)
}

/// Returns the address of the only built-in provider with a `name`, such as `hashicorp/aws` for `aws`.
pub(crate) fn built_in_named(name: &str) -> Option<&'static str> {
    let has_name = |address: &&str| address.strip_suffix(name).is_some_and(|it| it.ends_with('/'));
    let mut addresses = main_addresses().filter(has_name);
    let first = addresses.next()?;
    addresses.all(|other| other == first).then_some(first)
}

/// Returns the address of the built-in provider that has a resource type or a data source.
pub(crate) fn built_in_with_type(type_name: &str) -> Option<&'static str> {
    let address = built_in_named(type_name.split('_').next()?)?;
    let kinds = [DefinitionKind::Resource, DefinitionKind::Data];
    kinds.into_iter().find_map(|kind| in_any_release(address, kind, type_name)).map(|_| address)
}

fn main_addresses() -> impl Iterator<Item = &'static str> {
    let variants = VARIANTS.map(|(variant, _)| variant);
    RELEASES.iter().map(|release| &*release.address).chain(variants)
}

/// Returns the address of the built-in schemas for a provider: `hashicorp/google` for `hashicorp/google-beta`.
pub(crate) fn schema_address(address: &str) -> &str {
    let address = main_address(address);
    match VARIANTS.iter().find(|(variant, _)| *variant == address) {
        Some((_, original)) => original,
        None => address,
    }
}

pub(super) fn is_variant(address: &str) -> bool {
    schema_address(address) != main_address(address)
}

/// Returns the types and members that a variant adds to its original in a major version.
pub(super) fn additions(address: &str, major: u64) -> Option<&'static SchemaRelease> {
    let release = releases(main_address(address)).iter().rfind(|it| it.version.major == major)?;
    is_variant(address).then_some(release)
}

/// Checks whether the built-in releases show that a provider only removes types in a new major version.
pub(super) fn keeps_types(address: &str) -> bool {
    let mut successions = releases(address)
        .array_windows()
        .filter(|[old, new]| old.version.major == new.version.major)
        .peekable();

    successions.peek().is_some()
        && successions.all(|[old, new]| {
            [DefinitionKind::Resource, DefinitionKind::Data].into_iter().all(|kind| {
                // Both lists are sorted.
                let mut kept = new.names(kind).into_iter();
                old.names(kind).into_iter().all(|name| kept.any(|other| other == name))
            })
        })
}

/// Returns the releases of a provider, starting with the oldest.
pub(super) fn releases(address: &str) -> &'static [Arc<SchemaRelease>] {
    let start = RELEASES.partition_point(|release| *release.address < *address);
    let count = RELEASES[start..].iter().take_while(|release| release.address == address).count();
    &RELEASES[start..start + count]
}

/// Like [`releases`], without the releases that are only known from bindings.
pub(super) fn exports(address: &str) -> impl DoubleEndedIterator<Item = &'static SchemaRelease> {
    releases(address).iter().map(Arc::as_ref).filter(|release| !release.is_from_bindings())
}

/// Checks whether a version is known to be the last release of its major version.
pub(super) fn is_last_release(address: &str, version: &Version) -> bool {
    LAST_RELEASES.contains(&(main_address(address), [version.major, version.minor, version.patch]))
}

pub(super) fn first_major_with_rules(address: &str) -> Option<u64> {
    WITH_RULES.iter().find(|(provider, _)| *provider == address).map(|(_, major)| *major)
}

/// Checks whether a major version is so old that it is hardly in use where a newer version is allowed.
pub(super) fn is_outdated(address: &str, major: u64) -> bool {
    first_major_with_rules(schema_address(address)).is_some_and(|first| major < first)
}
