//! Links to the documentation in the public registry.

use super::DefinitionKind;
use crate::version::Version;

/// Returns the URL of the page of a definition, if the provider with this `address` is in the public registry.
/// Without a `version`, the page is that of the latest release.
pub(super) fn documentation_url(
    address: &str,
    version: Option<&Version>,
    kind: DefinitionKind,
    name: &str,
) -> Option<String> {
    // The address of a provider in another registry starts with a host: `example.com/team/shop`.
    let is_public = address.matches('/').count() == 1;
    if !is_public || !is_plain_url_path(address) || !is_plain_url_path(name) {
        return None;
    }

    // The page of `aws_vpc` is called `vpc`.
    let page = name.split_once('_').map_or(name, |(_, page)| page);
    let path = match kind {
        DefinitionKind::Resource | DefinitionKind::Identity => format!("/resources/{page}"),
        DefinitionKind::Data => format!("/data-sources/{page}"),
        DefinitionKind::Ephemeral => format!("/ephemeral-resources/{page}"),
        DefinitionKind::Function => format!("/functions/{name}"),
        DefinitionKind::Action => format!("/actions/{page}"),
        DefinitionKind::List => format!("/list-resources/{page}"),
        DefinitionKind::Configuration => String::new(),
    };

    let version = match version {
        Some(version) => version.to_string(),
        None => "latest".to_owned(),
    };
    Some(format!("https://registry.terraform.io/providers/{address}/{version}/docs{path}"))
}

fn is_plain_url_path(text: &str) -> bool {
    text.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '/' | '-' | '_'))
}
