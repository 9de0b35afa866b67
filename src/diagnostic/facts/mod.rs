//! What the engine knows about some diagnostics besides their text, like the inputs that cause them and why they have
//! no fix.
//!
//! A mistake can depend on the values of variables. An *environment* is one set of inputs for a root module, such
//! as `env/prod.tfvars`. A *run* is an environment with the calls that lead to a module, such as
//! `envs/prod: module.disk`.

mod command;
mod environment;
mod instances;
mod note;
mod precedence;
mod question;
mod remedy;

pub(crate) use environment::{EnvironmentKind, FailingEnvironment, PathBase};
pub(crate) use instances::{ANY_RUN, InstanceCounts, InstanceKey, InstancePath};
pub(crate) use note::Note;
pub(crate) use precedence::DiagnosticPrecedence;
pub(crate) use question::{PathQuestion, RootQuestion};
pub(crate) use remedy::FormatPreview;

use crate::diagnostic::program::{CommandAdvice, TerraformTool};
use crate::diagnostic::run_names::RunNames;
use crate::diagnostic::{Diagnostic, Severity};
use crate::id::FileId;
use crate::span::Span;
use instances::FailingInstance;
use remedy::Remedy;
use smol_str::SmolStr;
use std::collections::BTreeSet;
use std::mem;
use std::ops::{Deref, DerefMut};
use std::path::PathBuf;
use std::sync::{Arc, LazyLock};

/// The [`Facts`] of a diagnostic. Few diagnostics have any, so they are only allocated on the first change.
#[derive(Clone, Default, Debug)]
pub(crate) struct BoxedFacts(Option<Box<Facts>>);

impl Deref for BoxedFacts {
    type Target = Facts;

    fn deref(&self) -> &Facts {
        static NONE: LazyLock<Facts> = LazyLock::new(Facts::default);
        self.0.as_deref().unwrap_or_else(|| &NONE)
    }
}

impl DerefMut for BoxedFacts {
    fn deref_mut(&mut self) -> &mut Facts {
        self.0.get_or_insert_default()
    }
}

impl PartialEq for BoxedFacts {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl Eq for BoxedFacts {}

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(crate) struct Facts {
    inputs: FailingInputs,
    precedence: DiagnosticPrecedence,
    /// See [`Diagnostic::pending`].
    question: Option<Arc<RootQuestion>>,
    /// Why it has no fix.
    remedy: Option<Remedy>,
    /// The lines to show, if it is about a file that is not formatted.
    format_preview: Option<Arc<FormatPreview>>,
    /// See [`Diagnostic::is_overflow`].
    is_overflow: bool,
    note: Option<Note>,
    /// Further places in its file where a suppression applies to it.
    further_spans: Vec<Span>,
    terraform: TerraformFacts,
}

/// The facts that only Terraform sets. Migrations and `rf upgrade` read the first three to find what a provider's version
/// has caused. The others let the project word a command for Terraform or OpenTofu.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
struct TerraformFacts {
    /// The address of the provider on whose version it depends.
    provider: Option<SmolStr>,
    block_part: Option<Arc<BlockPart>>,
    silent_change: Option<SilentChange>,
    /// See [`Diagnostic::help_with_command`].
    pending_help: Option<CommandAdvice>,
    /// The program in the commands that it suggests.
    program: TerraformTool,
}

/// The inputs and instances with which a diagnostic shows. All fields are empty if it does not depend on either.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
struct FailingInputs {
    environments: Vec<FailingEnvironment>,
    /// The files that set the inputs.
    files: BTreeSet<PathBuf>,
    /// The runs whose failure the text of the diagnostic describes.
    runs: Option<RunNames>,
    /// The other runs that fail at the same place. It is empty without `runs`.
    further_failures: Vec<Arc<FurtherFailure>>,
    /// See [`Diagnostic::fails_in_any_run`].
    fails_in_any_run: bool,
    instances: Vec<FailingInstance>,
}

/// How further runs fail at the place of a diagnostic. It is shown if a baseline hides the first failure.
#[derive(Clone, PartialEq, Eq, Debug)]
struct FurtherFailure {
    runs: RunNames,
    /// The diagnostic for these runs, without its facts.
    text: Diagnostic,
}

/// A default or an `id` that the requested upgrade changes, although the code is valid in both versions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SilentChange {
    /// It's only reported while a root module has the provider's old version.
    NeedsOldVersion,
    /// `rf lint` still reports it after the upgrade.
    StaysVisible,
}

/// The part of a top-level block that a diagnostic is about, wherever that is reported. Both `acl = "private"` and
/// `aws_s3_bucket.logs.acl` are about the `acl` of that bucket.
#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) struct BlockPart {
    pub(crate) file: FileId,
    /// The span of the type and the labels of the block.
    pub(crate) header: Span,
    /// The types of nested blocks, and then the name of an item. It is empty for the type of the block itself.
    pub(crate) path: Vec<String>,
}

impl Diagnostic {
    /// Keeps only its subjects and what users see, for a diagnostic that moves to a place where its facts don't apply.
    #[must_use]
    pub(crate) fn without_facts(mut self) -> Self {
        self.write_pending_help();

        // What made it harmless or unconfirmed is among those facts.
        let severity = self.severity.max(Severity::LikelyMistake);
        Self { severity, facts: BoxedFacts::default(), ..self }
    }

    /// Like [`Self::without_facts`], but keeps the note about a missing fix as a part of the help.
    #[must_use]
    pub(crate) fn with_note_in_help(mut self) -> Self {
        self.describe_fix_in_other_files();
        self.write_pending_help();
        if let Some(note) = self.missing_fix_note() {
            self.help = Some(match &self.help {
                Some(help) => format!("{help}; {note}"),
                None => note,
            });
        }
        self.without_facts()
    }

    /// Turns a fix that edits other files into a help, for a client that can only edit the file of the diagnostic.
    /// Those edits alone would break the code.
    pub(crate) fn describe_fix_in_other_files(&mut self) {
        if let Some(fix) = self.fix.take_if(|fix| !fix.other_files.is_empty()) {
            self.help = Some(format!("{}, with `rf lint --fix --unsafe-fixes`", fix.message));
        }
    }

    pub(crate) fn silent_change(&self) -> Option<SilentChange> {
        self.facts.terraform.silent_change
    }

    pub(crate) fn set_silent_change(&mut self, change: SilentChange) {
        self.facts.terraform.silent_change = Some(change);
    }

    #[must_use]
    pub(super) fn overflow(mut self) -> Self {
        self.facts.is_overflow = true;
        self
    }

    /// Checks whether it stands for the diagnostics of its lint beyond the [limit](super::overflow). It's an error unless
    /// the lint is allowed, because nobody has seen those.
    pub(crate) fn is_overflow(&self) -> bool {
        self.facts.is_overflow
    }

    /// Makes it stand for the same problem at `span` too, so that a suppression there applies.
    #[must_use]
    pub(crate) fn also_at(mut self, span: Span, label: &str) -> Self {
        self.facts.further_spans.push(span);
        self.related(span, label)
    }

    /// Returns the places where a suppression applies to it.
    pub(crate) fn suppressible_spans(&self) -> impl Iterator<Item = Span> {
        std::iter::once(self.span).chain(self.facts.further_spans.iter().copied())
    }

    pub(crate) fn environments(&self) -> &[FailingEnvironment] {
        &self.facts.inputs.environments
    }

    pub(crate) fn input_files(&self) -> &BTreeSet<PathBuf> {
        &self.facts.inputs.files
    }

    /// Adds the environments and the files with whose inputs it shows.
    pub(crate) fn add_inputs(
        &mut self,
        environments: &[FailingEnvironment],
        files: &BTreeSet<PathBuf>,
    ) {
        for environment in environments {
            if self.facts.inputs.environments.iter().all(|known| known.name != environment.name) {
                self.facts.inputs.environments.push(environment.clone());
            }
        }
        self.facts.inputs.files.extend(files.iter().cloned());
    }

    /// Returns the names of all runs in which it shows. Returns `None` if it does not depend on the inputs of a
    /// run, or if there are too many runs.
    pub(crate) fn failing_runs(&self) -> Option<BTreeSet<String>> {
        let further = self.facts.inputs.further_failures.iter().map(|failure| &failure.runs);
        let names = RunNames::list(self.facts.inputs.runs.iter().chain(further))?;
        if names.is_empty() { None } else { Some(names) }
    }

    /// Returns the groups of its failing runs in which a further run [adds no mistake](RunNames::equivalent).
    pub(crate) fn equivalent_runs(&self) -> Vec<BTreeSet<String>> {
        let further = self.facts.inputs.further_failures.iter().map(|failure| &failure.runs);
        RunNames::equivalent(self.facts.inputs.runs.iter().chain(further))
    }

    pub(crate) fn has_runs(&self) -> bool {
        self.facts.inputs.runs.is_some()
    }

    pub(crate) fn set_failing_runs(&mut self, runs: RunNames) {
        for instance in &mut self.facts.inputs.instances {
            instance.runs = Some(runs.clone());
        }
        self.facts.inputs.runs = Some(runs);
    }

    /// Like [`Self::set_failing_runs`], for a mistake that was found in these `runs`, but reads none of their inputs.
    pub(crate) fn set_incidental_runs(&mut self, runs: RunNames) {
        self.facts.inputs.runs = Some(runs);
        self.facts.inputs.fails_in_any_run = true;
    }

    /// Checks whether its runs are [incidental](Self::set_incidental_runs), so that a further run adds no mistake.
    pub(crate) fn fails_in_any_run(&self) -> bool {
        self.facts.inputs.fails_in_any_run
    }

    /// Adds the runs, instances, and subjects of `repeat`, which is another diagnostic about the same mistake.
    pub(crate) fn add_failing_runs(&mut self, repeat: &Self) {
        // It's a mistake if it does harm in any run.
        self.severity = self.severity.max(repeat.severity.min(Severity::LikelyMistake));

        self.add_subjects(repeat.subjects());
        self.add_failing_instances(repeat);
        self.facts.inputs.fails_in_any_run &= repeat.fails_in_any_run();

        let FailingInputs { runs, further_failures, .. } = &mut self.facts.inputs;

        // If either diagnostic shows with any inputs, the mistake does not depend on a run.
        let (Some(first_runs), Some(new_runs)) = (&*runs, &repeat.facts.inputs.runs) else {
            *runs = None;
            further_failures.clear();
            return;
        };

        // All instances of a block have the same runs.
        let latest_runs = further_failures.last().map_or(first_runs, |failure| &failure.runs);
        if new_runs != latest_runs {
            let failure =
                FurtherFailure { runs: new_runs.clone(), text: repeat.clone().without_facts() };
            further_failures.push(Arc::new(failure));
        }
        further_failures.extend_from_slice(&repeat.facts.inputs.further_failures);
    }

    /// Makes it describe the failure in one of the runs with these `names`. Returns whether that has changed its texts,
    /// which then contain their secrets again.
    pub(crate) fn describe_failure_in(&mut self, names: &[String]) -> bool {
        let has_a_name = |runs: &RunNames| {
            RunNames::list([runs]).is_some_and(|all| names.iter().any(|name| all.contains(name)))
        };
        if self.facts.inputs.runs.as_ref().is_some_and(has_a_name) {
            return false;
        }
        let mut failures = self.facts.inputs.further_failures.iter();
        let Some(failure) = failures.find(|failure| has_a_name(&failure.runs)) else {
            return false;
        };

        // The level and the suppressions of the first failure have been applied, so its lint stays.
        let text = failure.text.clone();
        *self = Self {
            lint: self.lint,
            severity: self.severity,
            subjects: mem::take(&mut self.subjects),
            facts: mem::take(&mut self.facts),
            ..text
        };
        self.replace_fix_with_help();
        true
    }

    pub(crate) fn provider(&self) -> Option<&str> {
        self.facts.terraform.provider.as_deref()
    }

    /// Records that it depends on the version of the provider with this address.
    pub(crate) fn set_provider(&mut self, address: &str) {
        self.facts.terraform.provider = Some(address.into());
    }

    /// Returns the message for a format that has no room for related places.
    pub(crate) fn message_with_environments(&self, base: PathBase) -> String {
        match environment::describe(&self.facts.inputs.environments, base) {
            Some(phrase) => format!("{} ({phrase})", self.message),
            None => self.message.clone(),
        }
    }

    /// Adds to the message that the source map has given the module, and [doubts](Self::doubt) the diagnostic.
    #[must_use]
    pub(crate) fn in_mapped_checkout(mut self) -> Self {
        for failure in &mut self.facts.inputs.further_failures {
            Arc::make_mut(failure).text = failure.text.clone().in_mapped_checkout();
        }
        self.remove_remedy();
        self.message
            .push_str(" (in the mapped checkout, which may differ from the pinned version)");
        self.doubt();
        self
    }

    pub(crate) fn block_part(&self) -> Option<&Arc<BlockPart>> {
        self.facts.terraform.block_part.as_ref()
    }

    /// Removes the [`BlockPart`], so that no migration applies.
    pub(crate) fn remove_block_part(&mut self) {
        self.facts.terraform.block_part = None;
    }

    /// Sets the [`BlockPart`], for the block with a `header` in a file.
    #[must_use]
    pub(crate) fn about_part(
        mut self,
        (file, header): (FileId, Span),
        path: &[impl AsRef<str>],
    ) -> Self {
        let path = path.iter().map(|name| name.as_ref().to_owned()).collect();
        self.facts.terraform.block_part = Some(Arc::new(BlockPart { file, header, path }));
        self
    }
}
