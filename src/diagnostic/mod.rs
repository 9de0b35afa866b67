//! Diagnostics: what is wrong, where, and how to fix it.

// Lints and syntax checks create diagnostics, `lint` assigns their levels, and `report` prints them. `edit` has the fix
// of a diagnostic, `facts` what the engine knows besides its text, and `redact` hides the secrets in it. An `omission` is
// what a run reports in place of diagnostics if it cannot check something.
mod assumptions;
pub(crate) mod edit;
pub(crate) mod facts;
mod level;
pub(crate) mod lint_aliases;
pub(crate) mod name_remedies;
pub(crate) mod omission;
pub(crate) mod overflow;
pub(crate) mod program;
pub(crate) mod redact;
pub(crate) mod refusal;
mod related;
pub(crate) mod run_names;
mod subjects;
pub(crate) mod verdict;

pub(crate) use assumptions::Assumptions;
pub use level::Level;
pub(crate) use level::Severity;
pub(crate) use related::Location;
pub use related::{Related, RelatedFile};

use self::edit::{Edit, Fix, FixPurpose, OtherFileEdits, Safety};
use self::facts::BoxedFacts;
use self::subjects::Subjects;
use crate::id::FileId;
use crate::span::Span;
use crate::suggest::{did_you_mean, is_plural_of};
use crate::text::on_one_line;
use std::sync::Arc;

/// Placeholder that is shown instead of a sensitive value.
pub(crate) const HIDDEN: &str = "(sensitive value)";

/// A problem at one place in a file.
///
/// Its texts are on one line each, even if they contain names with line breaks. Only the message
/// of a deprecation keeps the lines that it has in the schema.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Diagnostic {
    /// Name of the lint, as in `allow(NAME)`.
    pub lint: &'static str,
    /// Rootform's diagnostic code, if the compiler reports this problem too.
    pub code: Option<&'static str>,
    /// The message: one sentence in lower case without a period, with source in backticks.
    pub message: String,
    /// The underlined span.
    pub span: Span,
    /// A short label for the underlined span; may be empty.
    pub label: String,
    /// Other places that the message refers to.
    pub related: Vec<Related>,
    /// What to write instead, if there is no fix.
    pub help: Option<String>,
    /// The fix. Its title is shown as the help.
    ///
    /// Only set if the fix is confined to one file. [`Project::fix`](crate::project::Project::fix) also applies fixes
    /// that span several.
    pub fix: Option<Fix>,
    /// The highest severity that it can have. If its lint's severity is lower, that one applies.
    pub(crate) severity: Severity,
    pub(crate) quoted_code: QuotedCode,
    /// What it assumes about the source root.
    pub(crate) assumptions: Assumptions,
    pub(crate) subjects: Subjects,
    pub(crate) facts: BoxedFacts,
}

/// The code that the texts of a diagnostic may quote. If that code has a secret, the texts are withheld.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum QuotedCode {
    /// The underlined place and the related places.
    MarkedPlaces,
    /// The code from this span to the underlined place.
    Within(Span),
    /// Only names, syntax, and values whose marks allow it.
    NoSecret,
}

/// A diagnostic in one file of a unit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct UnitDiagnostic {
    pub(crate) file: FileId,
    pub(crate) diagnostic: Diagnostic,
}

impl UnitDiagnostic {
    pub(crate) fn new(file: FileId, diagnostic: Diagnostic) -> Self {
        Self { file, diagnostic }
    }
}

/// Function that returns the path and text of a file in the unit, for diagnostics that refer
/// to two files. Called at most once per file.
pub(crate) type Texts<'a> = &'a dyn Fn(FileId) -> Arc<RelatedFile>;

impl Diagnostic {
    /// Creates a diagnostic of `lint` at `span` that has only a message.
    // Most checks find nothing. This keeps the code of their messages out of their loops.
    #[cold]
    #[inline(never)]
    pub(crate) fn new(lint: &'static str, span: Span, message: impl Into<String>) -> Self {
        Self {
            lint,
            code: None,
            message: on_one_line(message.into()),
            span,
            label: String::new(),
            related: Vec::new(),
            help: None,
            fix: None,
            severity: Severity::Error,
            quoted_code: QuotedCode::MarkedPlaces,
            assumptions: Assumptions::empty(),
            subjects: Subjects::default(),
            facts: BoxedFacts::default(),
        }
    }

    /// Adds assumptions about the source root.
    #[must_use]
    pub(crate) fn given(mut self, assumptions: Assumptions) -> Self {
        self.assumptions |= assumptions;
        self
    }

    /// Lowers it to a [likely mistake](Severity::LikelyMistake), because the tool may accept the code.
    #[must_use]
    pub(crate) fn likely_mistake(self) -> Self {
        self.at_most(Severity::LikelyMistake)
    }

    /// Lowers it to a [likely mistake](Self::likely_mistake) if the condition holds.
    #[must_use]
    pub(crate) fn likely_mistake_if(self, condition: bool) -> Self {
        if condition { self.likely_mistake() } else { self }
    }

    /// Lowers it to a [caution](Severity::Caution), because `rf` lacks the knowledge to call the code a mistake.
    #[must_use]
    pub(crate) fn caution(self) -> Self {
        self.at_most(Severity::Caution)
    }

    /// Lowers it to [advice](Severity::Advice), because the code probably does what its author meant.
    #[must_use]
    pub(crate) fn advice(self) -> Self {
        self.at_most(Severity::Advice)
    }

    /// Lowers it to [advice](Self::advice) if the condition holds.
    #[must_use]
    pub(crate) fn advice_if(self, condition: bool) -> Self {
        if condition { self.advice() } else { self }
    }

    /// Lowers the severity to `severity`, unless it is lower already.
    #[must_use]
    pub(crate) fn at_most(mut self, severity: Severity) -> Self {
        self.severity = self.severity.min(severity);
        self
    }

    /// Assigns it to another lint, with the code of that lint.
    #[must_use]
    pub(crate) fn under(mut self, lint: &'static str, code: &'static str) -> Self {
        self.lint = lint;
        self.code(code)
    }

    /// Sets Rootform's diagnostic code.
    #[must_use]
    pub(crate) fn code(mut self, code: &'static str) -> Self {
        self.code = Some(code);
        self
    }

    /// Sets the span of everything that the message refers to, such as the comparison around an
    /// underlined operand.
    #[must_use]
    pub(crate) fn about(mut self, span: Span) -> Self {
        self.quoted_code = QuotedCode::Within(span);
        self
    }

    /// Declares that its texts only quote names, syntax, and values whose marks allow it. The texts are then shown
    /// even if the diagnostic points at a secret.
    #[must_use]
    pub(crate) fn quoting_no_secret(mut self) -> Self {
        self.quoted_code = QuotedCode::NoSecret;
        self
    }

    /// Sets the label of the underlined span.
    #[must_use]
    pub(crate) fn label(mut self, label: impl Into<String>) -> Self {
        self.label = on_one_line(label.into());
        self
    }

    /// Adds a related place in the same file.
    #[must_use]
    pub(crate) fn related(mut self, span: Span, message: impl Into<String>) -> Self {
        self.related.push(Related { file: None, span, message: on_one_line(message.into()) });
        self
    }

    /// Adds a related place in any file.
    #[must_use]
    pub(crate) fn related_at(mut self, place: Location, message: &str) -> Self {
        self.add_related(place, message);
        self
    }

    /// Like [`Self::related_at`], for a diagnostic that was reported before.
    pub(crate) fn add_related(&mut self, Location { file, span }: Location, message: &str) {
        self.related.push(Related { file, span, message: message.to_owned() });
    }

    /// Adds a related place in another file.
    #[must_use]
    pub(crate) fn related_in(
        mut self,
        file: Arc<RelatedFile>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        self.related.push(Related { file: Some(file), span, message: on_one_line(message.into()) });
        self
    }

    /// Sets the help.
    #[must_use]
    pub(crate) fn help(mut self, help: impl Into<String>) -> Self {
        self.set_help(help);
        self
    }

    /// Like [`Self::help`], for a diagnostic that was reported before.
    pub(crate) fn set_help(&mut self, help: impl Into<String>) {
        self.help = Some(on_one_line(help.into()));
    }

    /// Replaces the help and the fix, if there is a better `help`.
    #[must_use]
    pub(crate) fn help_if_any(self, help: Option<String>) -> Self {
        match help {
            Some(help) => Self { fix: None, ..self }.help(help),
            None => self,
        }
    }

    /// Sets the fix, whose title replaces the help.
    #[must_use]
    pub(crate) fn fix(mut self, fix: Fix) -> Self {
        self.set_fix(fix);
        self
    }

    /// Like [`Self::fix`], for a diagnostic that was reported before.
    pub(crate) fn set_fix(&mut self, fix: Fix) {
        self.help = None;
        self.remove_remedy();
        self.fix = Some(Fix { message: on_one_line(fix.message), ..fix });
    }

    /// Makes the help of a syntax error the title of a repair with these `edits`.
    pub(crate) fn set_repair(&mut self, edits: &[Edit]) {
        let title = self.help.take().unwrap_or_else(|| "repair the syntax".to_owned());
        self.set_fix(Fix::unsafe_edits(title, edits).with_purpose(FixPurpose::Repair));
    }

    pub(crate) fn has_repair(&self) -> bool {
        self.fix.as_ref().is_some_and(Fix::is_repair)
    }

    pub(crate) fn has_migration(&self) -> bool {
        self.fix.as_ref().is_some_and(Fix::is_migration)
    }

    /// Returns the parts of its fix in other files.
    pub(crate) fn other_edits(&self) -> &[Arc<OtherFileEdits>] {
        self.fix.as_ref().map_or(&[], |fix| &fix.other_files)
    }

    /// Returns the name that its fix proposes for an unknown one.
    pub(crate) fn suggestion(&self) -> Option<&str> {
        self.fix.as_ref()?.suggestion.as_deref()
    }

    /// Checks whether both have no fix, or fixes that change their own file in the same way.
    pub(crate) fn has_same_fix_as(&self, other: &Self) -> bool {
        let [own, other] = [self, other]
            .map(|it| it.fix.as_ref().map(|fix| (&fix.message, fix.safety, &fix.edits)));
        own == other
    }

    /// Like [`Self::fix`]. Without a fix, the help stays.
    #[must_use]
    pub(crate) fn fix_if_any(self, fix: Option<Fix>) -> Self {
        match fix {
            Some(fix) => self.fix(fix),
            None => self,
        }
    }

    /// Adds the fix "write `code`", which replaces the text at `span`.
    #[must_use]
    pub(crate) fn write(self, span: Span, code: &str) -> Self {
        self.fix(Fix::write(span, code))
    }

    /// Adds a fix that replaces the unknown name at `span` with a similar `name`.
    #[must_use]
    pub(crate) fn suggest(self, span: Span, name: &str) -> Self {
        self.fix(Fix::rename(span, name)).given(Assumptions::TYPO)
    }

    /// Like [`Self::suggest`], for an edit that also writes quotes.
    #[must_use]
    pub(crate) fn suggest_edit(self, name: &str, edit: Edit) -> Self {
        self.fix(Fix::unsafe_edits(did_you_mean(name), [edit]).suggesting(name))
            .given(Assumptions::TYPO)
    }

    /// Records that the value of the attribute `unknown_name` fits the suggested name. That settles the
    /// doubt between a singular and a plural.
    pub(crate) fn confirm_suggestion(&mut self, unknown_name: &str, suggestion: &str) {
        if is_plural_of(suggestion, unknown_name) {
            self.assumptions.remove(Assumptions::TYPO);
        }
    }

    /// Moves it from a value to a `span` elsewhere, such as the declaration of its variable.
    ///
    /// The redactor only looks at the new location, so whatever may quote the source of the value stays behind. The
    /// message must only describe evaluated values, whose marks keep secrets out of it.
    pub(crate) fn move_away_from_value(&mut self, span: Span) {
        self.replace_fix_with_help();
        if self.quoted_code != QuotedCode::NoSecret {
            self.help = None;
            self.quoted_code = QuotedCode::MarkedPlaces;
        }

        self.related.retain(|related| related.file.is_some());
        self.span = span;
    }

    /// Makes it a warning without a fix.
    pub(crate) fn doubt(&mut self) {
        self.severity = self.severity.min(Severity::LikelyMistake);
        self.replace_fix_with_help();
    }

    /// Makes the help the title of an unsafe fix, if there are edits that do what it says.
    #[must_use]
    pub(crate) fn fix_from_help(self, edits: Option<impl Into<Vec<Edit>>>) -> Self {
        let Some(help) = &self.help else { return self };
        let Some(edits) = edits else { return self };

        let fix = Fix::unsafe_edits(help, edits);
        self.fix(fix)
    }

    /// Lets `--fix` apply its fix, if it has one.
    pub(crate) const fn mark_fix_safe(&mut self) {
        if let Some(fix) = &mut self.fix {
            fix.safety = Safety::Safe;
        }
    }

    /// Removes the fix and keeps its title as the help, for edits that cannot be applied.
    pub(crate) fn replace_fix_with_help(&mut self) {
        if let Some(fix) = self.fix.take() {
            self.help = Some(fix.message);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_of_diagnostics_are_on_one_line() {
        let span = Span::at(0);
        let mut diagnostic = Diagnostic::new("x", span, "no `a\r\nb`")
            .label("a\nb")
            .related(span, "a\nb")
            .help("a\nb or c");
        assert_eq!(diagnostic.message, "no `a\\r\\nb`");
        assert_eq!(
            (diagnostic.label.as_str(), diagnostic.help.as_deref()),
            ("a\\nb", Some("a\\nb or c"))
        );
        assert_eq!(diagnostic.related[0].message, "a\\nb");
        diagnostic = diagnostic.fix(Fix::safe("write `a\nb`", []));
        assert_eq!(diagnostic.help, None);
        assert_eq!(diagnostic.fix.unwrap().message, "write `a\\nb`");
    }
}
