//! The engine's own type for a report: the text that users see, and what the engine knows besides.

use crate::diagnostic::{Assumptions, Diagnostic, FileDiagnostic, Location, RelatedFile, Severity};
use crate::edit::{Edit, Fix};
use crate::id::{FileId, Id};
use crate::span::Span;
use crate::text::{listed, on_one_line};
use crate::version::Version;
use std::borrow::Borrow;
use std::ops::{Deref, DerefMut};
use std::path::PathBuf;
use std::sync::Arc;

/// A [`Diagnostic`], to which it dereferences, with what it is about and how it can be fixed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FullDiagnostic {
    /// Its `fix` has the edits in the file of the diagnostic.
    pub(crate) text: Diagnostic,
    pub(crate) subject: Option<Arc<Subject>>,
    /// The environments whose inputs cause it, such as `prod` or `env/prod.tfvars`.
    pub(crate) environments: Vec<String>,
    /// Whether it shows with inputs that the change which `--affected` is given may alter.
    pub(crate) has_changed_input: bool,
    pub(crate) precedence: Precedence,
    remedy: Remedy,
    /// Whether it is about the version of a provider that the run upgrades to.
    pub(crate) is_for_upgrade: bool,
    /// In an upgrade, the first release that accepts the result of its fix.
    pub(crate) fix_needs: Option<Arc<ProviderRelease>>,
}

/// The part of a top-level block that a diagnostic is about, wherever that is reported. Both `acl = "private"` and
/// `aws_s3_bucket.logs.acl` have the `acl` of that bucket as their subject.
#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) struct Subject {
    pub(crate) file: FileId,
    /// The span of the type and the labels of the block.
    pub(crate) header: Span,
    /// The types of nested blocks, and then the name of an item. It is empty for the type of the block itself.
    pub(crate) path: Vec<String>,
}

#[derive(PartialEq, Eq, Debug)]
pub(crate) struct ProviderRelease {
    pub(crate) address: String,
    pub(crate) version: Version,
}

/// The role of a report if its mistake has several places, such as a wrong value and its variable.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) enum Precedence {
    #[default]
    Only,
    /// It is not shown if the report at this place is suppressed, or is in the baseline.
    Supersedes(Location),
    /// It is not shown, but the suppressions and the baseline entries for its place count as used.
    Superseded {
        /// The better reports that are in files of values. If one of these files is not in the run, this report
        /// takes its place.
        by: Vec<(PathBuf, Span)>,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Remedy {
    /// The fix of the text, if it has one, is all there is.
    InText,
    /// The fix is that of a migration, with these edits in other files.
    Migration(Vec<Arc<FileEdits>>),
    /// There is no fix, for this reason.
    Withheld(String),
}

/// The part of a fix that is in one file.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct FileEdits {
    pub(crate) file: Arc<RelatedFile>,
    pub(crate) edits: Vec<Edit>,
}

/// A diagnostic in one file of a unit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct UnitDiagnostic {
    pub(crate) file: FileId,
    pub(crate) diagnostic: FullDiagnostic,
}

impl UnitDiagnostic {
    pub(crate) fn new(file: FileId, diagnostic: impl Into<FullDiagnostic>) -> Self {
        Self { file, diagnostic: diagnostic.into() }
    }
}

impl From<UnitDiagnostic> for FileDiagnostic {
    fn from(UnitDiagnostic { file, diagnostic }: UnitDiagnostic) -> Self {
        Self { file: file.index(), diagnostic: diagnostic.into_public() }
    }
}

impl Borrow<Diagnostic> for FullDiagnostic {
    fn borrow(&self) -> &Diagnostic {
        &self.text
    }
}

impl From<Diagnostic> for FullDiagnostic {
    fn from(text: Diagnostic) -> Self {
        Self {
            text,
            subject: None,
            environments: Vec::new(),
            has_changed_input: false,
            precedence: Precedence::Only,
            remedy: Remedy::InText,
            is_for_upgrade: false,
            fix_needs: None,
        }
    }
}

impl Deref for FullDiagnostic {
    type Target = Diagnostic;

    fn deref(&self) -> &Diagnostic {
        &self.text
    }
}

impl DerefMut for FullDiagnostic {
    fn deref_mut(&mut self) -> &mut Diagnostic {
        &mut self.text
    }
}

impl FullDiagnostic {
    /// Returns the diagnostic as the library has it. A fix in several files is only described, since the edits in one
    /// of them would break the code.
    pub(crate) fn into_public(mut self) -> Diagnostic {
        if !self.other_edits().is_empty()
            && let Some(fix) = self.text.fix.take()
        {
            self.text.help = Some(format!("{}, with `rf lint --fix --unsafe-fixes`", fix.message));
        }
        self.text
    }

    /// Returns the message for a format that has no room for related places.
    pub(crate) fn message_with_environments(&self) -> String {
        if self.environments.is_empty() {
            return self.message.clone();
        }
        format!("{} (fails with {})", self.message, listed(&self.environments, "and"))
    }

    /// Changes the text with one of the methods of [`Diagnostic`].
    #[must_use]
    pub(crate) fn map(self, change: impl FnOnce(Diagnostic) -> Diagnostic) -> Self {
        Self { text: change(self.text), ..self }
    }

    /// See [`Diagnostic::warning`].
    #[must_use]
    pub(crate) fn warning(self) -> Self {
        self.map(Diagnostic::warning)
    }

    /// See [`Diagnostic::at_most`].
    #[must_use]
    pub(crate) fn at_most(self, severity: Severity) -> Self {
        self.map(|text| text.at_most(severity))
    }

    /// Sets the [`Subject`], for the block with a `header` in a file.
    #[must_use]
    pub(crate) fn with_subject(
        self,
        (file, header): (FileId, Span),
        path: &[impl AsRef<str>],
    ) -> Self {
        let path = path.iter().map(|name| name.as_ref().to_owned()).collect();
        Self { subject: Some(Arc::new(Subject { file, header, path })), ..self }
    }

    #[must_use]
    pub(crate) fn superseded(self) -> Self {
        Self { precedence: Precedence::Superseded { by: Vec::new() }, ..self }
    }

    pub(crate) const fn is_superseded(&self) -> bool {
        matches!(self.precedence, Precedence::Superseded { .. })
    }

    /// Makes it supersede the report at `place`, and refers to that place.
    #[must_use]
    pub(crate) fn superseding(mut self, place: Location, label: &str) -> Self {
        self.precedence = Precedence::Supersedes(place.clone());
        self.map(|text| text.related_at(place, label))
    }

    /// Sets the fix of a migration. `fix` has the edits in the file of the diagnostic.
    pub(crate) fn set_migration(&mut self, fix: Fix, others: Vec<Arc<FileEdits>>) {
        for other in &others {
            let place = Location { file: Some(Arc::clone(&other.file)), span: other.edits[0].span };
            self.text.add_related(place, "this has to change with it");
        }

        self.text.set_fix(fix);
        self.text.assumptions.remove(Assumptions::TYPO);
        self.remedy = Remedy::Migration(others);
    }

    pub(crate) fn set_fix_needs(&mut self, address: &str, version: &Version) {
        let release = ProviderRelease { address: address.to_owned(), version: version.clone() };
        self.fix_needs = Some(Arc::new(release));
    }

    pub(crate) const fn has_migration(&self) -> bool {
        self.text.fix.is_some() && matches!(self.remedy, Remedy::Migration(_))
    }

    /// Returns the parts of its fix in other files. They must be applied in all files, or in none.
    pub(crate) fn other_edits(&self) -> &[Arc<FileEdits>] {
        match &self.remedy {
            Remedy::Migration(others) if self.fix.is_some() => others,
            _ => &[],
        }
    }

    /// Removes the fix, if there is one, and says why. `reason` follows "because".
    pub(crate) fn withhold_fix(&mut self, reason: &str) {
        if self.fix.is_some() {
            self.fix_in_words();
            self.refuse_fix(reason);
        }
    }

    /// Says why there is no fix, after the help. `reason` follows "because".
    pub(crate) fn refuse_fix(&mut self, reason: &str) {
        let reason = on_one_line(reason.to_owned());
        let advice = self.text.help.take().map(|help| format!("{help}; ")).unwrap_or_default();

        self.text.help = Some(format!("{advice}there is no fix, because {reason}"));
        self.remedy = Remedy::Withheld(reason);
    }

    pub(crate) fn reason_for_no_fix(&self) -> Option<&str> {
        match &self.remedy {
            Remedy::Withheld(reason) => Some(reason),
            _ => None,
        }
    }
}
