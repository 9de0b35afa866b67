//! Glob patterns in a configuration. Paths are relative to the directory of the configuration. `*`
//! and `?` do not match `/`, but `**` does.

use super::Located;
use crate::source::file_types::is_markdown;
use crate::text::{PathText, invalid};
use globset::{Glob, GlobBuilder, GlobSet, GlobSetBuilder};
use std::path::{Path, PathBuf};

/// The error messages for the invalid globs of a list.
pub(crate) type BadGlobs = Vec<Located<String>>;

/// A list of compiled globs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Globs {
    /// One group for each list in a configuration or on the command line.
    groups: Vec<GlobGroup>,
    /// Whether they also match all Markdown files, for `[files] markdown`.
    pub(crate) has_markdown: bool,
}

impl Globs {
    /// Compiles `patterns`, or returns an error message for each invalid one.
    pub(crate) fn new(patterns: Vec<Located<String>>) -> Result<Self, BadGlobs> {
        Self::compile(patterns, GlobKind::Files)
    }

    /// Like [`Globs::new`], but for patterns that exclude whole directories: `dir`, `dir/` and
    /// `dir/**` all match the directory. Only the last one also matches the files in it, for a
    /// search that starts inside the directory.
    pub(crate) fn for_exclusion(patterns: Vec<Located<String>>) -> Result<Self, BadGlobs> {
        Self::compile(patterns, GlobKind::Exclusion)
    }

    /// Like [`Globs::for_exclusion`], for patterns from the command line.
    pub(crate) fn for_exclusion_flag(patterns: Vec<Located<String>>) -> Result<Self, BadGlobs> {
        Self::compile(patterns, GlobKind::ExclusionFlag)
    }

    /// Like [`Globs::new`], but a pattern without wildcards also matches the contents of the directory it names.
    pub(crate) fn for_override(patterns: Vec<Located<String>>) -> Result<Self, BadGlobs> {
        Self::compile(patterns, GlobKind::Override)
    }

    fn compile(patterns: Vec<Located<String>>, kind: GlobKind) -> Result<Self, BadGlobs> {
        let mut builder = GlobSetBuilder::new();
        let mut ends_in_wildcard = Vec::new();
        let mut errors = Vec::new();
        for pattern in &patterns {
            match compile_pattern(&pattern.value, kind) {
                Ok(globs) => {
                    for glob in globs {
                        ends_in_wildcard.push(glob.glob().trim_end_matches('}').ends_with('*'));
                        builder.add(glob);
                    }
                }
                Err(message) => errors.push(Located { value: message, span: pattern.span }),
            }
        }
        if !errors.is_empty() {
            return Err(errors);
        }

        let Some(first_pattern) = patterns.first() else { return Ok(Self::default()) };
        let set = builder.build().map_err(|error| {
            vec![Located { value: error.kind().to_string(), span: first_pattern.span }]
        })?;

        let group = GlobGroup {
            prefix: literal_prefix(&patterns),
            patterns,
            kind,
            file: None,
            set,
            ends_in_wildcard,
            relocation: None,
        };
        Ok(Self { groups: vec![group], has_markdown: false })
    }

    /// Checks whether the list is empty, so that nothing can match.
    pub(crate) fn is_empty(&self) -> bool {
        self.groups.is_empty() && !self.has_markdown
    }

    /// Checks whether a glob matches `path`, which is relative to the directory of the
    /// configuration.
    pub(crate) fn matches(&self, path: &Path) -> bool {
        (self.has_markdown && is_markdown(path))
            || self.groups.iter().any(|group| group.matches(path))
    }

    /// Checks whether any glob ends in `*`.
    pub(crate) fn has_final_wildcard(&self) -> bool {
        self.groups.iter().any(|group| group.ends_in_wildcard.contains(&true))
    }

    /// Like [`Globs::matches`], without the globs that end in `*`. Those match files of any format.
    pub(crate) fn matches_by_name(&self, path: &Path) -> bool {
        (self.has_markdown && is_markdown(path))
            || self.groups.iter().any(|group| group.matches_by_name(path))
    }

    /// Checks whether a glob spells out the name of the directory at `path`, as `.ci` and `.ci/**/*.tf` do for `.ci`.
    /// A wildcard such as `**` doesn't. Only meant for what a search skips: hidden directories and files, and `vendor`.
    pub(crate) fn names_skipped_directory(&self, path: &Path) -> bool {
        self.groups.iter().any(|group| {
            let prefixes = group.patterns.iter().flat_map(skipped_directory_prefixes).collect();
            let Ok(Self { groups, .. }) = Self::new(prefixes) else { return false };
            groups.into_iter().any(|prefixes| {
                GlobGroup { relocation: group.relocation.clone(), ..prefixes }.matches(path)
            })
        })
    }

    /// Returns the patterns that match none of the relative `paths`, which are sorted by their bytes.
    /// The globs of an extended configuration are left out, since they may be for other directories.
    pub(crate) fn unmatched(&self, paths: &[String]) -> Vec<&str> {
        self.groups
            .iter()
            .filter(|group| group.relocation.is_none())
            .flat_map(|group| {
                group
                    .patterns
                    .iter()
                    .filter(|pattern| !matches_any_path(pattern, group.kind, paths))
            })
            .map(|pattern| pattern.value.as_str())
            .collect()
    }

    /// Records the configuration `file` that contains the patterns.
    pub(super) fn written_in(mut self, file: &Path) -> Self {
        for group in &mut self.groups {
            group.file = Some(file.to_owned());
        }
        self
    }

    /// Returns each pattern as the user wrote it, for globs that are used in the absolute `directory`.
    pub(crate) fn as_written<'a>(
        &'a self,
        directory: &'a Path,
    ) -> impl Iterator<Item = WrittenGlob<'a>> {
        self.groups.iter().flat_map(move |group| {
            let base = group.relocation.as_ref().map_or(directory, |moved| &moved.written_in);
            let file = group.file.as_deref();
            group.patterns.iter().map(move |pattern| WrittenGlob {
                pattern: &pattern.value,
                base,
                file,
            })
        })
    }

    pub(crate) fn append(&mut self, others: Self) {
        self.groups.extend(others.groups);
    }

    /// Moves the globs from a configuration in the directory `from` to a configuration in the directory `to`, so
    /// that they still match the same files. Both paths are absolute.
    pub(super) fn move_between(&mut self, from: &Path, to: &Path) {
        for group in &mut self.groups {
            let written_in = match group.relocation.take() {
                Some(earlier) => earlier.written_in,
                None => from.to_owned(),
            };
            group.relocation = Some(GlobRelocation { written_in, used_in: to.to_owned() });
        }
    }

    /// Removes all patterns.
    pub(super) fn clear(&mut self) {
        self.groups.clear();
    }

    pub(super) fn patterns(&self) -> impl Iterator<Item = &Located<String>> {
        self.groups.iter().flat_map(|group| &group.patterns)
    }
}

impl PartialEq for Globs {
    fn eq(&self, other: &Self) -> bool {
        self.patterns().eq(other.patterns())
    }
}

/// A pattern and where it comes from.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct WrittenGlob<'a> {
    pub(crate) pattern: &'a str,
    /// The absolute directory that the pattern is relative to.
    pub(crate) base: &'a Path,
    /// The configuration file that contains it, or `None` for the command line.
    pub(crate) file: Option<&'a Path>,
}

/// The globs of one list.
#[derive(Clone, Debug)]
struct GlobGroup {
    patterns: Vec<Located<String>>,
    kind: GlobKind,
    /// The configuration file that contains the list, as it is shown. Only set for `exclude`.
    file: Option<PathBuf>,
    set: GlobSet,
    /// For each glob in the set, whether it ends in `*`.
    ends_in_wildcard: Vec<bool>,
    /// The [`literal_prefix`] of the patterns.
    prefix: String,
    /// `None` if the globs are used in the configuration that they are written in.
    relocation: Option<GlobRelocation>,
}

/// The absolute directories of globs that are written in one place, and used in a configuration elsewhere.
#[derive(Clone, Debug)]
struct GlobRelocation {
    written_in: PathBuf,
    used_in: PathBuf,
}

impl GlobGroup {
    fn matches(&self, path: &Path) -> bool {
        self.matches_with(path, &|path| self.set.is_match(path))
    }

    fn matches_by_name(&self, path: &Path) -> bool {
        self.matches_with(path, &|path| {
            self.set.matches(path).into_iter().any(|index| !self.ends_in_wildcard[index])
        })
    }

    /// Applies a `test` to `path` as it is seen from the directory in which the globs are written.
    fn matches_with(&self, path: &Path, test: &dyn Fn(&Path) -> bool) -> bool {
        let is_match = |path: &Path| may_start_with(path, &self.prefix) && test(path);

        match &self.relocation {
            // An absolute path is outside of the directory of the configuration.
            None => is_match(path) && !path.has_root(),
            Some(GlobRelocation { written_in, used_in }) => {
                used_in.join(path).strip_prefix(written_in).is_ok_and(is_match)
            }
        }
    }
}

/// Globs of directories. They are matched by way of a file in the directory, so that `.` and `**` match the
/// `base` itself, and `*` does not.
#[derive(Clone)]
pub(crate) struct DirectoryGlobs {
    pub(super) base: PathBuf,
    /// The patterns, each followed by `/file`.
    file_globs: Globs,
    /// The base, followed by the [`literal_prefix`] of the patterns.
    prefix: String,
}

impl DirectoryGlobs {
    /// Compiles patterns that are known to be valid.
    pub(super) fn new(base: &Path, mut patterns: Vec<Located<String>>) -> Self {
        // A base that is not UTF-8 rules nothing out.
        let prefix = base.join(literal_prefix(&patterns));
        let prefix = prefix.to_str().unwrap_or_default().trim_end_matches('/').to_owned();

        for pattern in &mut patterns {
            pattern.value = format!("{}/file", pattern.value.trim_end_matches('/'));
        }
        let file_globs = Globs::new(patterns).unwrap_or_default();
        Self { base: base.to_owned(), file_globs, prefix }
    }

    /// Checks whether a glob matches the absolute path of a `directory`.
    pub(crate) fn matches(&self, directory: &Path) -> bool {
        if !may_start_with(directory, &self.prefix) {
            return false;
        }

        let Ok(relative) = directory.strip_prefix(&self.base) else { return false };
        self.file_globs.matches(&relative.join("file"))
    }
}

/// Checks whether a single pattern matches one of the relative `paths`, which are sorted by their bytes.
fn matches_any_path(pattern: &Located<String>, kind: GlobKind, paths: &[String]) -> bool {
    // The pattern is compiled again, since the set that contains it would try each of its globs.
    let glob = Globs::compile(vec![pattern.clone()], kind).unwrap_or_default();

    let prefix = literal_prefix(std::slice::from_ref(pattern));
    let first_candidate = paths.partition_point(|path| *path < prefix);
    paths[first_candidate..]
        .iter()
        .take_while(|path| path.starts_with(&prefix))
        .any(|path| glob.matches(Path::new(path)))
}

/// Returns a text that each path starts with if it matches one of the patterns.
///
/// A configuration can have a table for each of its directories. Comparing prefixes rules out nearly all
/// tables for a path, and is much quicker than matching.
fn literal_prefix(patterns: &[Located<String>]) -> String {
    let is_literal = |c: &char| c.is_alphanumeric() || matches!(c, '/' | '_' | '-');
    let mut patterns = patterns.iter().map(|pattern| pattern.value.trim_start_matches("./"));

    let first_pattern = patterns.next().unwrap_or_default();
    let mut prefix: String = first_pattern.chars().take_while(is_literal).collect();
    for pattern in patterns {
        while !pattern.starts_with(&prefix) {
            prefix.pop();
        }
    }

    // `vendor/**` also matches `vendor`.
    prefix.trim_end_matches('/').to_owned()
}

fn may_start_with(path: &Path, prefix: &str) -> bool {
    // A `/` in a pattern matches both separators of Windows.
    cfg!(windows) || path.as_os_str().as_encoded_bytes().starts_with(prefix.as_bytes())
}

/// What a list of patterns is for, which determines how it treats directories.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum GlobKind {
    Files,
    Override,
    Exclusion,
    ExclusionFlag,
}

impl GlobKind {
    /// Describes the directory that the patterns are relative to, for a message.
    const fn base_description(self) -> &'static str {
        match self {
            Self::Files | Self::Override | Self::Exclusion => "the directory of this file",
            Self::ExclusionFlag => "the current directory",
        }
    }

    /// Returns the glob that `pattern` implies in addition to itself, if any.
    fn implied_glob(self, pattern: &str) -> Option<String> {
        match self {
            Self::Files => None,
            // `legacy` also matches `legacy/**`.
            Self::Override if pattern.contains(['*', '?', '[', '{']) => None,
            Self::Override if pattern == "." => Some("**".to_owned()),
            Self::Override => Some(format!("{pattern}/**")),
            // `vendor/**` also matches `vendor`.
            Self::Exclusion | Self::ExclusionFlag => {
                let directory = pattern.trim_end_matches("/**");
                (directory != pattern).then(|| directory.to_owned())
            }
        }
    }
}

/// Compiles a pattern and the glob that it implies, or returns an error message.
fn compile_pattern(original: &str, kind: GlobKind) -> Result<Vec<Glob>, String> {
    let mut pattern = original;
    while let Some(rest) = pattern.strip_prefix("./") {
        pattern = rest;
    }

    if pattern.is_empty() {
        return Err("the glob must not be empty".to_owned());
    }
    if Path::new(pattern).has_root() {
        // In `.gitignore`, a slash anchors a pattern.
        let mut reason = format!("expected a path relative to {}", kind.base_description());
        if pattern.starts_with('/') {
            reason = format!("{reason}; to match only there, write `.{pattern}`");
        }
        return Err(invalid("glob", pattern, &reason));
    }
    if pattern.split('/').any(|part| part == "..") {
        let reason = format!("expected a path in {}", kind.base_description());
        return Err(invalid("glob", pattern, &reason));
    }

    let pattern = pattern.trim_end_matches('/');
    let implied = kind.implied_glob(pattern);
    implied
        .as_deref()
        .into_iter()
        .chain([pattern])
        .map(|glob| GlobBuilder::new(glob).literal_separator(true).build())
        .collect::<Result<_, _>>()
        .map_err(|error| invalid("glob", original, &error.kind().to_string()))
}

/// Returns the pattern that only matches `path`, even if its names contain wildcards.
pub(crate) fn literal_glob(path: &Path) -> String {
    globset::escape(&path.with_slashes()).replace('\\', r"\\")
}

/// Returns the prefixes of a pattern that end in a hidden name or `vendor`, such as `ops/.ci` for `ops/.ci/*.tf`.
fn skipped_directory_prefixes(pattern: &Located<String>) -> Vec<Located<String>> {
    let parts: Vec<&str> = pattern.value.split('/').collect();

    let mut prefixes = Vec::new();
    for (index, part) in parts.iter().enumerate() {
        let is_hidden = part.starts_with('.') && !matches!(*part, "." | "..");
        if is_hidden || *part == "vendor" {
            prefixes.push(Located { value: parts[..=index].join("/"), ..pattern.clone() });
        }
    }
    prefixes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::span::Span;

    fn located(patterns: &[&str]) -> Vec<Located<String>> {
        let span = Span::new(3, 5);
        patterns.iter().map(|&pattern| Located { value: pattern.to_owned(), span }).collect()
    }

    fn matches(pattern: &str, path: &str) -> bool {
        Globs::new(located(&[pattern])).unwrap().matches(Path::new(path))
    }

    #[test]
    fn only_two_stars_match_slashes() {
        assert!(matches("*.hcl", "a.hcl") && !matches("*.hcl", "b/a.hcl"));
        assert!(matches("**/*.hcl", "a.hcl") && matches("**/*.hcl", "b/c/a.hcl"));
        assert!(matches("config/**/*.{hcl,json}", "config/a.json"));
        assert!(matches("./a.hcl", "a.hcl"));
    }

    #[test]
    fn patterns_of_one_list_can_start_differently() {
        let globs = Globs::new(located(&["apps/a/*.hcl", "./apps/b.hcl", "api/**"])).unwrap();
        for path in ["apps/a/x.hcl", "apps/b.hcl", "api/x"] {
            assert!(globs.matches(Path::new(path)), "{path}");
        }

        let directories = DirectoryGlobs::new(Path::new("/r"), located(&["apps/**", "."]));
        for (path, expected) in
            [("/r", true), ("/r/apps", true), ("/r/apps/a", true), ("/r/app", false)]
        {
            assert_eq!(directories.matches(Path::new(path)), expected, "{path}");
        }
    }

    #[test]
    fn excluded_directory_includes_its_contents() {
        for pattern in ["vendor", "vendor/", "vendor/**", "./vendor/**/**"] {
            let globs = Globs::for_exclusion(located(&[pattern])).unwrap();
            assert!(globs.matches(Path::new("vendor")), "{pattern}");
            // For a search that starts inside the directory.
            let matches_content = globs.matches(Path::new("vendor/a/b.hcl"));
            assert_eq!(matches_content, pattern.ends_with('*'), "{pattern}");
        }
        assert!(Globs::for_exclusion(located(&["**"])).unwrap().matches(Path::new("a/b")));
    }

    #[test]
    fn invalid_globs_are_reported_with_their_position() {
        let errors = Globs::new(located(&["a[", "ok", "/abs", "../x", ""])).unwrap_err();
        let messages: Vec<_> = errors.iter().map(|error| error.value.as_str()).collect();
        assert_eq!(messages.len(), 4);
        assert!(messages[0].starts_with("invalid glob `a[`: unclosed"), "{}", messages[0]);
        assert!(messages[1].contains("relative to") && messages[2].contains("`../x`"));
        assert_eq!(messages[3], "the glob must not be empty");
        assert_eq!(errors[0].span, Span::new(3, 5));
    }

    #[test]
    #[cfg(unix)]
    fn globs_match_names_that_are_not_utf8() {
        use std::ffi::OsStr;
        use std::os::unix::ffi::OsStrExt;
        let globs = Globs::new(located(&["*.hcl"])).unwrap();
        assert!(globs.matches(Path::new(OsStr::from_bytes(b"\xff.hcl"))));
    }
}
