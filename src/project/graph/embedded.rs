//! Finds the files that Terraform, Terragrunt, or Packer embed. Changing even their whitespace changes a plan.
//!
//! Each path that reaches a function like `file` becomes a glob. If its start or its name is unknown, the strings of the
//! module and of its callers stand in for that part:
//!
//! ```hcl
//! variable "jobspec" { default = "jobs/web.nomad" }
//! resource "nomad_job" "web" { jobspec = file(var.jobspec) }
//! ```

use crate::db::{Derived, Files, Listing, parent};
use crate::languages::interface::{Analyzer, Embeddings, embeds_files};
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::environments::owner::owning_module;
use crate::languages::terraform::model::{Role, callers, reachable_directories};
use crate::languages::terragrunt::{ConfigReaders, Terragrunt};
use crate::languages::{packer, terraform, terragrunt};
use crate::project::analyzers::language_of;
use crate::project::not_hcl::is_rendered;
use crate::semantic::types::is_gap;
use crate::source::file_types::{FileType, Language, Semantics};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::named_values::value_at_start;
use crate::syntax::token::{Token, TokenKind};
use crate::text::PathText;
use globset::{GlobBuilder, GlobSet};
use indexmap::IndexSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Checks whether the file at `path` is plain HCL or a Nomad job, and other code embeds it. Searches the repository.
pub(in crate::project) fn is_embedded(path: &Path, files: Files<'_>) -> bool {
    if !matches!(language_of(path, files), Language::Hcl | Language::Nomad) {
        return false;
    }

    files.aliases(path).iter().any(|alias| {
        let extension = alias.extension().unwrap_or_default();
        let pattern = files.repository(parent(alias)).join("*").with_extension(extension);
        files.get::<EmbeddedFiles>(&pattern).0.is_match(alias) || is_rendered(alias, files)
    })
}

/// The embedded files with one extension in a repository. Its key is a path like `ROOT/*.hcl`.
struct EmbeddedFiles(GlobSet);

impl Derived for EmbeddedFiles {
    fn derive(pattern: &Path, files: Files<'_>) -> Self {
        let extension = pattern.extension().unwrap_or_default().with_slashes();
        let listings = files.listings_with_hidden(parent(pattern));
        let readers = files
            .in_parallel(&listings, |(_, listing)| reading_directories(listing, &extension, files));

        let readers = Vec::from_iter(readers.into_iter().flatten().collect::<BTreeSet<_>>());
        let globs = files.in_parallel(&readers, |reader| globs_of(reader, &extension, files));

        let globs: BTreeSet<String> = globs.into_iter().flatten().collect();
        let parsed =
            globs.iter().flat_map(|glob| GlobBuilder::new(glob).literal_separator(true).build());
        Self(GlobSet::new(parsed).unwrap_or_default())
    }
}

/// Returns the directories in which the code of a `listing` runs, if it may embed a file with this `extension`.
fn reading_directories(listing: &Listing, extension: &str, files: Files<'_>) -> Vec<PathBuf> {
    let mut directories = Vec::new();
    for entry in &listing.entries {
        let (path, Some(file_type)) = (&entry.path, entry.file_type) else { continue };
        if !files.text(path).is_some_and(|text| may_embed(&text, file_type, extension)) {
            continue;
        }

        directories.push(parent(path).to_owned());
        if Role::of_file(path) == Role::Test {
            directories.extend(owning_module(path, files));
        }
        if Terragrunt.handles(path, files.file_type(path), files) {
            let units = ConfigReaders::around(path, files).units_using(path, files);
            directories.extend(units.iter().map(|unit| unit.directory.clone()));
        }
    }
    directories
}

/// Checks whether a `text` has a call that may embed a file with this `extension`. This only saves evaluating the many
/// modules that embed nothing, or only scripts and data.
fn may_embed(text: &str, file_type: FileType, extension: &str) -> bool {
    if !text.contains("file") {
        return false;
    }
    if file_type.is_json {
        return true;
    }

    let mut tokens = lex(text);
    tokens.retain(|token| !is_trivia(token.kind));
    (1..tokens.len()).any(|next| {
        let function = tokens[next - 1].text(text);
        if tokens[next].kind != TokenKind::OpenParen || !embeds_files(function) {
            return false;
        }

        let first = value_at_start(&tokens[next + 1..]);
        let after_comma = tokens.get(next + first.len() + 2..).unwrap_or_default();
        let path = if function == "fileset" { value_at_start(after_comma) } else { first };
        literal_extension(path, text).is_none_or(|literal| literal == extension)
    })
}

/// Returns the extension at the end of an `argument` like `"${path.module}/init.sh"`.
fn literal_extension<'t>(argument: &[Token], text: &'t str) -> Option<&'t str> {
    let [first, .., last_text, _closing_quote] = argument else { return None };
    let is_string = first.kind == TokenKind::OpenQuote
        && last_text.kind == TokenKind::QuotedText
        && argument.iter().all(|token| token.kind != TokenKind::Question);

    let (_, extension) = last_text.text(text).rsplit_once('.')?;
    (is_string && extension.chars().all(char::is_alphanumeric)).then_some(extension)
}

impl Derived for Embeddings {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut found = Self::default();
        terragrunt::edges::add_unit_embeddings(directory, &mut found, files);

        let mut has_module = false;
        for entry in &files.get::<Listing>(directory).entries {
            let (path, Some(file_type)) = (&entry.path, entry.file_type) else { continue };
            match language_of(path, files) {
                Language::Packer => packer::add_embeddings(path, &mut found, files),
                Language::Terragrunt => {
                    terragrunt::edges::add_config_embeddings(path, &mut found, files);
                }
                _ => has_module |= file_type.semantics() == Semantics::Terraform,
            }
        }

        if has_module {
            terraform::edges::add_embeddings(directory, &mut found, files);
        }
        found
    }
}

/// Returns the globs for the files that the code in `directory` embeds.
fn globs_of(directory: &Path, extension: &str, files: Files<'_>) -> Vec<String> {
    let own = files.get::<Embeddings>(directory);
    let patterns = PathPattern::all_of(&own);
    let in_module = PathPattern::are_in_module(&patterns);

    let mut globs = Vec::new();
    for start in if in_module { vec![directory.to_owned()] } else { users_of(directory, files) } {
        let passed = files.get::<Embeddings>(&start);
        let strings: Vec<_> = own.strings.union(&passed.strings).map(String::as_str).collect();
        let resolver = Resolver { start: &start, strings: &strings, extension, files };

        for pattern in &patterns {
            resolver.add_globs(pattern, &mut globs);
        }
    }
    globs
}

/// Returns `directory`, the modules that call it at any depth, and the Terragrunt units that run any of these.
fn users_of(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut users = IndexSet::new();
    for module in reachable_directories(directory, |module| callers(module, files)) {
        let units = orchestrator(files).deployments_of(&module, files);
        users.insert(module);
        users.extend(units.iter().map(|unit| unit.home().to_owned()));
    }
    users.into_iter().collect()
}

/// A path with gaps, in two parts.
struct PathPattern {
    /// The part that is meant literally.
    path: String,
    /// The glob below that path, if it's the directory of a `fileset`.
    glob: Option<String>,
    /// Whether an unknown name may be that of any file in its directory.
    takes_any_name: bool,
}

impl PathPattern {
    fn all_of(embeddings: &Embeddings) -> Vec<Self> {
        // With a `fileset`, an unknown name is most likely one of its elements, which have their own pattern.
        let takes_any_name = embeddings.sets.is_empty();

        let files = embeddings.files.iter().map(|path| (path, None));
        let sets = embeddings.sets.iter().map(|(path, glob)| (path, Some(glob.clone())));
        files
            .chain(sets)
            .map(|(path, glob)| Self { path: path.clone(), glob, takes_any_name })
            .collect()
    }

    /// Checks whether all `patterns` mean the same files, whoever runs the module.
    fn are_in_module(patterns: &[Self]) -> bool {
        patterns.iter().all(|pattern| {
            let end = pattern.glob.as_ref().unwrap_or(&pattern.path);
            Path::new(&pattern.path).is_absolute() && !end.ends_with(is_gap)
        })
    }
}

/// Turns patterns into absolute globs, for one directory in which their code may run.
struct Resolver<'a> {
    start: &'a Path,
    /// The candidates for the unknown parts.
    strings: &'a [&'a str],
    extension: &'a str,
    files: Files<'a>,
}

impl Resolver<'_> {
    fn add_globs(&self, pattern: &PathPattern, globs: &mut Vec<String>) {
        let PathPattern { path, glob, takes_any_name } = pattern;

        if let Some(glob) = glob {
            for glob in self.with_names(glob) {
                self.add_with_directories(path, &format!("/{glob}"), globs);
            }
            return;
        }

        for path in self.with_names(path) {
            self.add_with_directories(&path, "", globs);
        }

        // file("${path.module}/policies/${var.name}")
        if *takes_any_name
            && path.ends_with(is_gap)
            && let Some((directory, _)) = path.rsplit_once('/')
            && self.files.directory(self.start, directory).is_some_and(|it| self.has_no_code(&it))
        {
            globs.extend(self.glob(path, ""));
        }
    }

    /// Returns `path`, or if its name is unknown, the paths that result from the strings with the extension.
    fn with_names(&self, path: &str) -> Vec<String> {
        let Some(known) = path.strip_suffix(is_gap) else { return vec![path.to_owned()] };

        let has_extension = |name: &&&str| {
            Path::new(name).extension().unwrap_or_default() == self.extension
                && !name.starts_with(is_gap)
                && !name.ends_with(is_gap)
        };
        self.strings.iter().filter(has_extension).map(|name| format!("{known}{name}")).collect()
    }

    /// Adds the globs for a `path` that may start in an unknown directory. `glob` follows the path.
    fn add_with_directories(&self, path: &str, glob: &str, globs: &mut Vec<String>) {
        let rest =
            path.strip_prefix(is_gap).filter(|rest| rest.is_empty() || rest.starts_with('/'));
        let Some(rest) = rest else { return globs.extend(self.glob(path, glob)) };

        // In "${var.base}/policies/admin.hcl", the known names are enough to recognize the file anywhere.
        if glob.is_empty() && !rest.contains(is_gap) && !rest.contains("..") {
            return globs.push(format!("**{}", globset::escape(rest)));
        }

        for directory in self.strings.iter().filter(|it| !it.is_empty() && !it.contains(is_gap)) {
            globs.extend(self.glob(&format!("{directory}{rest}"), glob));
        }
    }

    /// Returns the absolute glob for a `path` that `glob` follows, unless the known directory in it doesn't exist.
    fn glob(&self, path: &str, glob: &str) -> Option<String> {
        let pattern = globset::escape(path) + glob;

        // Splits "../policies/team-*.hcl" into "../policies/" and the rest.
        let text = [path, glob].concat();
        let first_wildcard = glob.find(['*', '?', '[', '{']).map(|offset| path.len() + offset);
        let known = &text
            [..text.find(is_gap).into_iter().chain(first_wildcard).min().unwrap_or(text.len())];
        let directory = &known[..known.rfind('/').map_or(0, |slash| slash + 1)];
        let rest = pattern.splitn(directory.matches('/').count() + 1, '/').last()?;

        let directory = self.files.directory(self.start, directory)?;
        let rest: Vec<&str> = rest.split(is_gap).collect();
        Some(format!("{}/{}", globset::escape(&directory.with_slashes()), rest.join("*")))
    }

    /// Checks for a directory that only has files to embed, unlike that of a module or a unit.
    fn has_no_code(&self, directory: &Path) -> bool {
        let listing = self.files.get::<Listing>(directory);
        let mut types = listing.entries.iter().filter_map(|entry| entry.file_type);
        types.all(|file_type| matches!(file_type.language(), Language::Hcl | Language::Nomad))
    }
}
