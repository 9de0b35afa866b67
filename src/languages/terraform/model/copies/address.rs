//! The address of a remote module, in a form that is the same for all of its spellings.
//!
//! These sources all have the names `github.com`, `acme`, `modules` and `vpc`:
//!
//! ```text
//! github.com/acme/modules/vpc
//! git::https://github.com/acme/modules.git//vpc?ref=v1
//! git@github.com:acme/modules.git//vpc
//! ```

use crate::languages::terraform::model::SourceParts;

/// The hosts that a registry address without a host stands for.
const PUBLIC_REGISTRIES: [&str; 2] = ["registry.terraform.io", "registry.opentofu.org"];

/// The host, the repository and the directory of a source, without its protocol, its user and its version.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct RemoteAddress {
    names: Vec<String>,
}

impl RemoteAddress {
    pub(super) fn parse(source: &str) -> Self {
        let location = SourceParts::split(source).location;

        // git::ssh://git@example.com:22/acme/modules
        let location = location.rsplit_once("::").map_or(location, |(_, url)| url);
        let (has_scheme, location) = match location.split_once("://") {
            Some((_, rest)) => (true, rest),
            None => (false, location),
        };
        let (authority, path) = location.split_once('/').unwrap_or((location, ""));
        let authority = authority.rsplit_once('@').map_or(authority, |(_, host)| host);

        // After the `:`, a URL has a port, and `git@example.com:acme/modules` has the first name of its path.
        let (host, after_colon) = authority.split_once(':').unwrap_or((authority, ""));
        let is_port = has_scheme && after_colon.bytes().all(|byte| byte.is_ascii_digit());
        let first_name = if is_port { "" } else { after_colon };

        let mut names: Vec<&str> = [host, first_name]
            .into_iter()
            .chain(path.split('/'))
            .filter(|name| !matches!(*name, "" | "."))
            .map(|name| name.trim_suffix(".git"))
            .collect();
        remove_optional_names(&mut names);
        Self { names: names.into_iter().map(str::to_owned).collect() }
    }

    /// Returns each way to split this address into a prefix and a path, starting with the longest prefix.
    pub(super) fn splits(&self) -> impl Iterator<Item = (Self, String)> {
        (1..=self.names.len()).rev().map(|length| {
            let (prefix, path) = self.names.split_at(length);
            (Self { names: prefix.to_vec() }, path.join("/"))
        })
    }

    /// Returns the path that follows `prefix` in this address.
    pub(super) fn strip_prefix(&self, prefix: &Self) -> Option<String> {
        let (start, path) = self.names.split_at_checked(prefix.names.len())?;
        let is_match = start.iter().zip(&prefix.names).all(|(a, b)| a.eq_ignore_ascii_case(b));
        if is_match && !start.is_empty() { Some(path.join("/")) } else { None }
    }

    /// Returns a text that is the same for equal addresses. Hosts ignore the case of the names of repositories.
    pub(super) fn key(&self) -> String {
        self.spelled().to_ascii_lowercase()
    }

    /// Returns the shortest spelling, such as `github.com/acme/modules`.
    pub(super) fn spelled(&self) -> String {
        self.names.join("/")
    }
}

/// Removes the names that only some spellings of an address have.
fn remove_optional_names(names: &mut Vec<&str>) {
    match names[..] {
        [host, ..] if PUBLIC_REGISTRIES.contains(&host) => {
            names.remove(0);
        }
        // git@ssh.dev.azure.com:v3/acme/project/modules
        ["ssh.dev.azure.com", "v3", ..] => {
            names.splice(..2, ["dev.azure.com"]);
        }
        // https://dev.azure.com/acme/project/_git/modules
        ["dev.azure.com", ..] => names.retain(|name| *name != "_git"),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_one_address_are_equal() {
        let spellings_by_address: [(&str, &[&str]); 4] = [
            (
                "github.com/acme/modules/vpc",
                &[
                    "github.com/acme/modules//vpc?ref=v1",
                    "https://github.com/acme/modules.git//vpc",
                    "git::https://user:token@github.com/acme/modules.git//vpc?depth=1&ref=a/b",
                    "git::ssh://git@github.com:22/acme/modules//vpc",
                    "git::ssh://git@github.com:acme/modules//vpc",
                    "git::git@github.com:acme/modules.git//./vpc/",
                ],
            ),
            ("example.com/42/modules", &["git@example.com:42/modules.git"]),
            (
                "dev.azure.com/acme/ops/modules",
                &[
                    "git::https://acme@dev.azure.com/acme/ops/_git/modules",
                    "git@ssh.dev.azure.com:v3/acme/ops/modules",
                ],
            ),
            (
                "acme/network/aws",
                &[
                    "registry.terraform.io/acme/network/aws",
                    "tfr:///acme/network/aws?version=1.0.0",
                ],
            ),
        ];

        for (address, spellings) in spellings_by_address {
            for spelling in spellings {
                assert_eq!(RemoteAddress::parse(spelling).spelled(), address, "{spelling}");
            }
        }
    }

    #[test]
    fn a_prefix_consists_of_whole_names() {
        let address = RemoteAddress::parse("github.com/Acme/modules-old//VPC");
        let after = |prefix| address.strip_prefix(&RemoteAddress::parse(prefix));
        assert_eq!(after("github.com/acme/modules-old").as_deref(), Some("VPC"));
        assert_eq!(after("github.com/acme/modules"), None);
        assert_eq!(after(""), None);
    }
}
