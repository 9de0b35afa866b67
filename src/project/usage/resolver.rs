//! Turns the paths that code reads into globs. Unlike the resolver of `rf environments --affected`, which must never miss
//! a file, this one must never freeze a file wrongly.
//!
//! If the start or the name of a path is unknown, the strings of the module and of its callers stand in for that part:
//!
//! ```hcl
//! variable "jobspec" { default = "jobs/web.nomad" }
//! resource "nomad_job" "web" { jobspec = file(var.jobspec) }
//! ```

use super::{DirectoryReads, FileUsage};
use crate::db::Files;
use crate::languages::interface::{FileRead, Reads, Usage};
use crate::semantic::types::is_gap;
use crate::source::file_types::Language;
use crate::text::PathText;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Some files, and how they are used.
#[derive(PartialEq, Eq)]
pub(super) struct Pattern {
    /// A glob for their absolute paths.
    pub(super) glob: String,
    pub(super) usage: FileUsage,
    pub(super) reach: Reach,
}

/// The matching files that a [`Pattern`] applies to. The less is known about a path, the fewer those are.
#[derive(PartialEq, Eq)]
pub(super) enum Reach {
    All,
    /// A guess spares the reader's own code: the files in its language, in its directory and that of its root.
    OtherCode {
        language: Language,
        directories: [PathBuf; 2],
    },
    /// Only the languages that are [often embedded](Language::is_often_embedded).
    OftenEmbedded,
}

/// Finds the patterns for the files with one extension that the code in one directory and language reads.
pub(super) struct Resolver<'a> {
    pub(super) reads: &'a Reads,
    pub(super) language: Language,
    pub(super) extension: &'a str,
    /// Whether the files stay code, so that it doesn't matter if they're only embedded.
    pub(super) only_templates: bool,
    pub(super) files: Files<'a>,
}

impl Resolver<'_> {
    /// Returns the patterns. `callers` returns the directories that give the code its inputs.
    pub(super) fn patterns(&self, callers: impl FnOnce() -> Vec<PathBuf>) -> Vec<Pattern> {
        let directory = &self.reads.directory;
        let reads: Vec<_> = self.reads.files.iter().filter(|read| self.is_relevant(read)).collect();

        // Finding the callers takes another search, and most paths don't depend on them.
        let is_in_module = |read: &&FileRead| {
            Path::new(&read.path).is_absolute() && !end_of(read).ends_with(is_gap)
        };
        let mut starts = BTreeSet::from([directory.clone()]);
        if !reads.iter().all(is_in_module) {
            starts.extend(callers());
        }

        let mut patterns = Vec::new();
        let mut unfilled = reads.clone();
        unfilled.retain(|read| {
            !self.only_templates && read.usage == Usage::Rendered && self.has_unknown_name(read)
        });

        for start in &starts {
            let mut run = Run { resolver: self, start, patterns: &mut patterns };
            for read in &reads {
                run.add_read(read);
            }
            unfilled.retain(|read| !run.can_fill(read));
        }

        // templatefile(var.name, {})
        let mut run = Run { resolver: self, start: directory, patterns: &mut patterns };
        for read in unfilled {
            run.add_all_below(&read.path);
        }
        patterns
    }

    /// Checks whether a read can put a file with the extension into a plan.
    fn is_relevant(&self, read: &FileRead) -> bool {
        let extension = end_of(read).rsplit_once('.').map(|(_, extension)| extension);
        let literal = extension.filter(|extension| extension.chars().all(char::is_alphanumeric));
        literal.is_none_or(|literal| literal == self.extension) && !self.usages(read).is_empty()
    }

    /// Returns the usages of the files in a `read` that matter. The elements of a `fileset` may be read too.
    fn usages(&self, read: &FileRead) -> Vec<Usage> {
        let readers = self.reads.files.iter().filter(|other| may_take_elements(other, read));
        let matters = |usage: &Usage| match usage {
            Usage::Rendered | Usage::MaybeRendered => true,
            Usage::Embedded | Usage::Shipped | Usage::Listed => !self.only_templates,
            Usage::Loaded | Usage::Searched => false,
        };
        // It takes more than the guess that a text is rendered to make templates of a whole set.
        let of_elements =
            readers.map(|it| if it.usage == Usage::Rendered { it.usage } else { Usage::Embedded });
        of_elements.chain([read.usage]).filter(matters).collect()
    }

    /// Checks for a function's path that ends in a gap, unless the elements of a `fileset` fill it.
    fn has_unknown_name(&self, read: &FileRead) -> bool {
        read.glob.is_none()
            && read.usage != Usage::Shipped
            && read.path.ends_with(is_gap)
            && !self.reads.files.iter().any(|set| may_take_elements(read, set))
    }
}

fn end_of(read: &FileRead) -> &str {
    read.glob.as_ref().unwrap_or(&read.path)
}

/// Checks whether the names that a `set` lists may reach the unknown end of the path in a `read`.
fn may_take_elements(read: &FileRead, set: &FileRead) -> bool {
    if set.usage != Usage::Listed || !read.may_be_listed || !read.path.ends_with(is_gap) {
        return false;
    }

    let [read, set] =
        [read, set].map(|it| Path::new(it.path.split(is_gap).next().unwrap_or_default()));
    read.is_absolute() != set.is_absolute() || read.starts_with(set) || set.starts_with(read)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Certainty {
    Exact,
    Guessed,
}

/// A glob for absolute paths.
struct AbsoluteGlob {
    text: String,
    /// Whether it takes the reader's whole directory, or one above it.
    is_broad: bool,
}

/// One directory in which the code may run.
struct Run<'a> {
    resolver: &'a Resolver<'a>,
    start: &'a Path,
    patterns: &'a mut Vec<Pattern>,
}

impl Run<'_> {
    fn add_read(&mut self, read: &FileRead) {
        let FileRead { path, usage, .. } = read;
        let glob = read.glob.as_ref().map_or_default(|glob| format!("/{glob}"));
        let is_exact = !path.contains(is_gap) && glob.is_empty();
        let certainty = if is_exact { Certainty::Exact } else { Certainty::Guessed };

        // No string stands in for a part of an argument like `source_dir`.
        if *usage == Usage::Shipped {
            let glob =
                self.glob(path, &glob).filter(|glob| !(glob.is_broad && path.contains(is_gap)));
            return self.add(glob, *usage, certainty);
        }

        if *usage == Usage::Listed {
            for usage in self.resolver.usages(read) {
                for glob in self.with_names(&glob) {
                    self.add_with_directories(path, &glob, usage, certainty);
                }
            }
            return;
        }

        for path in self.with_names(path) {
            self.add_with_directories(&path, "", *usage, certainty);
        }

        // file("${path.module}/policies/${var.name}")
        if self.resolver.has_unknown_name(read)
            && self.glob(path, "").is_some_and(|glob| !glob.is_broad)
        {
            match usage {
                Usage::Rendered => self.add_all_below(path),
                _ => self.add(self.glob(path, ""), Usage::Embedded, certainty),
            }
        }
    }

    /// Adds the templates that a `path` with an unknown name can mean, at any depth.
    fn add_all_below(&mut self, path: &str) {
        for glob in ["", "/**"] {
            self.add(self.glob(path, glob), Usage::Rendered, Certainty::Guessed);
        }
    }

    /// Returns the strings of the reader and of its root that may fill a gap. With an `extension`, it may omit those without
    /// it. The path of a configuration that is only loaded fills none.
    fn strings(&self, extension: &str) -> BTreeSet<String> {
        let mut paths = BTreeSet::new();
        for directory in [&self.resolver.reads.directory, self.start] {
            let key = directory.join("*").with_extension(extension);
            for (_, _, reads) in &self.resolver.files.get::<DirectoryReads>(&key).0 {
                let lines = reads.strings.iter().filter(|text| !text.contains('\n'));
                paths.extend(lines.map(|text| reads.with_directories(text)));

                for read in reads
                    .files
                    .iter()
                    .filter(|it| matches!(it.usage, Usage::Loaded | Usage::Searched))
                {
                    paths.remove(&read.path);
                }
            }
        }
        paths
    }

    /// Checks whether any string completes the path of a `read` to that of a file.
    fn can_fill(&self, read: &FileRead) -> bool {
        let known = read.path.trim_end_matches(is_gap);
        let mut names = self.strings("").into_iter().filter(|name| name.contains('.'));
        names.any(|name| self.resolver.files.file(self.start, format!("{known}{name}")).is_some())
    }

    /// Returns `path`, or if its name is unknown, the paths that result from the strings with the extension.
    fn with_names(&self, path: &str) -> Vec<String> {
        let Some(known) = path.strip_suffix(is_gap) else { return vec![path.to_owned()] };

        // In a directory that is a guess too, a name with a gap says too little.
        let is_too_vague = |name: &str| {
            name.starts_with(is_gap)
                || name.ends_with(is_gap)
                || (known.starts_with(is_gap) && name.contains(is_gap))
        };
        let has_extension = |name: &&String| {
            Path::new(name).extension().unwrap_or_default() == self.resolver.extension
                && !is_too_vague(name)
        };
        let strings = self.strings(self.resolver.extension);
        strings.iter().filter(has_extension).map(|name| format!("{known}{name}")).collect()
    }

    /// Adds the patterns for a `path` that may start in an unknown directory. `glob` follows the path.
    fn add_with_directories(&mut self, path: &str, glob: &str, usage: Usage, certainty: Certainty) {
        let rest =
            path.strip_prefix(is_gap).filter(|rest| rest.is_empty() || rest.starts_with('/'));
        let Some(rest) = rest else { return self.add(self.glob(path, glob), usage, certainty) };

        // In "${var.base}/policies/admin.hcl", the known names are enough to recognize the file anywhere. But any number
        // of directories have a `terragrunt.hcl`.
        if glob.is_empty() && !rest.contains(is_gap) && !rest.contains("..") {
            let is_broad = usage != Usage::Rendered && rest.matches('/').count() < 2;
            self.add(
                Some(AbsoluteGlob { text: format!("**{}", globset::escape(rest)), is_broad }),
                usage,
                certainty,
            );
        }

        // It takes more than the guess that a text is rendered to also guess its directory.
        let usage = if usage == Usage::MaybeRendered { Usage::Embedded } else { usage };
        if self.resolver.only_templates && usage != Usage::Rendered {
            return;
        }
        for directory in self.strings("").iter().filter(|it| !it.is_empty() && !it.contains(is_gap))
        {
            self.add(self.glob(&format!("{directory}{rest}"), glob), usage, certainty);
        }
    }

    /// Returns the glob for a `path` that `glob` follows, unless the known directory in it doesn't exist.
    fn glob(&self, path: &str, glob: &str) -> Option<AbsoluteGlob> {
        let pattern = globset::escape(path) + glob;

        // Splits "../policies/team-*.hcl" into "../policies/" and the rest.
        let text = [path, glob].concat();
        let first_wildcard = glob.find(['*', '?', '[', '{']).map(|offset| path.len() + offset);
        let known = &text
            [..text.find(is_gap).into_iter().chain(first_wildcard).min().unwrap_or(text.len())];
        let directory = &known[..known.rfind('/').map_or(0, |slash| slash + 1)];
        let rest =
            pattern.splitn(directory.matches('/').count() + 1, '/').last()?.replace(is_gap, "*");

        let directory = self.resolver.files.directory(self.start, directory)?;
        let name = rest.trim_start_matches(['*', '/']);
        let takes_all = name.is_empty() || (name.starts_with('.') && rest.contains("**"));
        let has_reader = [self.start, &self.resolver.reads.directory]
            .iter()
            .any(|it| it.starts_with(&directory));

        let text = format!("{}/{rest}", globset::escape(&directory.with_slashes()));
        Some(AbsoluteGlob { text, is_broad: takes_all && has_reader })
    }

    fn add(&mut self, glob: Option<AbsoluteGlob>, usage: Usage, certainty: Certainty) {
        let Some(AbsoluteGlob { text, is_broad }) = glob else { return };
        let mut add =
            |usage, reach| self.patterns.push(Pattern { glob: text.clone(), usage, reach });

        if is_broad || usage == Usage::Listed {
            return add(FileUsage::Embedded, Reach::OftenEmbedded);
        }

        let Resolver { reads, language, .. } = *self.resolver;
        let other_code = || Reach::OtherCode {
            language,
            directories: [reads.directory.clone(), self.start.to_owned()],
        };
        let reach = if certainty == Certainty::Exact { Reach::All } else { other_code() };
        add(
            if usage == Usage::Rendered { FileUsage::Rendered } else { FileUsage::Embedded },
            reach,
        );
        if usage == Usage::MaybeRendered {
            add(FileUsage::Rendered, other_code());
        }
    }
}
