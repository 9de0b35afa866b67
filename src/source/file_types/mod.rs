//! Which file has which language, and how the files of each language are formatted and checked.

mod bake;
mod content;
mod family;
mod hcl;
mod language;
mod nomad;
mod packer;
mod rootform;
mod schema;
mod scripts;
mod terraform;
mod terragrunt;
mod unrelated;
mod version_files;

pub(crate) use content::{
    PLAIN_STDIN, UNNAMED, is_backend_file, is_packer_template, is_template, name_by_blocks,
    name_of_stdin, needs_content,
};
pub(crate) use family::Family;
pub(crate) use hcl::has_name_of_tool;
pub(crate) use language::Language;
pub(crate) use rootform::ROOTFORM_LOCK;
pub(crate) use scripts::may_run_terraform;
pub(crate) use terraform::{
    LOCK_FILE, Role, has_variable_file_name, is_loaded_automatically, load_order,
};
pub(crate) use terragrunt::UNIT_FILE;
pub(crate) use unrelated::{
    has_hcl_name, has_only_shell_settings, has_unrelated_name, is_environment, is_ini, is_script,
};
pub(crate) use version_files::{
    MISE_FILES, is_mise_file, is_version_file, may_lead_to_version_file,
};

use crate::syntax::json;
use crate::syntax::validator::Vocabulary;
use std::path::Path;
use std::ptr;

/// All kinds of files. If several match the name of a file, the first one applies.
pub(crate) static ALL: [&FileKind; 11] = [
    &rootform::ROOTFORM,
    &rootform::LEGACY,
    &terraform::TERRAFORM,
    &terraform::STACKS,
    &terragrunt::TERRAGRUNT,
    &nomad::NOMAD,
    &packer::PACKER,
    &bake::BAKE,
    &schema::SCHEMA,
    &hcl::HCL,
    &rootform::LOCK,
];

/// A kind of files in one language. Most languages have a single kind, but Terraform's stacks differ from its modules.
#[derive(Debug)]
pub(crate) struct FileKind {
    pub(crate) language: Language,
    /// The names of its files in native syntax. A `*` at the start matches any text.
    pub(crate) files: &'static [&'static str],
    /// The names of its files in JSON.
    pub(crate) json_files: &'static [&'static str],
    /// The canonical form of files in native syntax.
    pub(crate) form: Form,
    /// Whether JSON files are formatted.
    pub(crate) formats_json: bool,
    /// The meaning of the blocks.
    pub(crate) semantics: Semantics,
    /// Checks whether another program replaces `"${…}"` with this content before or instead of HCL.
    pub(crate) is_placeholder: fn(&str) -> bool,
}

/// What the formatter always does to a file in native syntax, in addition to the layout.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Form {
    /// Nothing that is particular to its language. It may still get the general canonical form, as
    /// `project/formatter/canonical.rs` decides.
    General,
    /// The form of Rootform sources: order, literals and blank lines.
    Rootform,
    /// The form that `terraform fmt` writes.
    Terraform,
}

/// The meaning of the blocks of a language. It determines which files are checked together and
/// which schema applies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Semantics {
    /// Unknown. A schema can be set for the file, and each file is checked on its own.
    Unknown,
    /// Rootform sources, which form source roots.
    Rootform,
    /// Terraform modules, which consist of the files of a directory.
    Terraform,
    /// Configurations of Terragrunt, which can add files to the Terraform module in their directory.
    Terragrunt,
    /// Schema documents.
    Schema,
}

/// The language and syntax of a file, determined by its name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FileType {
    pub(crate) kind: &'static FileKind,
    /// Whether the file is JSON.
    pub(crate) is_json: bool,
}

impl PartialEq for FileKind {
    fn eq(&self, other: &Self) -> bool {
        ptr::eq(self, other)
    }
}

impl Eq for FileKind {}

impl FileType {
    /// HCL without a known language.
    pub(crate) const HCL: Self = Self { kind: &hcl::HCL, is_json: false };
    /// JSON without a known language.
    pub(crate) const HCL_JSON: Self = Self { kind: &hcl::HCL, is_json: true };
    /// A Rootform source.
    pub(crate) const ROOTFORM: Self = Self { kind: &rootform::ROOTFORM, is_json: false };
    /// A Rootform source in JSON.
    #[cfg(any(test, fuzzing))]
    pub(crate) const ROOTFORM_JSON: Self = Self { kind: &rootform::ROOTFORM, is_json: true };
    /// A Rootform source with the old extension `*.rf`, which Rootform no longer reads.
    pub(crate) const LEGACY_ROOTFORM: Self = Self { kind: &rootform::LEGACY, is_json: false };
    /// A `rootform.lock`.
    pub(crate) const ROOTFORM_LOCK: Self = Self { kind: &rootform::LOCK, is_json: true };
    /// A Terraform file.
    pub(crate) const TERRAFORM: Self = Self { kind: &terraform::TERRAFORM, is_json: false };

    /// A Terragrunt configuration.
    pub(crate) const TERRAGRUNT: Self = Self { kind: &terragrunt::TERRAGRUNT, is_json: false };

    /// Markdown, which can contain blocks of HCL.
    pub(crate) const MARKDOWN: Self = Self { kind: &hcl::MARKDOWN, is_json: false };

    /// Returns the rules for repeated properties in JSON.
    pub(crate) fn json_dialect(self) -> json::Dialect {
        if self.semantics() == Semantics::Rootform {
            json::Dialect::Rootform
        } else {
            json::Dialect::Hcl
        }
    }

    /// Returns what the help for a syntax error can suggest.
    pub(crate) fn vocabulary(self) -> Vocabulary {
        if self.semantics() == Semantics::Rootform {
            Vocabulary::Rootform
        } else {
            Vocabulary::Full
        }
    }

    /// Checks whether the file belongs to a Terraform stack, such as `app.tfcomponent.hcl`.
    pub(crate) fn is_terraform_stack(self) -> bool {
        *self.kind == terraform::STACKS
    }

    /// Returns the type of the file at `path`. An unknown name is treated as HCL, in JSON if it
    /// ends with `.json`, and as Markdown if it ends with `.md` or `.markdown`.
    pub fn of(path: &Path) -> Self {
        if let Some(file_type) = Self::recognize(path) {
            return file_type;
        }

        let name = path.file_name().unwrap_or_default().as_encoded_bytes();
        if name.ends_with(b".json") {
            Self::HCL_JSON
        } else if is_markdown(path) {
            Self::MARKDOWN
        } else {
            Self::HCL
        }
    }

    /// Returns the type of the file at `path`, or `None` if no language has files with this name.
    pub(crate) fn recognize(path: &Path) -> Option<Self> {
        let name = crate::source::path::file_name(path)?.as_encoded_bytes();
        let is_json = name.ends_with(b".json");

        let kind = ALL.into_iter().find(|kind| {
            let patterns = if is_json { kind.json_files } else { kind.files };
            patterns.iter().any(|pattern| matches_pattern(name, pattern))
        })?;
        if is_template(path) {
            return None;
        }

        // A name such as `bake-web.hcl` only stands for Bake if no other language has it.
        if *kind == hcl::HCL && !is_json && bake::is_usual_name(name) {
            return Some(Self { kind: &bake::BAKE, is_json });
        }
        Some(Self { kind, is_json: is_json || *kind == rootform::LOCK })
    }

    pub(crate) const fn language(self) -> Language {
        self.kind.language
    }

    /// Checks whether symlinks to files of this type must stay in the directory that is searched.
    pub(crate) fn is_confined(self) -> bool {
        self.semantics() == Semantics::Rootform
    }

    /// Returns the meaning of the blocks.
    pub(crate) fn semantics(self) -> Semantics {
        self.kind.semantics
    }
}

/// Checks whether the `name` of a file matches one of the patterns in [`FileKind::files`].
#[inline]
fn matches_pattern(name: &[u8], pattern: &str) -> bool {
    match pattern.as_bytes() {
        // The last two bytes rule out most patterns.
        bytes if bytes.last_chunk::<2>() != name.last_chunk() => false,
        [b'*', suffix @ ..] => name.ends_with(suffix),
        whole_name => name == whole_name,
    }
}

pub(crate) fn is_markdown(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "md" || extension == "markdown")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name_of(path: &str) -> Option<(&'static str, bool)> {
        let file_type = FileType::recognize(Path::new(path))?;
        Some((file_type.language().name(), file_type.is_json))
    }

    #[test]
    fn the_name_determines_the_language() {
        for (path, language, is_json) in [
            ("a/b.rf.hcl", "rootform", false),
            ("b.rf", "rootform", false),
            ("b.rf.json", "rootform", true),
            ("a/rootform.lock", "rootform", true),
            ("main.tf", "terraform", false),
            ("unit.tftest.hcl", "terraform", false),
            ("main.tf.json", "terraform", true),
            ("app.tfcomponent.hcl", "terraform", false),
            ("a/terragrunt.hcl", "terragrunt", false),
            ("web.nomad", "nomad", false),
            ("web.nomad.hcl", "nomad", false),
            ("build.pkr.hcl", "packer", false),
            ("build.pkr.json", "packer", true),
            ("docker-bake.hcl", "bake", false),
            ("docker-bake.ci.hcl", "bake", false),
            ("bake-web.hcl", "bake", false),
            ("bake-web.schema.hcl", "schema", false),
            ("bakery.hcl", "hcl", false),
            ("a.schema.hcl", "schema", false),
            ("a.schema.hcl.json", "schema", true),
            ("my-docker-bake.hcl", "hcl", false),
            ("schema.hcl", "hcl", false),
            ("b.hcl.json", "hcl", true),
        ] {
            assert_eq!(name_of(path), Some((language, is_json)), "{path}");
        }
    }

    #[test]
    fn other_names_are_not_recognized() {
        for path in ["a.json", "a.schema.json", "main.tf.tpl", "a.tftpl", "a.hcl.tpl", "a.hcl/.."] {
            assert_eq!(name_of(path), None, "{path}");
        }
        assert_eq!(FileType::of(Path::new("a.json")), FileType::HCL_JSON);
        assert_eq!(FileType::of(Path::new("a.conf")), FileType::HCL);
    }

    #[test]
    fn names_of_stacks_do_not_match_those_of_terraform() {
        let form_of = |name: &str| FileType::of(Path::new(name)).kind.form;
        assert_eq!(form_of("app.tfstack.hcl"), Form::General);
        assert_eq!(form_of("app.tofu"), Form::Terraform);
    }
}
