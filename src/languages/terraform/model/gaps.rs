//! Gaps: parts of a module that cannot be read, such as templates, encrypted files and generated files.
//!
//! A name that seems to be undefined may be defined in a gap. For example, `var.region` may be declared in
//! the template `variables.tf.j2`, from which a build generates `variables.tf`.

use crate::diagnostic::omission::GapReason;
use crate::source::file_types::Role;
use crate::syntax::tags;
use crate::text::find_word;
use std::sync::Arc;

/// A part of a module whose definitions are not known.
#[derive(Clone, Debug)]
pub(crate) struct ModuleGap {
    pub(crate) reason: GapReason,
    /// The text of the template or the broken file, if it can be read. For a generated file, the names that its
    /// originals define.
    pub(super) text: Option<Arc<str>>,
    pub(super) extent: GapExtent,
    /// Whether it is a file that exists, but whose text is not known, such as an encrypted file.
    pub(super) is_unreadable: bool,
}

/// The names that a gap can define besides those in its text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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

    /// Returns the gap for a file such as `main.tf.enc`.
    pub(super) fn encrypted(name: &str) -> Self {
        Self {
            is_unreadable: true,
            ..Self::file(GapReason::EncryptedFile { name: name.to_owned() })
        }
    }

    /// Returns the gap for an entry of `generated-files`.
    pub(super) fn generated(name: &str) -> Self {
        let reason = GapReason::NotGenerated { name: name.to_owned() };
        if Role::of_file(name.as_ref()) == Role::Override {
            Self::unknown(reason)
        } else {
            Self::file(reason)
        }
    }

    /// Returns the gap for a template. It only defines the names in its text, unless tags compute further names.
    pub(super) fn template(name: &str, text: Option<Arc<str>>) -> Self {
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

    /// Checks whether the gap probably exists, and can define names that are not in its text.
    pub(super) fn may_define_any_name(&self) -> bool {
        matches!(self.extent, GapExtent::Anything | GapExtent::Overrides)
    }

    /// Checks whether the text of the gap contains `name` as a whole word.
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
