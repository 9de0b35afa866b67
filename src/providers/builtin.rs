//! The built-in schemas, and what is known about their providers. `.ci/providers` generates the data.

use super::release::Release;
use super::store::Stored;
use crate::sort;
use crate::version::Version;
use std::borrow::Cow;
use std::sync::{Arc, LazyLock};

static DATA: &[u8] = include_bytes!("builtin.bin");

/// The releases after which their major version got no further one.
const LAST_RELEASES: [(&str, [u64; 3]); 6] = [
    ("hashicorp/aws", [4, 67, 0]),
    ("hashicorp/aws", [5, 100, 0]),
    ("hashicorp/azuread", [2, 53, 1]),
    ("hashicorp/helm", [2, 17, 0]),
    ("hashicorp/kubernetes", [2, 38, 0]),
    ("hashicorp/template", [2, 2, 0]),
];

/// Providers that have all the definitions of another one and more, each with that one.
const VARIANTS: [(&str, &str); 1] = [("hashicorp/google-beta", "hashicorp/google")];

/// The former addresses of providers, each with the current one.
const MOVED: [(&str, &str); 3] = [
    ("databrickslabs/databricks", "databricks/databricks"),
    ("hashicorp/github", "integrations/github"),
    ("hashicorp/oci", "oracle/oci"),
];

/// The providers whose rules `.ci/providers` learns, each from a major version on.
const WITH_RULES: [(&str, u64); 3] =
    [("hashicorp/aws", 4), ("hashicorp/azurerm", 3), ("hashicorp/google", 5)];

/// All releases, sorted by address and version.
pub(super) static RELEASES: LazyLock<Vec<Arc<Release>>> = LazyLock::new(|| {
    let stored = Stored::all(Cow::Borrowed(DATA)).into_iter();
    let mut all: Vec<_> = stored.map(|stored| Arc::new(Release::from(stored))).collect();
    sort::by(&mut all, |a, b| (&a.address, &a.version).cmp(&(&b.address, &b.version)));
    all
});

/// Returns the main address of a built-in provider that has several. Any other address is returned as it is.
pub(crate) fn main_address(address: &str) -> &str {
    let built_in = RELEASES.iter().map(|release| &*release.address);
    let mut known = built_in.chain(VARIANTS.map(|(variant, _)| variant));
    let main = match address.split_once('/') {
        Some(("opentofu", name)) => {
            known.find(|known| known.strip_prefix("hashicorp/") == Some(name))
        }
        // Providers were in this namespace before their authors published them.
        Some(("terraform-providers", name)) => {
            known.find(|known| known.rsplit('/').next() == Some(name))
        }
        _ => MOVED.iter().find(|(former, _)| *former == address).map(|(_, current)| *current),
    };
    main.unwrap_or(address)
}

/// Returns the provider whose schemas are used for one.
pub(crate) fn original(address: &str) -> &str {
    let address = main_address(address);
    let entry = VARIANTS.iter().find(|(variant, _)| *variant == address);
    entry.map_or(address, |(_, original)| original)
}

pub(super) fn is_variant(address: &str) -> bool {
    original(address) != main_address(address)
}

/// Returns the releases of a provider, starting with the oldest.
pub(super) fn releases(address: &str) -> &'static [Arc<Release>] {
    let start = RELEASES.partition_point(|release| *release.address < *address);
    let end = RELEASES.partition_point(|release| *release.address <= *address);
    &RELEASES[start..end]
}

/// Like [`releases`], without those from bindings.
pub(super) fn exports(address: &str) -> impl DoubleEndedIterator<Item = &'static Release> {
    releases(address).iter().map(Arc::as_ref).filter(|release| !release.is_from_bindings())
}

pub(super) fn is_last_release(address: &str, version: &Version) -> bool {
    LAST_RELEASES.contains(&(main_address(address), [version.major, version.minor, version.patch]))
}

pub(super) fn first_major_with_rules(address: &str) -> Option<u64> {
    WITH_RULES.iter().find(|(known, _)| *known == address).map(|(_, major)| *major)
}

/// Checks whether a major version is so old that it is hardly in use where a newer one is allowed.
pub(super) fn is_outdated(address: &str, major: u64) -> bool {
    first_major_with_rules(original(address)).is_some_and(|first| major < first)
}
