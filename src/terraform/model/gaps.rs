//! Gaps: parts of a module that cannot be read, such as templates, encrypted files and generated files.
//!
//! A name that seems to be undefined may be defined in a gap. For example, `var.region` may be declared in
//! the template `variables.tf.j2`, from which a build generates `variables.tf`.

use super::{Role, ignored_files};
use crate::config::terraform::GeneratedFileGlob;
use crate::db::{AllEntries, Files, Listing, SMALL_FILE};
use crate::diagnostic::omission::GapReason;
use crate::syntax::tags;
use crate::text::find_word;
use std::ffi::OsStr;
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
pub(crate) struct ModuleGap {
    pub(crate) reason: GapReason,
    /// The text of the template or the broken file, if it can be read.
    pub(super) text: Option<Arc<str>>,
    pub(super) extent: GapExtent,
    /// Whether it is a file that exists, but whose text is not known, such as an encrypted file.
    pub(super) is_unreadable: bool,
}

/// The names that a gap can define besides those in its text.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum GapExtent {
    /// No further names.
    Nothing,
    /// Any name, but the file probably does not exist for this module.
    Doubtful,
    /// Any name.
    Anything,
    /// Any name, and it can also have override files, which change the known definitions.
    Overrides,
}

impl ModuleGap {
    /// Returns a gap that can consist of any files.
    pub(crate) const fn unknown(reason: GapReason) -> Self {
        Self { reason, text: None, extent: GapExtent::Overrides, is_unreadable: false }
    }

    /// Returns the gap for one file that can define any name.
    pub(super) const fn file(reason: GapReason) -> Self {
        Self { reason, text: None, extent: GapExtent::Anything, is_unreadable: false }
    }

    /// Returns the gap for an entry of `generated-files`.
    fn generated(name: &str) -> Self {
        let reason = GapReason::NotGenerated { name: name.to_owned() };
        if Role::of_file(name.as_ref()) == Role::Override {
            Self::unknown(reason)
        } else {
            Self::file(reason)
        }
    }

    /// Returns the gap for a template. It only defines the names in its text, unless tags compute further names.
    fn template(name: &str, text: Option<Arc<str>>) -> Self {
        let may_define_anything =
            text.as_ref().is_none_or(|text| text.lines().any(may_compute_definitions));
        let extent = if may_define_anything { GapExtent::Anything } else { GapExtent::Nothing };

        Self {
            reason: GapReason::Template { name: name.to_owned() },
            is_unreadable: text.is_none(),
            text,
            extent,
        }
    }

    /// Checks whether the gap probably does not exist, so that the module counts as complete.
    pub(super) fn is_doubtful(&self) -> bool {
        self.extent == GapExtent::Doubtful
    }

    /// Checks whether its text contains `name` as a whole word.
    pub(super) fn mentions(&self, name: &str) -> bool {
        self.text.as_ref().is_some_and(|text| find_word(text, name).is_some())
    }
}

/// Checks whether a line of a template has a tag or a placeholder that can add a definition.
///
/// ```text
/// region = "{{ region }}"     # no, since the tag is in a value
/// {{ name }} = "eu-west-1"    # yes
/// $MORE_VARIABLES             # yes
/// ```
fn may_compute_definitions(line: &str) -> bool {
    let before_value = line.split('=').next().unwrap_or(line);
    let is_comment = ["#", "//"].iter().any(|start| line.trim_start().starts_with(start));
    tags::has_opening(before_value) || (!is_comment && before_value.contains(['$', '@', '%']))
}

/// The way to find the files that a build generates.
#[derive(Clone, Copy, PartialEq, Eq)]
enum GeneratedFileSearch {
    /// The setting `generated-files` lists them, so templates are not evidence.
    Configured,
    /// They are guessed from templates and from `.gitignore`.
    Guessed,
}

/// Returns a gap for each file that a build adds to the module in `directory`, and that is not there yet.
pub(super) fn missing_files(directory: &Path, files: Files<'_>) -> Vec<ModuleGap> {
    let listing = files.get::<Listing>(directory);
    let generated_files = missing_generated_files(directory, files);
    let search = match generated_files {
        Some(_) => GeneratedFileSearch::Configured,
        None => GeneratedFileSearch::Guessed,
    };

    let mut gaps = find_templates_and_encrypted_files(directory, &listing, search, files);
    if let Some(generated_files) = generated_files {
        gaps.extend(generated_files.iter().map(|file| ModuleGap::generated(&file.name)));
    } else {
        gaps.extend(ignored_files::gaps(directory, &listing, files));
        gaps.extend(find_terraspace_templates(directory, files));
    }
    gaps
}

/// Returns the entries of `generated-files` that are missing in `directory`, or `None` without that setting.
pub(crate) fn missing_generated_files(
    directory: &Path,
    files: Files<'_>,
) -> Option<Vec<GeneratedFileGlob>> {
    let config = files.config_in(directory);
    let generated_files = config.more.terraform.generated_files.as_ref()?;

    let exists = |file: &GeneratedFileGlob| {
        let AllEntries(entries) = &*files.get::<AllEntries>(directory);
        entries.keys().any(|name| file.name_glob.matches(name.as_ref()))
    };
    let missing = generated_files
        .iter()
        .filter(|file| file.directories.matches(directory) && !exists(file))
        .cloned()
        .collect();
    Some(missing)
}

/// Returns a gap for each file such as `main.tf.j2` or `main.tf.enc` that has no `main.tf` next to it.
fn find_templates_and_encrypted_files(
    directory: &Path,
    listing: &Listing,
    search: GeneratedFileSearch,
    files: Files<'_>,
) -> Vec<ModuleGap> {
    let mut gaps = Vec::new();
    for entry in listing.entries.iter().filter(|entry| entry.is_derived_name()) {
        let name = entry.path.file_name().unwrap_or_default().to_string_lossy();
        let Some((target_name, extension)) = name.rsplit_once('.') else { continue };
        if !can_define_names(target_name) || listing.entry(&directory.join(target_name)).is_some() {
            continue;
        }

        if search == GeneratedFileSearch::Guessed && TEMPLATE_EXTENSIONS.contains(&extension) {
            gaps.push(ModuleGap::template(&name, files.text_up_to(&entry.path, SMALL_FILE)));
        } else if ENCRYPTED_EXTENSIONS.contains(&extension) {
            let reason = GapReason::EncryptedFile { name: name.to_string() };
            gaps.push(ModuleGap { is_unreadable: true, ..ModuleGap::file(reason) });
        }
    }
    gaps
}

/// Returns a gap for each file that Terraspace renders into `directory`, if the directory is a stack.
fn find_terraspace_templates(directory: &Path, files: Files<'_>) -> Vec<ModuleGap> {
    if !is_terraspace_stack(directory, files) {
        return Vec::new();
    }
    let Some(templates) = files.directory(directory, "../../../config/terraform") else {
        return Vec::new();
    };

    let mut gaps = Vec::new();
    for entry in &files.get::<Listing>(&templates).entries {
        if let Some(name) = entry.path.file_name().and_then(OsStr::to_str)
            && can_define_names(name)
        {
            let text = files.text_up_to(&entry.path, SMALL_FILE);
            gaps.push(ModuleGap::template(&format!("config/terraform/{name}"), text));
        }
    }
    gaps
}

/// Checks whether `directory` is `app/stacks/NAME` in a project that has `config/app.rb`.
fn is_terraspace_stack(directory: &Path, files: Files<'_>) -> bool {
    directory.parent().is_some_and(|parent| parent.ends_with("app/stacks"))
        && files.file(directory, "../../../config/app.rb").is_some()
}

/// Checks whether a file with this name can add definitions. Override files cannot.
pub(super) fn can_define_names(name: &str) -> bool {
    matches!(Role::of_file(Path::new(name)), Role::Terraform | Role::OpenTofu)
}
