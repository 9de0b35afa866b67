//! Finds the files that a build adds to a module, and that do not exist yet. Each such file is a [`ModuleGap`].
//!
//! The setting `generated-files` can list these files. Without the setting, they are guessed from templates such as
//! `main.tf.j2`, from `.gitignore`, and from the layout of a Terraspace project.

use super::ModuleGap;
use super::ignored_files::find_ignored_files;
use super::originals::OriginalsByName;
use crate::config::terraform::GeneratedFileGlob;
use crate::db::{AllEntries, Files, Listing, SMALL_FILE};
use crate::source::file_types::Role;
use std::ffi::OsStr;
use std::path::Path;

/// Extensions that follow `.tf` in the name of a template, or of a file that users copy.
const TEMPLATE_EXTENSIONS: [&str; 18] = [
    "dist", "ejs", "envsubst", "erb", "example", "gotmpl", "hbs", "in", "j2", "jinja", "jinja2",
    "liquid", "mustache", "sample", "template", "tftpl", "tmpl", "tpl",
];

/// Extensions that follow `.tf` in the name of an encrypted file.
const ENCRYPTED_EXTENSIONS: [&str; 8] =
    ["age", "asc", "enc", "encrypted", "gpg", "secret", "sops", "vault"];

/// The way to find the files that a build generates.
#[derive(Clone, Copy, PartialEq, Eq)]
enum GeneratedFileSearch {
    /// The setting `generated-files` lists them, so templates are not evidence.
    Configured,
    /// They are guessed from templates and from `.gitignore`.
    Guessed,
}

/// Returns a gap for each file that a build adds to the module in `directory`, and that is not there yet.
pub(super) fn find_missing_files(directory: &Path, files: Files<'_>) -> Vec<ModuleGap> {
    let listing = files.get::<Listing>(directory);
    let generated_files = missing_generated_files(directory, files);
    let search = match generated_files {
        Some(_) => GeneratedFileSearch::Configured,
        None => GeneratedFileSearch::Guessed,
    };

    let mut gaps = find_templates_and_encrypted_files(directory, &listing, search, files);
    if let Some(generated_files) = generated_files {
        for file in generated_files {
            let defined_names =
                OriginalsByName::for_module(directory, files).defined_names(&file.name);
            gaps.push(ModuleGap { text: defined_names, ..ModuleGap::generated(&file.name) });
        }
    } else {
        gaps.extend(find_ignored_files(directory, &listing, files));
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
    let generated_files = config.settings.terraform.generated_files.as_ref()?;

    let exists = |file: &GeneratedFileGlob| {
        let AllEntries(entries) = &*files.get::<AllEntries>(directory);
        entries.keys().any(|name| file.name_glob.matches(name.as_ref()))
    };
    let missing_files = generated_files
        .iter()
        .filter(|file| file.directories.matches(directory) && !exists(file))
        .cloned()
        .collect();
    Some(missing_files)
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
        if !can_define_names(target_name) {
            continue;
        }
        // The file has been rendered or decrypted, so its definitions are known.
        if listing.entry(&directory.join(target_name)).is_some() {
            continue;
        }

        if search == GeneratedFileSearch::Guessed && TEMPLATE_EXTENSIONS.contains(&extension) {
            gaps.push(ModuleGap::template(&name, files.text_up_to(&entry.path, SMALL_FILE)));
        } else if ENCRYPTED_EXTENSIONS.contains(&extension) {
            gaps.push(ModuleGap::encrypted(&name));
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
