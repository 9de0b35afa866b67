//! Reads the files in which version managers look for the version of a tool.
//!
//! ```text
//! .terraform-version   1.9.5
//! .tool-versions       terraform 1.9.5
//! mise.toml            terraform = "1.9.5", in the table `[tools]`
//! ```

use super::{Files, Listing, SMALL_FILE};
use crate::diagnostic::{Location, RelatedFile};
use crate::source::file_types::MISE_FILES;
use crate::source::text::strip_bom;
use crate::span::Span;
use crate::version::{Version, VersionConstraint};
use std::path::Path;
use std::sync::Arc;
use toml::de::{DeTable, DeValue};

/// The repositories that publish each tool, as mise's backends name them.
const REPOSITORIES: [(&str, &str); 4] = [
    ("opentofu", "opentofu/opentofu"),
    ("packer", "hashicorp/packer"),
    ("terraform", "hashicorp/terraform"),
    ("terragrunt", "gruntwork-io/terragrunt"),
];

/// The backends of mise that install a tool by its plain name. On npm or PyPI, that name belongs to other software.
const BACKENDS_BY_NAME: [&str; 5] = ["aqua", "asdf", "conda", "http", "vfox"];

/// The version that a file asks for.
pub(crate) struct VersionRequest {
    /// It is `None` for `latest`, for a major version alone, and for several versions.
    pub(crate) version: Option<Version>,
    pub(crate) location: Location,
    /// Whether the version lacks its last number, like `1.9`, so that any patch may be selected.
    is_prefix: bool,
}

impl VersionRequest {
    /// Returns the releases that the version manager may select, if the request limits them.
    pub(crate) fn allowed_releases(&self) -> Option<VersionConstraint> {
        let version = self.version.as_ref()?;
        Some(if self.is_prefix {
            VersionConstraint::patches_of(version)
        } else {
            VersionConstraint::exactly(version)
        })
    }
}

/// The version files in one directory.
#[derive(Clone, Copy)]
pub(crate) struct VersionFiles<'a> {
    directory: &'a Path,
    files: Files<'a>,
}

impl<'a> VersionFiles<'a> {
    /// Returns `None` for a directory without such files, as most are.
    pub(crate) fn of(directory: &'a Path, files: Files<'a>) -> Option<Self> {
        files.get::<Listing>(directory).has_version_file.then_some(Self { directory, files })
    }

    /// Reads the request for a `tool` in any of the files.
    pub(crate) fn request(self, tool: &str) -> Option<VersionRequest> {
        self.in_own_file(tool).or_else(|| self.in_shared_file(tool))
    }

    /// Reads the file that is only for one `tool`, such as `.terraform-version`.
    pub(crate) fn in_own_file(self, tool: &str) -> Option<VersionRequest> {
        self.read(&format!(".{tool}-version"), tool, |text| Some(span_in(text, text.trim())))
    }

    /// Reads the entry for a `tool` in the files of asdf and mise, which are for many tools.
    pub(crate) fn in_shared_file(self, tool: &str) -> Option<VersionRequest> {
        MISE_FILES
            .iter()
            .find_map(|name| self.read(name, tool, |text| find_in_mise(text, tool)))
            .or_else(|| self.read(".tool-versions", tool, |text| find_in_tool_versions(text, tool)))
    }

    /// Reads the version of `tool` at the span that `find` returns for the text of the file `name`.
    fn read(
        self,
        name: &str,
        tool: &str,
        find: impl Fn(&str) -> Option<Span>,
    ) -> Option<VersionRequest> {
        let path = self.files.file(self.directory, name)?;
        let content = self.files.text_up_to(&path, SMALL_FILE).unwrap_or_default();
        let text = strip_bom(&content);

        let span = find(text)?;
        let written = text[span.range()].trim_matches(['"', '\'']);
        let version = Version::parse(written).filter(|_| written.contains('.'));

        // The file can have secrets, or be a link to any other file. So nothing but a version is quoted.
        let (excerpt, span) = match version {
            Some(_) => only_version(text, span, tool),
            None => (String::new(), Span::default()),
        };
        let file = Arc::new(RelatedFile::new(self.files.shown(&path), excerpt));
        let location = Location { file: Some(file), span };
        Some(VersionRequest { version, location, is_prefix: written.matches('.').count() == 1 })
    }
}

/// Returns the span of all versions in a line such as `terraform 1.9.5 # comment`.
fn find_in_tool_versions(text: &str, tool: &str) -> Option<Span> {
    text.lines().find_map(|line| {
        let entry = line.split('#').next()?.trim();
        let (name, versions) = entry.split_once(char::is_whitespace)?;
        is_name_of(tool, name).then(|| span_in(text, versions.trim_start()))
    })
}

/// Returns the span of the version in `"1.9.5"`, `["1.9.5"]` or `{ version = "1.9.5" }`, or else of the whole value.
fn find_in_mise(text: &str, tool: &str) -> Option<Span> {
    let document = DeTable::parse(text).ok()?;
    let tools = document.get_ref().get("tools")?.get_ref().as_table()?;
    let (_, mut value) = tools.iter().find(|(name, _)| is_name_of(tool, name.get_ref()))?;

    if let DeValue::Array(versions) = value.get_ref()
        && let [only] = &versions[..]
    {
        value = only;
    }
    Some(value.get_ref().get("version").unwrap_or(value).span().into())
}

/// Checks whether `name` is the `tool`, including spellings of mise like `ubi:opentofu/opentofu[exe=tofu]`.
fn is_name_of(tool: &str, name: &str) -> bool {
    let name = name.split_once('[').map_or(name, |(name, _options)| name);
    let Some((backend, package)) = name.split_once(':') else { return name == tool };

    let repository = package.trim_start_matches("github.com/");
    REPOSITORIES.contains(&(tool, repository))
        || (package == tool && BACKENDS_BY_NAME.contains(&backend))
}

/// Returns the span of a `part` of a `text`.
fn span_in(text: &str, part: &str) -> Span {
    let range = text.substr_range(part).expect("a slice of the text");
    Span::new(range.start, range.end)
}

/// Returns an excerpt that shows the version at `span` in its original line and column, and the version's new span.
fn only_version(text: &str, span: Span, tool: &str) -> (String, Span) {
    let before = &text[..span.start as usize];
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let mut excerpt = "\n".repeat(before.matches('\n').count());

    // `terraform = ` is safe to show. Anything more can hold a token, as in `{ install_env = { … }, version = `.
    let prefix = &before[line_start..];
    if prefix.trim_matches(|c: char| !c.is_alphanumeric()) == tool {
        excerpt.push_str(prefix);
    } else {
        excerpt.extend(prefix.chars().map(|_| ' '));
    }

    let start = excerpt.len();
    excerpt.push_str(&text[span.range()]);
    let span = Span::new(start, excerpt.len());
    (excerpt, span)
}
