//! The `source` of a module call: its kind, its parts, and whether two spellings mean the same module.

use super::{Place, SourceParts};
use crate::span::Span;
use percent_encoding::percent_decode_str;
use std::borrow::Cow;

/// The prefixes of the sources that are Git or Mercurial repositories.
const REPOSITORY_PREFIXES: [&str; 6] =
    ["git::", "git://", "hg::", "git@", "github.com/", "bitbucket.org/"];

/// The prefixes that Terraform adds to the short forms of sources.
const IMPLIED_PREFIXES: [&str; 5] =
    ["registry.terraform.io/", "registry.opentofu.org/", "git::", "https://", "ssh://"];

/// The `source` of a module call whose text is known.
#[derive(Clone, Debug)]
pub(crate) struct ModuleSource {
    pub(crate) text: Box<str>,
    /// The span without quotes.
    pub(crate) span: Span,
    pub(crate) kind: SourceKind,
}

/// The kind of place that a module comes from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SourceKind {
    /// A relative path.
    Local,
    /// `[HOST/]NAMESPACE/NAME/PROVIDER[//DIRECTORY]`
    Registry,
    /// A Git or Mercurial repository.
    Repository,
    /// An archive, a bucket, or an absolute path.
    Other,
    /// A source like `modules/db`, which has neither `./` nor a host.
    Invalid,
}

impl SourceKind {
    pub(crate) fn of(source: &str) -> Self {
        let starts_with_any =
            |prefixes: &[&str]| prefixes.iter().any(|prefix| source.starts_with(prefix));
        if starts_with_any(&["./", "../", ".\\", "..\\"]) {
            Self::Local
        } else if starts_with_any(&REPOSITORY_PREFIXES) {
            Self::Repository
        } else if is_registry_address(source) {
            Self::Registry
        } else if starts_with_host(source) || source.starts_with(['/', '\\']) {
            Self::Other
        } else {
            Self::Invalid
        }
    }
}

fn starts_with_host(source: &str) -> bool {
    let first_part = source.split('/').next().unwrap_or_default();
    first_part.trim_start_matches('.').contains([':', '.', '@'])
}

/// Checks whether a source has the form of [`SourceKind::Registry`].
fn is_registry_address(source: &str) -> bool {
    let is_word = |word: &&str| {
        !word.is_empty() && word.chars().all(|c| c.is_alphanumeric() || "-_".contains(c))
    };

    let parts = SourceParts::split(source);
    let address = if parts.subdirectory.is_some() { parts.package } else { source };
    match &address.split('/').collect::<Vec<_>>()[..] {
        // example/network/aws
        names @ [_, _, _] => names.iter().all(is_word),
        // registry.example.com/example/network/aws
        [host, names @ ..] if names.len() == 3 => {
            host.contains('.')
                && host.starts_with(char::is_alphanumeric)
                && names.iter().all(is_word)
        }
        _ => false,
    }
}

impl ModuleSource {
    pub(crate) fn new(Place { name: text, span }: Place) -> Self {
        Self { kind: SourceKind::of(&text), text, span }
    }

    /// Returns the relative path of a local module, with `/` as the separator.
    pub(crate) fn local_path(&self) -> Option<Cow<'_, str>> {
        match self.kind {
            SourceKind::Local if self.text.contains('\\') => {
                Some(self.text.replace('\\', "/").into())
            }
            SourceKind::Local => Some(Cow::Borrowed(&self.text)),
            // `.` and `..` without a slash are reported as invalid, but it is clear which directory is meant.
            _ if matches!(&*self.text, "." | "..") => Some(Cow::Borrowed(&self.text)),
            _ => None,
        }
    }

    /// Returns the directory in a remote package, which follows `//`.
    pub(crate) fn subdirectory(&self) -> Option<&str> {
        if self.kind == SourceKind::Local {
            None
        } else {
            SourceParts::split(&self.text).subdirectory
        }
    }

    /// Returns the value of a parameter after the `?`.
    pub(crate) fn parameter(&self, name: &str) -> Option<&str> {
        SourceParts::split(&self.text)
            .parameters()
            .find_map(|(key, value)| (key == name).then_some(value))
    }

    /// Returns the branch, tag or commit of a repository.
    pub(crate) fn revision(&self) -> Option<&str> {
        self.parameter("ref").or_else(|| self.parameter("rev")).filter(|name| !name.is_empty())
    }

    pub(crate) fn is_mercurial(&self) -> bool {
        self.text.starts_with("hg::")
    }

    /// Checks whether `recorded`, a source in the manifest `modules.json`, is a spelling of this source.
    pub(crate) fn is_recorded_as(&self, recorded: &str) -> bool {
        NormalizedSource::of(&self.text) == NormalizedSource::of(recorded)
    }
}

/// A remote source in a form that is the same for all of its spellings, such as `github.com/example/a` and
/// `git::https://github.com/example/a.git`.
#[derive(PartialEq, Eq)]
struct NormalizedSource {
    /// The host, the repository and the directory in it.
    segments: Vec<String>,
    /// The parameters, sorted.
    parameters: Vec<[String; 2]>,
}

impl NormalizedSource {
    fn of(mut source: &str) -> Self {
        for prefix in IMPLIED_PREFIXES {
            source = source.trim_prefix(prefix);
        }
        let parts = SourceParts::split(source);

        let segments = parts
            .location
            .split(['/', ':'])
            .filter(|segment| !matches!(*segment, "" | "."))
            .map(|segment| segment.trim_end_matches(".git").to_owned())
            .collect();

        let decode = |text| percent_decode_str(text).decode_utf8_lossy().into_owned();
        let mut parameters: Vec<_> =
            parts.parameters().map(|(name, value)| [name, value].map(decode)).collect();
        parameters.sort();

        Self { segments, parameters }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn source(text: &str) -> ModuleSource {
        ModuleSource::new(Place { name: text.into(), span: Span::default() })
    }

    #[test]
    fn kinds_are_distinguished() {
        for (text, kind) in [
            ("example/network/aws", SourceKind::Registry),
            ("example/network/aws//modules/a", SourceKind::Registry),
            ("registry.example.com/example/network/aws", SourceKind::Registry),
            ("./modules/a", SourceKind::Local),
            ("../a/b/c", SourceKind::Local),
            ("..\\a", SourceKind::Local),
            ("git::https://example.com/a.git", SourceKind::Repository),
            ("github.com/example/a/b", SourceKind::Repository),
            ("git@github.com:example/a.git", SourceKind::Repository),
            ("https://example.com/a.zip", SourceKind::Other),
            ("s3::https://s3.amazonaws.com/a/b.zip", SourceKind::Other),
            ("oci://example.com/a/b", SourceKind::Other),
            ("modules/a", SourceKind::Invalid),
        ] {
            assert_eq!(source(text).kind, kind, "{text}");
        }
        assert_eq!(source("..\\a\\b").local_path().unwrap(), "../a/b");
    }

    #[test]
    fn the_revision_is_in_the_query() {
        assert_eq!(source("git::https://example.com/a.git?ref=v1.0").revision(), Some("v1.0"));
        assert_eq!(
            source("git::https://example.com/a.git//b?depth=1&ref=main").revision(),
            Some("main")
        );
        assert_eq!(source("git::https://example.com/a.git").revision(), None);
    }
}
