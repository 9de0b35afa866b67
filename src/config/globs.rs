//! Glob patterns in a configuration. Paths are relative to the directory of the configuration. `*`
//! and `?` do not match `/`, but `**` does.

use super::Located;
use crate::languages::is_markdown;
use crate::text::invalid;
use globset::{Candidate, Glob, GlobBuilder, GlobSet, GlobSetBuilder};
use std::path::{Path, PathBuf};

/// The error messages for the invalid globs of a list.
pub type BadGlobs = Vec<Located<String>>;

/// The directory that globs are relative to.
#[derive(Clone, Copy)]
enum GlobBase {
    ConfigDirectory,
    CurrentDirectory,
}

impl GlobBase {
    /// Returns the words for it in a message.
    const fn description(self) -> &'static str {
        match self {
            Self::ConfigDirectory => "the directory of this file",
            Self::CurrentDirectory => "the current directory",
        }
    }
}

/// A list of compiled globs.
#[derive(Clone, Debug, Default)]
pub struct Globs {
    parts: Vec<Part>,
    /// Whether they also match all Markdown files, for `[files] markdown`.
    pub(crate) has_markdown: bool,
}

/// The globs that one file contains.
#[derive(Clone, Debug)]
struct Part {
    patterns: Vec<Located<String>>,
    set: GlobSet,
    /// The [`literal_start`] of the patterns.
    start: String,
    /// The directories, if the globs are used in another configuration than they are written in.
    moved: Option<Moved>,
}

#[derive(Clone, Debug)]
struct Moved {
    written_in: PathBuf,
    used_in: PathBuf,
}

impl Part {
    fn matches(&self, path: &Path) -> bool {
        let is_match = |path: &Path| {
            may_start_with(path, &self.start) && self.set.is_match_candidate(&Candidate::new(path))
        };
        match &self.moved {
            None => is_match(path) && !path.has_root(),
            Some(Moved { written_in, used_in }) => {
                used_in.join(path).strip_prefix(written_in).is_ok_and(is_match)
            }
        }
    }
}

impl Globs {
    /// Compiles `patterns`, or returns an error message for each invalid one.
    pub fn new(patterns: Vec<Located<String>>) -> Result<Self, BadGlobs> {
        Self::compile(patterns, GlobBase::ConfigDirectory, |pattern| vec![pattern])
    }

    /// Like [`Globs::new`], but for patterns that exclude whole directories: `dir`, `dir/` and
    /// `dir/**` all match the directory. Only the last one also matches the files in it, for a
    /// search that starts inside the directory.
    pub fn for_exclusion(patterns: Vec<Located<String>>) -> Result<Self, BadGlobs> {
        Self::compile(patterns, GlobBase::ConfigDirectory, with_directory)
    }

    /// Like [`Globs::for_exclusion`], for patterns from the command line.
    pub(crate) fn for_exclusion_flag(patterns: Vec<Located<String>>) -> Result<Self, BadGlobs> {
        Self::compile(patterns, GlobBase::CurrentDirectory, with_directory)
    }

    fn compile(
        patterns: Vec<Located<String>>,
        base: GlobBase,
        variants: fn(&str) -> Vec<&str>,
    ) -> Result<Self, BadGlobs> {
        let mut builder = GlobSetBuilder::new();
        let mut faults = Vec::new();
        for pattern in &patterns {
            match compile_one(&pattern.value, base, variants) {
                Ok(globs) => {
                    for glob in globs {
                        builder.add(glob);
                    }
                }
                Err(fault) => faults.push(Located { value: fault, span: pattern.span }),
            }
        }
        match (faults.is_empty(), builder.build()) {
            (true, Ok(_)) if patterns.is_empty() => Ok(Self::default()),
            (true, Ok(set)) => {
                let part = Part { start: literal_start(&patterns), patterns, set, moved: None };
                Ok(Self { parts: vec![part], has_markdown: false })
            }
            (true, Err(error)) => {
                let span = patterns.first().map(|pattern| pattern.span).unwrap_or_default();
                Err(vec![Located { value: error.kind().to_string(), span }])
            }
            (false, _) => Err(faults),
        }
    }

    /// Checks whether the list is empty, so that nothing can match.
    pub fn is_empty(&self) -> bool {
        self.parts.is_empty() && !self.has_markdown
    }

    /// Checks whether a glob matches `path`, which is relative to the directory of the
    /// configuration.
    pub fn matches(&self, path: &Path) -> bool {
        (self.has_markdown && is_markdown(path)) || self.parts.iter().any(|part| part.matches(path))
    }

    /// Returns the globs of [`Globs::new`] that match none of the relative `paths`, which are sorted by their bytes.
    /// Those of an extended configuration are left out, since they may be for other directories.
    pub(crate) fn unmatched(&self, paths: &[String]) -> Vec<&str> {
        let mut all = Vec::new();
        for part in self.parts.iter().filter(|part| part.moved.is_none()) {
            for pattern in &part.patterns {
                let start = literal_start(std::slice::from_ref(pattern));
                let later = &paths[paths.partition_point(|path| *path < start)..];

                // It is compiled again, since the whole set would try each of its globs.
                let alone = Self::new(vec![pattern.clone()]).unwrap_or_default();
                let mut candidates = later.iter().take_while(|path| path.starts_with(&start));
                if !candidates.any(|path| alone.matches(Path::new(path))) {
                    all.push(pattern.value.as_str());
                }
            }
        }
        all
    }

    pub(crate) fn append(&mut self, others: Self) {
        self.parts.extend(others.parts);
    }

    /// Makes the globs of a configuration in one absolute directory match the same files when they are
    /// a part of one in another directory.
    pub(super) fn move_between(&mut self, from: &Path, to: &Path) {
        for part in &mut self.parts {
            let written_in = part.moved.take().map_or(from.to_owned(), |moved| moved.written_in);
            part.moved = Some(Moved { written_in, used_in: to.to_owned() });
        }
    }

    pub(super) fn patterns(&self) -> impl Iterator<Item = &Located<String>> {
        self.parts.iter().flat_map(|part| &part.patterns)
    }
}

impl PartialEq for Globs {
    fn eq(&self, other: &Self) -> bool {
        self.patterns().eq(other.patterns())
    }
}

/// Globs of directories. They are matched by way of a file in the directory, so that `.` and `**` match the
/// `base` itself, and `*` does not.
#[derive(Clone)]
pub(crate) struct DirectoryGlobs {
    pub(super) base: PathBuf,
    of_file: Globs,
    /// The base, followed by the [`literal_start`] of the patterns.
    start: String,
}

impl DirectoryGlobs {
    /// Compiles patterns that are known to be valid.
    pub(super) fn new(base: &Path, mut patterns: Vec<Located<String>>) -> Self {
        // A base that is not UTF-8 rules nothing out.
        let start = base.join(literal_start(&patterns));
        let start = start.to_str().unwrap_or_default().trim_end_matches('/').to_owned();

        for pattern in &mut patterns {
            pattern.value = format!("{}/file", pattern.value.trim_end_matches('/'));
        }
        Self { base: base.to_owned(), of_file: Globs::new(patterns).unwrap_or_default(), start }
    }

    pub(crate) fn matches(&self, directory: &Path) -> bool {
        may_start_with(directory, &self.start)
            && directory
                .strip_prefix(&self.base)
                .is_ok_and(|below| self.of_file.matches(&below.join("file")))
    }
}

/// Returns a text that each path starts with if it matches one of the patterns.
///
/// A configuration can have a table for each of its directories. Comparing this rules out nearly all of them for
/// a path, and is much quicker than matching.
fn literal_start(patterns: &[Located<String>]) -> String {
    let is_literal = |c: &char| c.is_alphanumeric() || matches!(c, '/' | '_' | '-');
    let mut patterns = patterns.iter().map(|pattern| pattern.value.trim_start_matches("./"));

    let mut start: String =
        patterns.next().unwrap_or_default().chars().take_while(is_literal).collect();
    for pattern in patterns {
        while !pattern.starts_with(&start) {
            start.pop();
        }
    }
    // `vendor/**` also matches `vendor`.
    start.trim_end_matches('/').to_owned()
}

fn may_start_with(path: &Path, start: &str) -> bool {
    // A `/` in a pattern matches both separators of Windows.
    cfg!(windows) || path.as_os_str().as_encoded_bytes().starts_with(start.as_bytes())
}

/// Returns a pattern, and also `dir` for the pattern `dir/**`.
fn with_directory(pattern: &str) -> Vec<&str> {
    let mut directory = pattern;
    while let Some(shorter) = directory.strip_suffix("/**") {
        directory = shorter;
    }
    if directory == pattern { vec![pattern] } else { vec![directory, pattern] }
}

/// Compiles the variants of a pattern, or returns an error message.
fn compile_one(
    written: &str,
    base: GlobBase,
    variants: fn(&str) -> Vec<&str>,
) -> Result<Vec<Glob>, String> {
    let mut pattern = written;
    while let Some(rest) = pattern.strip_prefix("./") {
        pattern = rest;
    }

    if pattern.is_empty() {
        return Err("the glob must not be empty".to_owned());
    }
    if Path::new(pattern).has_root() {
        let reason = format!("expected a path relative to {}", base.description());
        return Err(invalid("glob", pattern, &reason));
    }
    if pattern.split('/').any(|part| part == "..") {
        let reason = format!("expected a path in {}", base.description());
        return Err(invalid("glob", pattern, &reason));
    }

    let compile = |pattern| GlobBuilder::new(pattern).literal_separator(true).build();
    let globs: Result<_, _> =
        variants(pattern.trim_end_matches('/')).into_iter().map(compile).collect();
    globs.map_err(|error| invalid("glob", written, &error.kind().to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::span::Span;

    fn located(patterns: &[&str]) -> Vec<Located<String>> {
        let span = Span::new(3, 5);
        patterns.iter().map(|&p| Located { value: p.to_owned(), span }).collect()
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
            let met = globs.matches(Path::new("vendor/a/b.hcl"));
            assert_eq!(met, pattern.ends_with('*'), "{pattern}");
        }
        assert!(Globs::for_exclusion(located(&["**"])).unwrap().matches(Path::new("a/b")));
    }

    #[test]
    fn invalid_globs_are_reported_with_their_position() {
        let faults = Globs::new(located(&["a[", "ok", "/abs", "../x", ""])).unwrap_err();
        let starts: Vec<_> = faults.iter().map(|fault| fault.value.as_str()).collect();
        assert_eq!(starts.len(), 4);
        assert!(starts[0].starts_with("invalid glob `a[`: unclosed"), "{}", starts[0]);
        assert!(starts[1].contains("relative to") && starts[2].contains("`../x`"));
        assert_eq!(starts[3], "the glob must not be empty");
        assert_eq!(faults[0].span, Span::new(3, 5));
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
