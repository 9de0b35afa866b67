//! Decides whether a name that a module does not seem to define is really undefined.
//!
//! A module can have [gaps](ModuleGap): parts that cannot be read, such as the template `main.tf.j2`. A name that
//! seems to be undefined may be defined there.
//!
//! A gap only turns off the checks whose diagnostics an unknown file could make wrong:
//!
//! - A check that reports something as missing calls [`Module::severity_if_missing`].
//! - A check that relies on a known definition calls [`Module::may_be_overridden`].

use super::gaps::{GapExtent, ModuleGap};
use super::{Module, ModuleFile};
use crate::diagnostic::Severity;
use crate::diagnostic::omission::GapReason;
use crate::source::file_types::Role;

/// The certainty that a module lacks a name, given the parts of it that cannot be read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum NameAbsence {
    /// No gap can define the name.
    Certain,
    /// A gap could define the name, but its file probably does not exist.
    Probable,
    /// A gap may define the name, but nothing suggests that it does.
    Possible,
    /// The name is probably defined in a part that cannot be read.
    Unlikely,
}

impl Module {
    /// Returns how certain it is that `name` does not occur in the parts of the module that cannot be read.
    /// Callers ask this for a name that the readable files do not define, or do not use.
    pub(crate) fn absence(&self, name: &str) -> NameAbsence {
        // An excerpt on standard input is only a small part of its module.
        if self.is_excerpt {
            return NameAbsence::Unlikely;
        }

        // A module can be incomplete without a gap that explains it, for example if it has no configuration
        // files. Then there is no text to search, and any name may be defined elsewhere.
        if !self.is_complete && self.gaps.iter().all(ModuleGap::is_doubtful) {
            return NameAbsence::Unlikely;
        }

        if self.gaps.iter().any(|gap| gap.mentions(name)) {
            NameAbsence::Unlikely
        } else if self.gaps.iter().any(ModuleGap::may_define_any_name) {
            NameAbsence::Possible
        } else if self.gaps.iter().any(ModuleGap::is_doubtful) {
            NameAbsence::Probable
        } else {
            NameAbsence::Certain
        }
    }

    /// Returns the name of a file that makes an absence only [probable](NameAbsence::Probable). It may have wildcards.
    pub(crate) fn doubtful_file(&self) -> Option<&str> {
        self.gaps.iter().find_map(|gap| match &gap.reason {
            GapReason::IgnoredFile { name } if gap.is_doubtful() => Some(name.as_str()),
            _ => None,
        })
    }

    /// Returns the severity for a diagnostic that would be wrong if a gap contained the word `name`. Returns `None`
    /// if a gap may well contain the word, so that nothing should be reported.
    pub(crate) fn severity_if_missing(&self, name: &str) -> Option<Severity> {
        match self.absence(name) {
            NameAbsence::Certain => Some(Severity::Error),
            NameAbsence::Probable => Some(Severity::LikelyMistake),
            NameAbsence::Possible | NameAbsence::Unlikely => None,
        }
    }

    /// Checks whether a part that cannot be read may contain any of `names`.
    pub(crate) fn may_hide(&self, names: &[&str]) -> bool {
        names.iter().any(|name| self.severity_if_missing(name).is_none())
    }

    /// Returns the reason why the module [may hide](Self::may_hide) any of `names`.
    pub(crate) fn gap_hiding(&self, names: &[&str]) -> Option<GapReason> {
        if !self.may_hide(names) {
            return None;
        }

        let mentioning = self.gaps.iter().find(|gap| names.iter().any(|name| gap.mentions(name)));
        let gap = mentioning.or_else(|| self.gaps.iter().find(|gap| gap.may_define_any_name()));
        Some(gap.map_or(GapReason::NoConfiguration, |gap| gap.reason.clone()))
    }

    /// Returns a file of the module that exists, but whose text is not known. It may use any name.
    pub(crate) fn unreadable_file(&self) -> Option<&ModuleGap> {
        self.gaps.iter().find(|gap| gap.is_unreadable)
    }

    /// Checks whether a part that cannot be read may change the known definitions.
    pub(crate) fn may_be_overridden(&self) -> bool {
        self.has_broken_override
            || !self.has_primary_file()
            || self.gaps.iter().any(|gap| gap.extent == GapExtent::Overrides)
    }

    /// Returns the reason why the module [may be overridden](Self::may_be_overridden).
    pub(crate) fn overriding_gap(&self) -> Option<GapReason> {
        if !self.may_be_overridden() {
            return None;
        }

        let overrides = self.files.iter().filter(|file| file.role == Role::Override);
        let gaps = self.gaps.iter().filter(|gap| gap.extent == GapExtent::Overrides);
        let mut reasons =
            overrides.filter_map(ModuleFile::gap_reason).chain(gaps.map(|gap| gap.reason.clone()));
        Some(reasons.next().unwrap_or(GapReason::NoConfiguration))
    }
}
