//! What a run could not check, and why. Unknown code is accepted, so a run has to say where it is.

mod calls;
mod conditions;
mod gaps;
mod inputs;
mod reason;
mod schema_label;
mod schemas;
mod settings;
mod skipped;
mod upgrade;
mod values;

pub(crate) use calls::{UncheckedCall, UncheckedExample, UnknownTarget};
pub(crate) use conditions::UndecidedCondition;
pub(crate) use gaps::{BrokenFile, GapReason, GapReasons, UnknownUnitFiles, UnreadableCause};
pub(crate) use inputs::{
    FileUnavailability, UncheckedEnvironment, UncheckedInputs, UnknownRunInputs, UnknownUnitInputs,
};
pub(crate) use reason::{OmissionReason, UnknownDialect};
pub(crate) use schema_label::{CORE, SchemaLabel, SchemaSource};
pub(crate) use schemas::{NoSchema, SchemaLimit};
pub(crate) use settings::{CanceledPart, PatternOwner, UnusedSetting, VariableSetting};
pub(crate) use skipped::SkipCause;
pub(crate) use upgrade::UncheckedUpgradeStep;
pub(crate) use values::{FileProblem, UncheckedValues};

use crate::diagnostic::program::TerraformTool;
use crate::text::counted;
use clap::ValueEnum;
use std::cmp::Ordering;
use std::sync::Arc;

/// Kind of code that was not checked. `--deny-unchecked` takes the same names as the JSON output, and its
/// help shows the comments on the variants.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, ValueEnum, Debug)]
pub(crate) enum OmissionKind {
    /// A file that isn't HCL 2, a Nomad pack's job template, or a `rootform.lock` in an unknown format.
    File,
    /// HCL files in a hidden directory, or a hidden `*.hcl` file.
    HiddenDirectory,
    /// A hidden `*.hcl` file. Programs know this kind as `hidden-directory`.
    #[value(skip)]
    HiddenFile,
    /// References in an incomplete module, or in a Rootform file with no manifest.
    Names,
    /// The names in Rootform sources. Programs know this kind as `names`.
    #[value(skip)]
    RootformNames,
    /// Plain HCL on stdin, or in a run with an unused schema.
    Schema,
    /// Arguments and outputs of a module call or Terragrunt unit whose module isn't installed.
    ModuleCall,
    /// The inputs of a Terragrunt unit. Programs know this kind as `module-call`.
    #[value(skip)]
    Unit,
    /// A `module` block in Markdown.
    Example,
    /// Resources with no provider schema.
    Resources,
    /// Arguments that your provider version might not support.
    Arguments,
    /// Nomad driver and Packer plugin settings.
    Plugin,
    /// Provider types and paths in Rootform rules with no schema.
    Rules,
    /// A Rootform policy pack's references to a missing dialect.
    Dialect,
    /// Rootform rules that may overlap with those of a built-in dialect.
    BuiltInDialect,
    /// Values past a limit or with unknown inputs, inputs to modules outside the run, and unused variable files.
    Values,
    /// The inputs to a module that isn't in the run. Programs know this kind as `values`.
    #[value(skip)]
    Inputs,
    /// A variable file that no module is known to use. Programs know this kind as `values`.
    #[value(skip)]
    VariableFile,
    /// Conditions in custom lints, tests, and policies that depend on unknown values.
    Condition,
    /// A custom lint whose `blocks` can't occur in any checked file.
    CustomLint,
    /// A flag, setting, or glob that matches nothing.
    Setting,
    /// Everything but syntax in Terraform Stacks files.
    Stack,
    /// A file with a `job` block that might not be Nomad's.
    Job,
    /// Formatting in an embedded file, a pinned schema, or a variable file with placeholders.
    Format,
    /// In `rf upgrade`, changed defaults or a version with no migrations.
    Upgrade,
}

impl OmissionKind {
    /// Returns the name in the JSON output.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::File => "file",
            Self::HiddenDirectory | Self::HiddenFile => "hidden-directory",
            Self::Names | Self::RootformNames => "names",
            Self::Schema => "schema",
            Self::ModuleCall | Self::Unit => "module-call",
            Self::Example => "example",
            Self::Resources => "resources",
            Self::Arguments => "arguments",
            Self::Plugin => "plugin",
            Self::Rules => "rules",
            Self::Dialect => "dialect",
            Self::BuiltInDialect => "built-in-dialect",
            Self::Values | Self::Inputs | Self::VariableFile => "values",
            Self::Condition => "condition",
            Self::CustomLint => "custom-lint",
            Self::Setting => "setting",
            Self::Stack => "stack",
            Self::Job => "job",
            Self::Format => "format",
            Self::Upgrade => "upgrade",
        }
    }

    /// Describes `count` omissions of this kind for the summary.
    pub(crate) fn describe(self, count: usize) -> String {
        match self {
            Self::File => counted(count, "skipped file"),
            Self::HiddenDirectory if count == 1 => "1 hidden directory".to_owned(),
            Self::HiddenDirectory => format!("{count} hidden directories"),
            Self::HiddenFile => counted(count, "hidden file"),
            Self::Names => format!("references in {}", counted(count, "module")),
            Self::RootformNames => format!("references in {}", counted(count, "Rootform source")),
            Self::Schema => format!("{} without a schema", counted(count, "file")),
            Self::VariableFile => counted(count, "variable file"),
            Self::ModuleCall => counted(count, "module call"),
            Self::Unit => counted(count, "Terragrunt unit"),
            Self::Example => counted(count, "example"),
            Self::Resources => counted(count, "resource"),
            Self::Arguments => counted(count, "argument"),
            Self::Plugin => format!("settings in {}", counted(count, "plugin block")),
            Self::Rules if count == 1 => "1 provider type or path".to_owned(),
            Self::Rules => format!("{count} provider types or paths"),
            Self::Dialect => counted(count, "missing dialect"),
            Self::BuiltInDialect => format!("overlaps with {}", counted(count, "built-in dialect")),
            Self::Values => counted(count, "value"),
            Self::Inputs => format!("the inputs to {} outside this run", counted(count, "module")),
            Self::Condition => counted(count, "undecided condition"),
            Self::CustomLint => counted(count, "custom lint"),
            Self::Setting => format!("{} with no effect", counted(count, "setting")),
            Self::Stack => counted(count, "Terraform Stacks file"),
            Self::Job => counted(count, "possible Nomad job"),
            Self::Upgrade => format!("breaking changes in {}", counted(count, "module")),
            Self::Format => format!("the formatting of {}", counted(count, "file")),
        }
    }
}

/// Something in a unit that was not checked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Omission {
    pub(crate) kind: OmissionKind,
    pub(crate) reason: OmissionReason,
    /// What it is about, such as `module.vpc`. Empty if it is about the whole file or unit.
    pub(crate) names: Arc<Vec<String>>,
    /// The program in the commands that its reason suggests.
    pub(crate) program: TerraformTool,
}

impl Omission {
    /// Returns one that is about a whole file or unit.
    pub(crate) fn new(kind: OmissionKind, reason: impl Into<OmissionReason>) -> Self {
        Self {
            kind,
            reason: reason.into(),
            names: Arc::default(),
            program: TerraformTool::default(),
        }
    }

    /// Returns the omission for an unformatted file that stays as it is, because other code embeds it.
    pub(crate) fn of_embedded_file() -> Self {
        Self::new(OmissionKind::Format, OmissionReason::SkippedFile { cause: SkipCause::Embedded })
    }

    /// Returns the cause, followed by its remedy if there is one.
    pub(crate) fn explanation(&self) -> String {
        self.reason.with_remedy(self.program)
    }

    /// Returns the text that follows the count in the summary of a run, if it deserves a line there.
    pub(crate) fn summary(&self) -> Option<String> {
        Some(self.reason.summary(self.program)?.into_owned())
    }

    /// Returns the address of a provider without a schema and its number of Rootform rules, if it's about those.
    pub(crate) fn rules_without_schema(&self) -> Option<(&str, usize)> {
        match &self.reason {
            OmissionReason::Schema(SchemaLimit::RulesWithoutSchema { provider, count, .. }) => {
                Some((provider, *count))
            }
            _ => None,
        }
    }

    /// Compares two omissions of one path by the order in which reports list them.
    pub(crate) fn compare_for_report(&self, other: &Self) -> Ordering {
        self.kind
            .cmp(&other.kind)
            .then_with(|| self.reason.to_string().cmp(&other.reason.to_string()))
            .then_with(|| self.names.cmp(&other.names))
    }

    /// Returns the number that it adds to the summary.
    pub(crate) fn count(&self) -> usize {
        match self.kind {
            OmissionKind::File | OmissionKind::Names | OmissionKind::RootformNames => 1,
            _ => self.names.len().max(1),
        }
    }
}

/// The omissions of a unit, with one entry for each kind and reason.
#[derive(Clone, Default, Debug)]
pub(crate) struct Omissions(Vec<Omission>);

impl Omissions {
    pub(crate) fn add(
        &mut self,
        kind: OmissionKind,
        reason: impl Into<OmissionReason>,
        names: impl IntoIterator<Item = String>,
    ) {
        let reason = reason.into();
        match self.0.iter_mut().find(|known| known.kind == kind && known.reason == reason) {
            Some(known) => Arc::make_mut(&mut known.names).extend(names),
            None => self.0.push(Omission {
                names: Arc::new(Vec::from_iter(names)),
                ..Omission::new(kind, reason)
            }),
        }
    }

    /// Records that the condition in the block `name` could not be decided.
    pub(crate) fn add_undecided(&mut self, reason: UndecidedCondition, name: String) {
        if reason != UndecidedCondition::AfterApply {
            self.add(OmissionKind::Condition, reason, [name]);
        }
    }

    pub(crate) fn extend(&mut self, others: &Self) {
        for Omission { kind, reason, names, .. } in others.iter() {
            self.add(*kind, reason.clone(), names.iter().cloned());
        }
    }

    /// Frees the spare capacity, before they are kept. Also drops the repeats of arguments, values and conditions,
    /// which are checked once for each instance and environment.
    pub(crate) fn shrink_to_fit(&mut self) {
        for omission in &mut self.0 {
            let names = Arc::make_mut(&mut omission.names);
            if matches!(
                omission.kind,
                OmissionKind::Values | OmissionKind::Arguments | OmissionKind::Condition
            ) {
                names.sort_unstable();
                names.dedup();
            }
            names.shrink_to_fit();
        }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &Omission> {
        self.0.iter()
    }
}
