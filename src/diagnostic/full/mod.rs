//! The engine's own type for a diagnostic: the text that users see, and what the engine knows besides.
//!
//! A mistake can depend on the values of variables. An *environment* is one set of inputs for a root module, such
//! as `env/prod.tfvars`. A *run* is an environment with the calls that lead to a module, such as
//! `envs/prod: module.disk`.

mod environment;
mod precedence;
mod remedy;

pub(crate) use environment::{EnvironmentKind, FailingEnvironment, PathBase};
pub(crate) use precedence::DiagnosticPrecedence;
pub(crate) use remedy::{FormatPreview, OtherFileEdits, ProviderRelease};

use crate::diagnostic::program::Program;
use crate::diagnostic::run_names::RunNames;
use crate::diagnostic::{Diagnostic, FileDiagnostic, Severity};
use crate::id::{FileId, Id};
use crate::span::Span;
use remedy::Remedy;
use smol_str::SmolStr;
use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::Arc;

/// A [`Diagnostic`], to which it dereferences, with what it is about and how it can be fixed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FullDiagnostic {
    /// What users see. Its `fix` only has the edits in the file of the diagnostic.
    text: Diagnostic,
    subject: Option<Arc<DiagnosticSubject>>,
    inputs: FailingInputs,
    /// The address of the provider on whose version it depends.
    provider: Option<SmolStr>,
    precedence: DiagnosticPrecedence,
    suspicion: Suspicion,
    /// How it is resolved, or why it has no fix.
    remedy: Remedy,
    /// The first release of a provider that accepts the result of its fix.
    fix_needs: Option<Arc<ProviderRelease>>,
    /// The lines to show, if it is about a file that is not formatted.
    format_preview: Option<Arc<FormatPreview>>,
    /// The program in the commands that it suggests.
    program: Program,
}

/// How strongly a diagnostic suggests a mistake, from the weakest to the strongest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Suspicion {
    /// See [`FullDiagnostic::harmless`].
    Harmless,
    /// See [`FullDiagnostic::unconfirmed`].
    Unconfirmed,
    /// As strongly as its lint usually does.
    Full,
}

/// The inputs with which a diagnostic shows. All fields are empty if it does not depend on inputs.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
struct FailingInputs {
    environments: Vec<FailingEnvironment>,
    /// The files that set the inputs.
    files: BTreeSet<PathBuf>,
    /// The runs whose failure the text of the diagnostic describes.
    runs: Option<RunNames>,
    /// The other runs that fail at the same place. It is empty without `runs`.
    further_failures: Vec<Arc<FurtherFailure>>,
}

/// How further runs fail at the place of a diagnostic. It is shown if a baseline hides the first failure.
#[derive(Clone, PartialEq, Eq, Debug)]
struct FurtherFailure {
    runs: RunNames,
    text: Diagnostic,
}

/// The part of a top-level block that a diagnostic is about, wherever that is reported. Both `acl = "private"` and
/// `aws_s3_bucket.logs.acl` have the `acl` of that bucket as their subject.
#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) struct DiagnosticSubject {
    pub(crate) file: FileId,
    /// The span of the type and the labels of the block.
    pub(crate) header: Span,
    /// The types of nested blocks, and then the name of an item. It is empty for the type of the block itself.
    pub(crate) path: Vec<String>,
}

impl FullDiagnostic {
    pub(crate) const fn text(&self) -> &Diagnostic {
        &self.text
    }

    pub(crate) const fn text_mut(&mut self) -> &mut Diagnostic {
        &mut self.text
    }

    /// Returns the text as it is, and drops everything else.
    pub(crate) fn into_text(self) -> Diagnostic {
        self.text
    }

    /// Converts it to the public type as it leaves the engine. That type has no notes, so the help also says why there
    /// is no fix.
    pub(crate) fn into_public(mut self) -> Diagnostic {
        self.describe_fix_in_other_files();
        if let Some(note) = self.missing_fix_note() {
            self.text.help = Some(match &self.text.help {
                Some(help) => format!("{help}; {note}"),
                None => note,
            });
        }
        self.text
    }

    /// Turns a fix that edits other files into a help, for a client that can only edit the file of the diagnostic.
    /// Those edits alone would break the code.
    pub(crate) fn describe_fix_in_other_files(&mut self) {
        if !self.other_edits().is_empty()
            && let Some(fix) = self.text.fix.take()
        {
            self.text.help = Some(format!("{}, with `rf lint --fix --unsafe-fixes`", fix.message));
        }
    }

    /// Checks whether it is [harmless](Self::harmless).
    pub(crate) const fn is_harmless(&self) -> bool {
        matches!(self.suspicion, Suspicion::Harmless)
    }

    /// Checks whether it is neither [harmless](Self::harmless) nor [unconfirmed](Self::unconfirmed).
    pub(crate) const fn may_be_mistake(&self) -> bool {
        matches!(self.suspicion, Suspicion::Full)
    }

    /// Records that `rf` lacks the knowledge to call the code a likely mistake. A terminal still shows it in full.
    #[must_use]
    pub(crate) fn unconfirmed(self) -> Self {
        Self { suspicion: Suspicion::Unconfirmed, ..self.warning() }
    }

    /// Records that the code probably does what its author meant, although the lint finds mistakes. A terminal
    /// treats such a warning like advice.
    #[must_use]
    pub(crate) fn harmless(self) -> Self {
        Self { suspicion: Suspicion::Harmless, ..self.warning() }
    }

    /// Makes it [harmless](Self::harmless) if the condition holds.
    #[must_use]
    pub(crate) fn harmless_if(self, condition: bool) -> Self {
        if condition { self.harmless() } else { self }
    }

    pub(crate) fn environments(&self) -> &[FailingEnvironment] {
        &self.inputs.environments
    }

    pub(crate) const fn input_files(&self) -> &BTreeSet<PathBuf> {
        &self.inputs.files
    }

    /// Adds the environments and the files with whose inputs it shows.
    pub(crate) fn add_inputs(
        &mut self,
        environments: &[FailingEnvironment],
        files: &BTreeSet<PathBuf>,
    ) {
        for environment in environments {
            if self.inputs.environments.iter().all(|known| known.name != environment.name) {
                self.inputs.environments.push(environment.clone());
            }
        }
        self.inputs.files.extend(files.iter().cloned());
    }

    /// Returns the names of all runs in which it shows. Returns `None` if it does not depend on the inputs of a
    /// run, or if there are too many runs.
    pub(crate) fn failing_runs(&self) -> Option<BTreeSet<String>> {
        let further = self.inputs.further_failures.iter().map(|failure| &failure.runs);
        let names = RunNames::list(self.inputs.runs.iter().chain(further))?;
        if names.is_empty() { None } else { Some(names) }
    }

    pub(crate) fn set_failing_runs(&mut self, runs: RunNames) {
        self.inputs.runs = Some(runs);
    }

    /// Adds the runs of `repeat`, which is another diagnostic about the same mistake.
    pub(crate) fn add_failing_runs(&mut self, repeat: &Self) {
        // It's a mistake if it does harm in any run.
        self.suspicion = self.suspicion.max(repeat.suspicion);

        let FailingInputs { runs, further_failures, .. } = &mut self.inputs;

        // If either diagnostic shows with any inputs, the mistake does not depend on a run.
        let (Some(first_runs), Some(new_runs)) = (&*runs, &repeat.inputs.runs) else {
            *runs = None;
            further_failures.clear();
            return;
        };

        // All instances of a block have the same runs.
        let latest_runs = further_failures.last().map_or(first_runs, |failure| &failure.runs);
        if new_runs != latest_runs {
            let failure = FurtherFailure { runs: new_runs.clone(), text: repeat.text.clone() };
            further_failures.push(Arc::new(failure));
        }
        further_failures.extend_from_slice(&repeat.inputs.further_failures);
    }

    /// Returns the text for the failure in one of the runs with these `names`, unless the diagnostic already has that
    /// text. The result still contains its secrets.
    pub(crate) fn failure_in(&self, names: &[String]) -> Option<Diagnostic> {
        let has_a_name = |runs: &RunNames| {
            RunNames::list([runs]).is_some_and(|all| names.iter().any(|name| all.contains(name)))
        };
        if self.inputs.runs.as_ref().is_some_and(has_a_name) {
            return None;
        }

        // The level and the suppressions of the first failure have been applied, so its lint stays.
        let failure =
            self.inputs.further_failures.iter().find(|failure| has_a_name(&failure.runs))?;
        let mut text = Diagnostic { lint: self.lint, ..failure.text.clone() };
        text.set_severity(self.severity());
        text.fix_in_words();
        Some(text)
    }

    pub(crate) fn provider(&self) -> Option<&str> {
        self.provider.as_deref()
    }

    /// Records that it depends on the version of the provider with this address.
    pub(crate) fn set_provider(&mut self, address: &str) {
        self.provider = Some(address.into());
    }

    /// Returns the message for a format that has no room for related places.
    pub(crate) fn message_with_environments(&self, base: PathBase) -> String {
        match environment::describe(&self.inputs.environments, base) {
            Some(phrase) => format!("{} ({phrase})", self.message),
            None => self.message.clone(),
        }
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

    /// See [`Diagnostic::in_mapped_checkout`].
    #[must_use]
    pub(crate) fn in_mapped_checkout(mut self) -> Self {
        for failure in &mut self.inputs.further_failures {
            Arc::make_mut(failure).text = failure.text.clone().in_mapped_checkout();
        }
        Self { remedy: Remedy::InText, ..self.map(Diagnostic::in_mapped_checkout) }
    }

    /// See [`Diagnostic::at_most`].
    #[must_use]
    pub(crate) fn at_most(self, severity: Severity) -> Self {
        self.map(|text| text.at_most(severity))
    }

    pub(crate) const fn subject(&self) -> Option<&Arc<DiagnosticSubject>> {
        self.subject.as_ref()
    }

    /// Removes the [`DiagnosticSubject`], so that no migration applies.
    pub(crate) fn remove_subject(&mut self) {
        self.subject = None;
    }

    /// Sets the [`DiagnosticSubject`], for the block with a `header` in a file.
    #[must_use]
    pub(crate) fn with_subject(
        self,
        (file, header): (FileId, Span),
        path: &[impl AsRef<str>],
    ) -> Self {
        let path = path.iter().map(|name| name.as_ref().to_owned()).collect();
        Self { subject: Some(Arc::new(DiagnosticSubject { file, header, path })), ..self }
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
            inputs: FailingInputs::default(),
            provider: None,
            precedence: DiagnosticPrecedence::Only,
            suspicion: Suspicion::Full,
            remedy: Remedy::InText,
            fix_needs: None,
            format_preview: None,
            program: Program::default(),
        }
    }
}

impl Deref for FullDiagnostic {
    type Target = Diagnostic;

    fn deref(&self) -> &Diagnostic {
        &self.text
    }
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

impl From<FileDiagnostic> for UnitDiagnostic {
    fn from(FileDiagnostic { file, diagnostic }: FileDiagnostic) -> Self {
        Self::new(FileId::new(file), diagnostic)
    }
}
