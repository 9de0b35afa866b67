//! Says whether other code renders or embeds a file, in which case even new whitespace changes a plan.
//!
//! Each language reports its [`Reads`], and the [`resolver`] turns them into globs. That takes a search of the
//! repository, so only ask about a file that would change, or that has an error or a fix.

mod resolver;

use super::analyzers::{analyzer_for, language_of};
use crate::db::{Derived, Files, Listing, parent};
use crate::languages::interface::{Analyzer, ReadFilter, Reads};
use crate::source::file_types::{FileType, Language};
use crate::text::PathText;
use globset::{GlobBuilder, GlobSet};
use memchr::memmem::Finder;
use resolver::{Pattern, Reach, Resolver};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::LazyLock;

/// How the text of a file gets into a plan or a build.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FileUsage {
    /// It's read, hashed, or zipped.
    Embedded,
    /// It's a template, so `${` and `%{` have their meaning everywhere in it.
    Rendered,
}

/// Returns how other code uses the file at `path`. A file that stays code is never only embedded.
pub(super) fn usage_of(path: &Path, files: Files<'_>) -> Option<FileUsage> {
    let language = language_of(path, files);
    let is_relevant = |pattern: &Pattern, alias: &Path| {
        let is_reached = match &pattern.reach {
            Reach::All => true,
            Reach::OtherCode { language: readers, directories } => {
                language.is_often_embedded()
                    || language != *readers
                    || !directories.iter().any(|it| it == parent(alias))
            }
            Reach::OftenEmbedded => language.is_often_embedded(),
        };
        is_reached && (pattern.usage == FileUsage::Rendered || !language.stays_code())
    };

    let usage_as = |alias: &PathBuf| {
        let key = files
            .repository(parent(alias))
            .join("*")
            .with_extension(alias.extension().unwrap_or_default());
        let used = files.get::<UsedFiles>(&key);
        let patterns = used.matcher.matches(alias).into_iter().map(|index| &used.patterns[index]);
        patterns.filter(|pattern| is_relevant(pattern, alias)).map(|pattern| pattern.usage).max()
    };
    files.aliases(path).iter().filter_map(usage_as).max()
}

/// The used files with one extension in a repository. Its key is a path like `ROOT/*.hcl`.
struct UsedFiles {
    patterns: Vec<Pattern>,
    /// The globs of the `patterns`, in their order.
    matcher: GlobSet,
}

impl Derived for UsedFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(|old, new| old.patterns == new.patterns);

    fn derive(key: &Path, files: Files<'_>) -> Self {
        let name = key.file_name().unwrap_or_default();
        let listings = files.listings_with_hidden(parent(key));
        let readers = files
            .in_parallel(&listings, |(directory, _)| files.get::<Readers>(&directory.join(name)));
        let readers: BTreeSet<_> = readers.iter().flat_map(|readers| &readers.0).collect();

        let extension = key.extension().unwrap_or_default().with_slashes();
        let patterns = files.in_parallel(&Vec::from_iter(readers), |reader| {
            let mut patterns = Vec::new();
            for (language, analyzer, reads) in &files.get::<DirectoryReads>(&reader.join(name)).0 {
                let resolver = Resolver {
                    reads,
                    language: *language,
                    extension: &extension,
                    only_templates: stays_code(key),
                    files,
                };
                patterns.extend(resolver.patterns(|| analyzer.callers(reader, files)));
            }
            patterns
        });

        let parse = |pattern: Pattern| {
            Some((GlobBuilder::new(&pattern.glob).literal_separator(true).build().ok()?, pattern))
        };
        let (globs, patterns): (Vec<_>, _) =
            patterns.into_iter().flatten().filter_map(parse).unzip();
        Self { patterns, matcher: GlobSet::new(globs).unwrap_or_default() }
    }
}

/// The directories in which the code of one directory runs, if it may read a file with some extension. Its key is a path
/// like `DIRECTORY/*.hcl`.
#[derive(PartialEq, Eq)]
struct Readers(BTreeSet<PathBuf>);

impl Derived for Readers {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(key: &Path, files: Files<'_>) -> Self {
        // Fast path: code only matters as a template, and most directories render none.
        let texts = texts_in(parent(key), files);
        if stays_code(key) && !mentions_template(&texts, &["file", "_file", "string"]) {
            return Self(BTreeSet::new());
        }

        let filter = filter_for(key, files);
        let mut directories = BTreeSet::new();
        for (path, _) in texts.iter().filter(|(_, text)| filter.may_read(text)) {
            directories.insert(parent(path).to_owned());
            directories.extend(
                analyzer_for(path, files).iter().flat_map(|it| it.run_directories(path, files)),
            );
        }
        Self(directories)
    }
}

/// Checks whether all files that match a `key` like `DIRECTORY/*.tf` stay code.
fn stays_code(key: &Path) -> bool {
    FileType::of(key).language().stays_code()
}

fn texts_in(directory: &Path, files: Files<'_>) -> Vec<(PathBuf, Arc<str>)> {
    let listing = files.get::<Listing>(directory);
    let sources = listing.entries.iter().filter(|entry| entry.file_type.is_some());
    sources.filter_map(|entry| Some((entry.path.clone(), files.text(&entry.path)?))).collect()
}

/// Checks whether any of the `texts` has the word `template` with one of the `endings`.
fn mentions_template(texts: &[(PathBuf, Arc<str>)], endings: &[&str]) -> bool {
    static TEMPLATE: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new("template"));

    texts.iter().any(|(_, text)| {
        let starts = TEMPLATE.find_iter(text.as_bytes());
        let mut rests = starts.map(|start| &text[start + TEMPLATE.needle().len()..]);
        rests.any(|rest| endings.iter().any(|ending| rest.starts_with(ending)))
    })
}

/// Returns the filter for a `key` like `DIRECTORY/*.tf`.
fn filter_for(key: &Path, files: Files<'_>) -> ReadFilter {
    // Beside `template_file` or `templatestring`, any call to `file` may read a template.
    let renders_texts = || mentions_template(&texts_in(parent(key), files), &["_file", "string"]);
    ReadFilter {
        extension: key.extension().unwrap_or_default().with_slashes(),
        only_templates: stays_code(key) && !renders_texts(),
    }
}

/// What the code in one directory reads, for each of its languages. Its key is a path like `DIRECTORY/*.hcl` for the code
/// that matters to such files, or `DIRECTORY/*` for all code.
struct DirectoryReads(Vec<(Language, &'static dyn Analyzer, Reads)>);

impl Derived for DirectoryReads {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(|old, new| {
        old.0.iter().map(|it| (it.0, &it.2)).eq(new.0.iter().map(|it| (it.0, &it.2)))
    });

    fn derive(key: &Path, files: Files<'_>) -> Self {
        let (directory, filter) = (parent(key), key.extension().map(|_| filter_for(key, files)));

        let mut found: Vec<(Language, _, _)> = Vec::new();
        for entry in
            files.get::<Listing>(directory).entries.iter().filter(|entry| entry.file_type.is_some())
        {
            let language = language_of(&entry.path, files);
            if found.iter().all(|(known, ..)| *known != language)
                && let Some(analyzer) = analyzer_for(&entry.path, files)
            {
                let mut reads = Reads { filter: filter.clone(), ..Reads::new(directory) };
                analyzer.add_reads(&mut reads, files);
                found.push((language, analyzer, reads));
            }
        }
        Self(found)
    }
}
