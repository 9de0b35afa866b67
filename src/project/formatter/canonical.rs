//! Decides whether a file gets the canonical form. The first row that fits applies, and `--canonical` means `canonical = true`:
//!
//! | The file | Gets it | Decided by |
//! | --- | --- | --- |
//! | Is marked as generated | No | Stage 2 |
//! | Is Rootform | Yes | Its [`Form`] |
//! | Has `canonical = false` | No | Stage 1 |
//! | Needs its quotes: a template, or a module for Terraform 0.11 | No | Stage 2 |
//! | Has `canonical = true` | Yes | Stage 1 |
//! | Is JSON, has the name of a file for Terraform, Terragrunt, Packer, or a similar tool, or is a Nomad job | No | Stage 1 |
//! | Is unnamed standard input that looks like Bake | No | Stage 1 |
//! | Turns out to be read by Terragrunt, Packer, or a program for HCL 1 | No | Stage 2 |
//! | Is anything else: plain HCL, a schema, or Bake | Yes | Stage 1 |
//!
//! With the default settings, stage 1 ([`FileFormatter::type_for_canonical_form`]) only looks at the file itself. Stage 2
//! ([`FileFormatter::canonical_exemption`]) may search the repository, so `rf fmt` only runs it for a file that the canonical
//! form would change. That's why it's fast.

use super::file_formatter::{FileFormatter, style_of};
use crate::config::{Config, FmtStyle};
use crate::db::{Files, ParsedFile, Storage};
use crate::fmt::{FormatContext, Formatted};
use crate::project::not_hcl::needs_its_quotes;
use crate::source::file_types::{FileType, Form, Language, has_name_of_tool, is_packer_template};
use std::path::Path;

/// Why a file doesn't get the canonical form.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::project) enum CanonicalExemption {
    /// Its generator would undo the change.
    Generated,
    /// The form could break it.
    NeedsItsQuotes,
    /// It would only get the form by default, but turns out to be for Terragrunt, Packer, or a program that reads HCL 1.
    OtherTool,
}

/// Like [`style_of`], but if `canonical` is unset, it says whether the file gets that form.
pub(in crate::project) fn decided_style_of(
    path: &Path,
    config: &Config,
    files: Files<'_>,
) -> FmtStyle {
    let style = &style_of(path, config, files);
    let formatter = FileFormatter { path, file_type: FileType::of(path), style, files };

    let is_canonical = style.canonical.unwrap_or_else(|| {
        if formatter.file_type.language() == Language::Rootform {
            return !formatter.is_generated();
        }
        formatter.may_be_canonical() && formatter.canonical_exemption().is_none()
    });
    style.clone().with_canonical(is_canonical)
}

impl FileFormatter<'_> {
    /// Like [`Self::format_with`], but also returns why the result lacks changes of the canonical form.
    pub(in crate::project) fn format_and_explain(
        self,
        mut format: impl FnMut(FormatContext<'_>) -> Formatted,
    ) -> (Formatted, Option<CanonicalExemption>) {
        let (result, exemption) = self.format_by_settings(&mut format);

        // No setting turns off Rootform's canonical form, so its generated files need a rule of their own.
        if self.file_type.kind.form == Form::Rootform
            && matches!(result, Formatted::Changed(_) | Formatted::Rejected(_))
            && self.is_generated()
        {
            let laid_out = format(FormatContext { is_layout_only: true, ..self.context_by_name() });
            let is_exempt = exemption.is_some() || laid_out != result;
            return (laid_out, is_exempt.then_some(CanonicalExemption::Generated));
        }
        (result, exemption)
    }

    /// Formats with or without `canonical`, depending on that setting, its default, and the exemptions.
    fn format_by_settings(
        self,
        mut format: impl FnMut(FormatContext<'_>) -> Formatted,
    ) -> (Formatted, Option<CanonicalExemption>) {
        let Some(file_type) = self.type_for_canonical_form() else {
            return (format(self.context_by_name()), None);
        };

        let style = &self.style.clone().with_canonical(true);
        let result = FileFormatter { style, ..self }.with_canonical_context(file_type, &mut format);
        if !matches!(result, Formatted::Changed(_) | Formatted::Rejected(_)) {
            return (result, None);
        }

        let style = &self.style.clone().with_canonical(false);
        let plain = format(FormatContext { style, ..self.context_by_name() });

        // This may search the repository, so it's only asked where the form makes a difference.
        if plain != result
            && let Some(exemption) = self.canonical_exemption()
        {
            return (plain, Some(exemption));
        }
        (result, None)
    }

    /// Returns the settings with the default of `canonical` filled in. That may search the repository.
    pub(in crate::project) fn decided_style(self) -> FmtStyle {
        let is_canonical = self
            .style
            .canonical
            .unwrap_or_else(|| self.may_be_canonical() && !self.is_for_other_tool());
        self.style.clone().with_canonical(is_canonical)
    }

    /// Checks whether the settings or the default give the file the canonical form, unless it's exempt.
    pub(in crate::project) fn may_be_canonical(self) -> bool {
        self.style.canonical.unwrap_or_else(|| self.type_for_default().is_some())
    }

    /// Returns the type whose canonical form the file gets, unless it's exempt.
    fn type_for_canonical_form(self) -> Option<FileType> {
        match self.style.canonical {
            Some(true) => Some(self.linted_type()),
            Some(false) => None,
            None => self.type_for_default(),
        }
    }

    /// Returns the type of a file that gets the canonical form by default, as far as the file itself shows that.
    ///
    /// The users of the other languages run a formatter that comes with their tool, and most of their files would change.
    fn type_for_default(self) -> Option<FileType> {
        let Self { path, file_type, files, .. } = self;
        let is_plain = |file_type: FileType| {
            // Other programs use this name too. Only a search can tell whether it's Terragrunt's.
            let is_shared_name =
                file_type.language() == Language::Terragrunt && path.ends_with("root.hcl");
            matches!(file_type.language(), Language::Hcl | Language::Schema | Language::Bake)
                || is_shared_name
        };

        // On standard input, a `group` may be a piece of a Nomad job.
        let is_guessed_bake =
            files.storage() == Storage::Excerpt && file_type.language() == Language::Bake;
        if !is_plain(file_type)
            || file_type.is_json
            || is_guessed_bake
            || (file_type == FileType::HCL && has_name_of_tool(path))
        {
            return None;
        }

        let by_content = files.file_type(path);
        let is_terragrunt = by_content == FileType::TERRAGRUNT;
        is_plain(by_content).then_some(if is_terragrunt { FileType::HCL } else { by_content })
    }

    /// Returns why the file doesn't get the canonical form after all. This may search the repository.
    pub(super) fn canonical_exemption(self) -> Option<CanonicalExemption> {
        let Self { path, file_type, files, .. } = self;
        if self.style.canonical.is_none() && self.is_for_other_tool() {
            return Some(CanonicalExemption::OtherTool);
        }

        if self.is_generated() {
            return Some(CanonicalExemption::Generated);
        }
        needs_its_quotes(path, file_type, files).then_some(CanonicalExemption::NeedsItsQuotes)
    }

    fn is_for_other_tool(self) -> bool {
        let file = self.files.get::<ParsedFile>(self.path);
        self.has_hcl1_signature()
            || file.native.as_ref().is_some_and(|reader| is_packer_template(&file.text, reader))
            || self.linted_type() == FileType::TERRAGRUNT
    }

    fn is_generated(self) -> bool {
        let Self { path, files, .. } = self;

        // Fast path: most files start with a name, and so have no header to parse.
        files.text(path).is_some_and(|text| !text.starts_with(char::is_alphabetic))
            && files.get::<ParsedFile>(path).is_marked_as_generated()
    }
}
