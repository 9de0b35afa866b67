//! Reports a dialect that binds another provider than the one that has its types. None of its rules can apply then.
//!
//! ```hcl
//! provider "hashicorp/azure" { … } # `azurerm_subnet` is a type of `hashicorp/azurerm`
//! ```

use crate::diagnostic::UnitDiagnostic;
use crate::languages::rootform::root::Root;
use crate::messages::unknown_match_type;
use crate::providers::built_in_with_type;

/// Returns the built-in provider that has most of the `types`. A few of them may be misspelled, or new.
pub(super) fn usual_provider(types: &[String]) -> Option<&'static str> {
    let mut owners: Vec<_> = types.iter().filter_map(|name| built_in_with_type(name)).collect();
    owners.sort_unstable();

    let majority = owners.chunk_by(|a, b| a == b).find(|same| same.len() * 2 > types.len())?;
    Some(majority[0])
}

/// Reports the `provider` block for an `address` whose rules match the types of the `usual` provider, unless it may be
/// a fork or a mirror of that provider.
pub(super) fn check_address(root: &Root, address: &str, usual: &str) -> Option<UnitDiagnostic> {
    let (namespace, _) = address.rsplit_once('/')?;
    if namespace != "hashicorp" && Some(namespace) != usual.split('/').next() {
        return None;
    }

    let (file, _) = root.manifest()?;
    let binding = root.bindings().iter().find(|binding| binding.address == address)?;
    let diagnostic = unknown_match_type::wrong_provider(binding.span, address, usual);
    Some(UnitDiagnostic::new(file, diagnostic))
}
