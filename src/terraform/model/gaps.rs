//! Parts of a module that cannot be read, and that may define the names which it lacks.

use super::Role;
use crate::db::{Derived, Files, Listing, SMALL_FILE};
use crate::syntax::tags;
use crate::text::find_word;
use ignore::gitignore::{Gitignore, GitignoreBuilder};
use std::path::Path;
use std::sync::Arc;

/// Extensions that follow `.tf` in the name of a template, or of a file that users copy.
const TEMPLATE_EXTENSIONS: [&str; 18] = [
    "dist", "ejs", "envsubst", "erb", "example", "gotmpl", "hbs", "in", "j2", "jinja", "jinja2",
    "liquid", "mustache", "sample", "template", "tftpl", "tmpl", "tpl",
];

/// Extensions that follow `.tf` in the name of an encrypted file.
const ENCRYPTED_EXTENSIONS: [&str; 8] =
    ["age", "asc", "enc", "encrypted", "gpg", "secret", "sops", "vault"];

/// A part of a module whose definitions are not known.
#[derive(Clone, Debug)]
pub(crate) struct Gap {
    /// What it is, such as "`main.tf.j2` is a template".
    pub(crate) reason: String,
    /// The text that it is made from.
    pub(super) text: Option<Arc<str>>,
    pub(super) extent: Extent,
}

/// What a gap can define besides the names in its text.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Extent {
    Nothing,
    /// Anything, but the gap probably belongs to another module.
    Doubtful,
    Anything,
}

impl Gap {
    /// Returns a part that can contain anything.
    pub(crate) fn unknown(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), text: None, extent: Extent::Anything }
    }

    fn template(name: &str, text: Option<Arc<str>>) -> Self {
        // A tag in a value cannot add a definition.
        let computes_items = |line: &str| {
            let before_value = line.split('=').next().unwrap_or(line);
            tags::has_opening(before_value) || before_value.contains(['$', '@', '%'])
        };
        let is_open = text.as_ref().is_none_or(|text| text.lines().any(computes_items));
        let extent = if is_open { Extent::Anything } else { Extent::Nothing };
        Self { reason: format!("`{name}` is a template"), text, extent }
    }

    /// Checks whether the module can count as complete in spite of it.
    pub(super) fn is_doubtful(&self) -> bool {
        self.extent == Extent::Doubtful
    }

    /// Checks whether its text contains `name` as a whole word.
    pub(super) fn mentions(&self, name: &str) -> bool {
        self.text.as_ref().is_some_and(|text| find_word(text, name).is_some())
    }
}

/// Returns the files that a build adds to the module in `directory`, and that are not there yet.
pub(super) fn missing_files(directory: &Path, files: Files<'_>) -> Vec<Gap> {
    let listing = files.get::<Listing>(directory);
    let mut gaps = Vec::new();
    for entry in listing.entries.iter().filter(|entry| entry.is_derived_name()) {
        let name = entry.path.file_name().unwrap_or_default().to_string_lossy();
        let Some((result, extension)) = name.rsplit_once('.') else { continue };
        if !can_define_names(result) || listing.entry(&directory.join(result)).is_some() {
            continue;
        }
        if TEMPLATE_EXTENSIONS.contains(&extension) {
            gaps.push(Gap::template(&name, files.text_up_to(&entry.path, SMALL_FILE)));
        } else if ENCRYPTED_EXTENSIONS.contains(&extension) {
            gaps.push(Gap::unknown(format!("`{name}` is encrypted")));
        }
    }
    for IgnoredFile { name, rule, is_for_all_directories } in
        &files.get::<IgnoredFiles>(directory).0
    {
        let is_ignored = |path: &Path| rule.matched(path, false).is_ignore();
        let is_missing = || !listing.entries.iter().any(|entry| is_ignored(&entry.path));
        if is_ignored(&directory.join(name.replace('*', "x"))) && is_missing() {
            let is_doubtful = *is_for_all_directories && rule.path() != directory;
            let extent = if is_doubtful { Extent::Doubtful } else { Extent::Anything };
            let reason = format!("`{name}` is in `.gitignore`, so it may be generated");
            gaps.push(Gap { reason, text: None, extent });
        }
    }
    gaps.extend(added_by_terraspace(directory, files).into_iter().flatten());
    gaps
}

/// Returns the files that Terraspace renders into the directory, if it is one of its stacks.
fn added_by_terraspace(directory: &Path, files: Files<'_>) -> Option<Vec<Gap>> {
    directory.parent().filter(|stacks| stacks.ends_with("app/stacks"))?;
    files.file(directory, "../../../config/app.rb")?;
    let shared = files.get::<Listing>(&files.directory(directory, "../../../config/terraform")?);
    let gaps = shared.entries.iter().filter_map(|entry| {
        let name = entry.path.file_name()?.to_str().filter(|name| can_define_names(name))?;
        Some(Gap::template(
            &format!("config/terraform/{name}"),
            files.text_up_to(&entry.path, SMALL_FILE),
        ))
    });
    Some(gaps.collect())
}

/// Checks whether a file with this name can add definitions. Override files cannot.
fn can_define_names(name: &str) -> bool {
    matches!(Role::of_file(Path::new(name)), Role::Terraform | Role::OpenTofu)
}

/// Checks whether a pattern for names can be meant for generated files. Others, such as `*.local.tf`, are
/// for personal settings, which no committed file needs.
fn may_be_generated(pattern: &str) -> bool {
    let mut words = pattern.split(|c: char| !c.is_alphabetic());
    !pattern.contains('*')
        || pattern.starts_with('_')
        || words.any(|word| matches!(word, "autogen" | "gen" | "generated" | "json"))
}

/// A line of a `.gitignore` that names a file of a module.
#[derive(Clone)]
struct IgnoredFile {
    /// The last part of the pattern.
    name: Arc<str>,
    rule: Arc<Gitignore>,
    /// Whether the pattern names no directory.
    is_for_all_directories: bool,
}

/// The lines for generated files in the `.gitignore` of a directory and in those above it.
struct IgnoredFiles(Vec<IgnoredFile>);

impl Derived for IgnoredFiles {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let above = directory.parent().filter(|_| files.repository(directory) != directory);
        let mut ignored = above.map(|above| files.get::<Self>(above).0.clone()).unwrap_or_default();
        let text = files
            .file(directory, ".gitignore")
            .and_then(|path| files.text_up_to(&path, SMALL_FILE));
        for line in text.iter().flat_map(|text| text.lines()).map(str::trim_end) {
            let name = line.rsplit('/').next().unwrap_or(line);
            if can_define_names(name)
                && may_be_generated(name)
                && !name.starts_with("backend.")
                && !line.starts_with(['#', '!'])
                && let Ok(builder) = GitignoreBuilder::new(directory).add_line(None, line)
                && let Ok(rule) = builder.build()
            {
                let is_for_all_directories = line.trim_start_matches("**/") == name;
                ignored.push(IgnoredFile {
                    name: name.into(),
                    rule: Arc::new(rule),
                    is_for_all_directories,
                });
            }
        }
        Self(ignored)
    }
}
