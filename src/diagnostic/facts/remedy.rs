//! How a diagnostic is resolved: by edits in one or several files, by the formatter, or only by a person.

use super::Note;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::diagnostic::program::{CommandAdvice, TerraformTool};
use crate::diagnostic::refusal::Refusal;
use crate::diagnostic::{Assumptions, Location, RelatedFile};
use crate::span::Span;
use crate::text::on_one_line;
use crate::version::Version;
use std::sync::Arc;
use std::{mem, slice};

const OLD_TERRAFORM_NOTE: &str = "unsafe because this module might still run on Terraform 0.11: a variable has a `type` in quotes";

/// What there is to know about the fix of a diagnostic, besides the edits in its own file.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) enum Remedy {
    /// The fix, if there is any, only has edits in the file of the diagnostic.
    #[default]
    InText,
    /// The fix edits the text of the template at this span, and is only known to be right by itself.
    InTemplate(Span),
    /// The fix adds a definition to its unit, which the fixes in other files would add again.
    Definition,
    /// The fix repairs a syntax error. `--fix` applies it together with all other repairs of the file.
    Repair,
    /// The fix comes from a migration, and has these further edits in other files.
    Migration(Vec<Arc<OtherFileEdits>>),
    /// All edits of the fix are in another file.
    Elsewhere(Arc<OtherFileEdits>),
    /// Like `InText`, for a fix that would be safe if the module could not be for Terraform 0.11.
    UnsafeForOldTerraform,
    /// The formatter resolves the diagnostic.
    Formatting,
    /// Like `Formatting`, in a file that this run must not write.
    FormattingElsewhere,
    /// There is no fix, and a note says why.
    Refused(Arc<Refusal>),
    /// There is no fix, and only the JSON output says why.
    QuietlyRefused(Arc<Refusal>),
}

/// The part of a fix that is in one file.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct OtherFileEdits {
    pub(crate) file: Arc<RelatedFile>,
    pub(crate) edits: Vec<Edit>,
}

/// A version of the provider with an address.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct ProviderRelease {
    pub(crate) address: String,
    pub(crate) version: Version,
}

/// The first lines that formatting would change, without their secrets.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct FormatPreview {
    /// The number of the first line, from 1.
    pub(crate) first_line: usize,
    pub(crate) removed: Vec<String>,
    pub(crate) added: Vec<String>,
}

impl Diagnostic {
    /// Sets the fix of a migration. `fix` has the edits in the file of the diagnostic.
    pub(crate) fn set_migration(&mut self, fix: Fix, other_files: Vec<Arc<OtherFileEdits>>) {
        for other in &other_files {
            let place = Location { file: Some(Arc::clone(&other.file)), span: other.edits[0].span };
            self.add_related(place, "this has to change with it");
        }

        self.set_fix(fix);
        self.assumptions.remove(Assumptions::TYPO);
        self.facts.remedy = Remedy::Migration(other_files);
    }

    /// Checks whether it has a fix that comes from a migration.
    pub(crate) fn has_migration(&self) -> bool {
        self.fix.is_some() && matches!(self.facts.remedy, Remedy::Migration(_))
    }

    /// Makes the help of a syntax error the title of a repair with these `edits`.
    pub(crate) fn set_repair(&mut self, edits: &[Edit]) {
        let title = self.help.take().unwrap_or_else(|| "repair the syntax".to_owned());
        self.set_fix(Fix::risky(title, edits));
        self.facts.remedy = Remedy::Repair;
    }

    pub(crate) fn has_repair(&self) -> bool {
        self.fix.is_some() && self.facts.remedy == Remedy::Repair
    }

    /// Sets a fix whose edits are in `other_file`, or else in the file of the diagnostic.
    pub(crate) fn set_fix_in(&mut self, other_file: Option<Arc<RelatedFile>>, mut fix: Fix) {
        if let Some(file) = other_file {
            let edits = mem::take(&mut fix.edits);
            self.facts.remedy = Remedy::Elsewhere(Arc::new(OtherFileEdits { file, edits }));
        }
        self.set_fix(fix);
    }

    /// Returns the parts of its fix in other files. They must be applied in all files, or in none.
    pub(crate) fn other_edits(&self) -> &[Arc<OtherFileEdits>] {
        if self.fix.is_none() {
            return &[];
        }

        match &self.facts.remedy {
            Remedy::Migration(other_files) => other_files,
            Remedy::Elsewhere(other_file) => slice::from_ref(other_file),
            _ => &[],
        }
    }

    /// Sets a fix that adds a definition. A round of fixes applies at most one of those to a unit.
    pub(crate) fn set_defining_fix(&mut self, fix: Fix) {
        self.set_fix(fix);
        self.facts.remedy = Remedy::Definition;
    }

    pub(crate) fn has_defining_fix(&self) -> bool {
        self.fix.is_some() && self.facts.remedy == Remedy::Definition
    }

    /// Records that its fix edits the text of the template at `span`.
    pub(crate) fn set_edited_template(&mut self, span: Span) {
        self.facts.remedy = Remedy::InTemplate(span);
    }

    /// Returns the span of the template whose text its fix edits.
    pub(crate) fn edited_template(&self) -> Option<Span> {
        match self.facts.remedy {
            Remedy::InTemplate(span) => Some(span),
            _ => None,
        }
    }

    /// Returns the first release of a provider that accepts the result of its fix.
    pub(crate) fn fix_needs(&self) -> Option<&ProviderRelease> {
        self.facts.fix_needs.as_deref()
    }

    pub(crate) fn set_fix_needs(&mut self, address: &str, version: &Version) {
        let release = ProviderRelease { address: address.to_owned(), version: version.clone() };
        self.facts.fix_needs = Some(Arc::new(release));
    }

    /// Checks whether an upgrade only reports it because a root module still has the provider's old version.
    pub(crate) fn needs_old_version(&self) -> bool {
        self.facts.needs_old_version
    }

    pub(crate) fn mark_as_needing_old_version(&mut self) {
        self.facts.needs_old_version = true;
    }

    /// Removes the fix, if there is one, and says why.
    pub(crate) fn withhold_fix(&mut self, refusal: impl Into<Refusal>) {
        if self.fix.is_some() {
            self.fix_in_words();
            self.refuse_fix(refusal);
        }
    }

    /// Records why there is no fix, for a [note](Self::fix_note).
    pub(crate) fn refuse_fix(&mut self, refusal: impl Into<Refusal>) {
        self.facts.remedy = Remedy::Refused(Arc::new(refusal.into()));
    }

    /// Turns the fix into the help, if there is a fix, and records the reason without showing a note.
    pub(crate) fn refuse_fix_quietly(&mut self, refusal: Refusal) {
        self.fix_in_words();
        self.facts.remedy = Remedy::QuietlyRefused(Arc::new(refusal));
    }

    /// Checks whether the reason why there is no fix is meant for people.
    pub(crate) fn explains_missing_fix(&self) -> bool {
        matches!(self.facts.remedy, Remedy::Refused(_))
    }

    /// Returns the note that says why there is no fix, unless it would tell the user nothing.
    pub(super) fn missing_fix_note(&self) -> Option<String> {
        let Remedy::Refused(refusal) = &self.facts.remedy else { return None };
        if self.fix.is_some() || !refusal.is_worth_a_note() {
            return None;
        }
        Some(on_one_line(format!("no automatic fix: {}", self.why_no_fix()?)))
    }

    /// Returns the text of its [refusal](Self::refusal).
    pub(crate) fn why_no_fix(&self) -> Option<String> {
        let refusal = self.refusal()?;
        Some(match refusal.command() {
            Some(command) => format!("{refusal}; {}", command.text(self.facts.program)),
            None => refusal.to_string(),
        })
    }

    /// Sets a help that ends in the command of Terraform or OpenTofu with these `arguments`.
    #[must_use]
    pub(crate) fn help_with_command(
        mut self,
        before: impl Into<String>,
        arguments: &'static str,
    ) -> Self {
        let command = CommandAdvice::new(before.into(), arguments, "");
        self.set_help(command.text(self.facts.program));
        self.facts.command = Some(command);
        self
    }

    /// Checks whether its advice has a command that depends on the [`TerraformTool`].
    pub(crate) fn suggests_command(&self) -> bool {
        self.facts.command.is_some()
            || matches!(self.facts.note, Some(Note::Command(_)))
            || self.refusal().and_then(Refusal::command).is_some()
    }

    pub(crate) fn set_program(&mut self, program: TerraformTool) {
        // The help may have been withheld or replaced since.
        if let Some(command) = &self.facts.command
            && self.help == Some(command.text(self.facts.program))
        {
            self.help = Some(command.text(program));
        }
        self.facts.program = program;
    }

    /// Makes a safe fix unsafe, since Terraform 0.11 may have to read its result.
    pub(crate) fn mark_unsafe_for_old_terraform(&mut self) {
        let Some(fix) = &mut self.fix else { return };
        if fix.safety == Safety::Safe && self.facts.remedy == Remedy::InText {
            self.facts.remedy = Remedy::UnsafeForOldTerraform;
        }
        fix.safety = Safety::Unsafe;
    }

    /// Returns the note that says why the fix is missing or unsafe, if there is a reason to name.
    pub fn fix_note(&self) -> Option<String> {
        if self.fix.is_some() && self.facts.remedy == Remedy::UnsafeForOldTerraform {
            return Some(OLD_TERRAFORM_NOTE.to_owned());
        }
        self.missing_fix_note()
    }

    /// Returns the reason why there is no fix, whether or not a note has it.
    pub(crate) fn refusal(&self) -> Option<&Refusal> {
        match &self.facts.remedy {
            Remedy::Refused(refusal) | Remedy::QuietlyRefused(refusal) => Some(refusal),
            _ => None,
        }
    }

    /// Records that formatting the file resolves it.
    #[must_use]
    pub(crate) fn fixed_by_formatting(mut self) -> Self {
        self.facts.remedy = Remedy::Formatting;
        self
    }

    /// Records that formatting the file resolves it, but only in a run on other paths.
    #[must_use]
    pub(crate) fn fixed_by_formatting_elsewhere(mut self) -> Self {
        self.facts.remedy = Remedy::FormattingElsewhere;
        self
    }

    pub(crate) fn is_fixed_by_formatting(&self) -> bool {
        matches!(self.facts.remedy, Remedy::Formatting | Remedy::FormattingElsewhere)
    }

    /// Checks whether `--fix` would resolve it by formatting its file.
    pub(crate) fn is_formatted_by_fix(&self) -> bool {
        matches!(self.facts.remedy, Remedy::Formatting)
    }

    pub(crate) fn format_preview(&self) -> Option<&FormatPreview> {
        self.facts.format_preview.as_deref()
    }

    #[must_use]
    pub(crate) fn with_format_preview(mut self, preview: FormatPreview) -> Self {
        self.facts.format_preview = Some(Arc::new(preview));
        self
    }
}
