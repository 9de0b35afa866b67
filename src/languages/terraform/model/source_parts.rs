//! Splits a module source the way [go-getter] does, which both Terraform and Terragrunt use.
//!
//! [go-getter]: https://github.com/hashicorp/go-getter#subdirectories

/// The parts of a source like `git::https://example.com/infra.git//vpc?ref=v1`.
#[derive(Clone, Copy)]
pub(crate) struct SourceParts<'a> {
    /// Everything before the query: `git::https://example.com/infra.git//vpc`.
    pub(crate) location: &'a str,
    /// What gets downloaded or copied: `git::https://example.com/infra.git`.
    pub(crate) package: &'a str,
    /// `vpc`
    pub(crate) subdirectory: Option<&'a str>,
    /// `ref=v1`
    query: &'a str,
}

impl<'a> SourceParts<'a> {
    pub(crate) fn split(source: &'a str) -> Self {
        let (location, query) = source.split_once('?').unwrap_or((source, ""));

        // Most sources have no `//`, and testing for it is much faster than locating it.
        if !location.contains("//") {
            return Self { location, package: location, subdirectory: None, query };
        }

        let host = location.find("://").map_or(0, |scheme| scheme + "://".len());
        let (package, subdirectory) = match location[host..].split_once("//") {
            Some((path, subdirectory)) => (&location[..host + path.len()], Some(subdirectory)),
            None => (location, None),
        };
        Self { location, package, subdirectory, query }
    }

    /// Returns the names and values in the query, still percent-encoded.
    pub(crate) fn parameters(self) -> impl Iterator<Item = (&'a str, &'a str)> {
        let parameters = self.query.split('&').filter(|parameter| !parameter.is_empty());
        parameters.map(|parameter| parameter.split_once('=').unwrap_or((parameter, "")))
    }
}
