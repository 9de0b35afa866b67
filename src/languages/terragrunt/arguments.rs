//! The variables and variable files that a unit gives to Terraform besides its `inputs`.
//!
//! ```hcl
//! terraform {
//!   extra_arguments "values" {
//!     commands           = ["plan", "apply"]
//!     arguments          = ["-var", "stage=dev"]
//!     required_var_files = ["common.tfvars"]
//!   }
//! }
//! ```

use super::model::evaluation::{UNKNOWN, UnitConfig, UnitEvaluator};
use super::model::merge_strategy::{MergeStrategy, MergedFile};
use super::model::unit::UnitPlace;
use super::{TerragruntUnit, UnitIndex};
use crate::config::terraform::InlineVariable;
use crate::db::{Derived, EntryKind, Files, ParsedFile};
use crate::diagnostic::omission::FileUnavailability;
use crate::languages::terraform::deployment::ValueSource;
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terraform::deployment::unit_files::{CopiedEntry, UnitFiles};
use crate::languages::terraform::environments::value_files::automatic_value_files;
use crate::languages::terraform::evaluation::copied_variable_files;
use crate::languages::terraform::model::UNKNOWN_NAME;
use crate::semantic::types::{Marks, Type};
use crate::source::absolute;
use crate::syntax::document::{Document, Node};
use foldhash::HashSet;
use indexmap::IndexMap;
use std::path::{Path, PathBuf};

/// The attribute with the variable files that are only passed if they exist.
const OPTIONAL_FILES: &str = "optional_var_files";

/// The values in the `extra_arguments` blocks of a unit. In each list, a later source takes precedence.
#[derive(Default)]
pub(super) struct ExtraValues {
    /// The `TF_VAR_name` in `env_vars`.
    pub(super) environment: Vec<ValueSource>,
    /// The variables and the variable files on the command line.
    pub(super) arguments: Vec<ValueSource>,
}

impl ExtraValues {
    const fn is_empty(&self) -> bool {
        self.environment.is_empty() && self.arguments.is_empty()
    }

    /// Returns `None` if the blocks may set any variable.
    pub(super) fn of(unit: &TerragruntUnit, evaluator: &UnitEvaluator<'_>) -> Option<Self> {
        let files = evaluator.files;
        if !unit.is_unit() {
            return None;
        }

        // A block replaces an included block with the same label.
        let mut sources_by_label = IndexMap::new();
        for MergedFile { path, strategy, .. } in unit.merged.iter().rev() {
            let file = files.get::<ParsedFile>(path);
            let Some(document) = file.document() else { continue };

            for block in extra_arguments(document) {
                let config = evaluator.config(path, UnitPlace::of(unit));
                let sources = ExtraArguments { block, config, copy: UnitFiles::of(unit, files) }
                    .value_sources()?;

                // The strategy may be `no_merge`, in which case the block does not apply.
                if !sources.is_empty() && *strategy == MergeStrategy::Unknown {
                    return None;
                }
                sources_by_label.insert(block.label()?.text.into_owned(), sources);
            }
        }

        let mut values = Self::default();
        for block in sources_by_label.into_values() {
            values.environment.extend(block.environment);
            values.arguments.extend(block.arguments);
        }
        Some(values)
    }
}

/// Returns all variables and variable files that a unit adds to its `inputs`, or `None` if they are not known.
pub(super) fn value_sources(
    unit: &TerragruntUnit,
    evaluator: &UnitEvaluator<'_>,
) -> Option<Vec<ValueSource>> {
    let ExtraValues { environment: mut sources, arguments } = ExtraValues::of(unit, evaluator)?;
    sources.extend(copied_variable_files(unit, evaluator.files).into_iter().map(ValueSource::File));
    sources.extend(arguments);
    Some(sources)
}

/// Returns the variable files that a unit gives to its module, unless Git can't ignore any of them.
pub(super) fn possibly_ignored_files(unit: &TerragruntUnit, files: Files<'_>) -> Vec<PathBuf> {
    // Fast path: skip the evaluation for the many units that pass no files.
    let may_pass_files = |config: &MergedFile| {
        let text = files.text(&config.path).unwrap_or_default();
        text.contains("var_files") || text.contains("var-file")
    };
    let has_ignored_file = automatic_value_files(&unit.directory, files)
        .iter()
        .any(|path| files.is_ignored(path, EntryKind::File));
    if !has_ignored_file && !unit.merged.iter().any(may_pass_files) {
        return Vec::new();
    }

    let sources = value_sources(unit, &UnitEvaluator::new(files)).unwrap_or_default();
    sources.iter().filter_map(|source| source.path().map(Path::to_owned)).collect()
}

/// The variable files that the units of a repository give to their modules.
#[derive(PartialEq, Eq)]
pub(super) struct UsedVariableFiles(pub(super) HashSet<PathBuf>);

impl Derived for UsedVariableFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let index = files.get::<UnitIndex>(root);
        let sources =
            index.units.iter().filter_map(|unit| value_sources(unit, &UnitEvaluator::new(files)));
        Self(sources.flatten().filter_map(|source| source.path().map(Path::to_owned)).collect())
    }
}

/// Checks whether a unit may set a variable without its `inputs`.
pub(super) fn may_pass_variable(unit: &TerragruntUnit, name: &str, files: Files<'_>) -> bool {
    // An optional file may only exist where the unit is run.
    if unit.merged.iter().any(|file| may_have_optional_files(&file.path, files)) {
        return true;
    }

    match value_sources(unit, &UnitEvaluator::new(files)) {
        Some(sources) => sources.iter().any(|source| source.may_set(name, files)),
        None => true,
    }
}

/// Checks whether `init` gets `-upgrade` in a unit. Returns `None` if that depends on something unknown.
pub(super) fn upgrades_on_init(unit: &TerragruntUnit, files: Files<'_>) -> Option<bool> {
    let evaluator = UnitEvaluator::new(files);

    // A block replaces an included block with the same label.
    let mut answers_by_label = IndexMap::new();
    for MergedFile { path, .. } in unit.merged.iter().rev() {
        let file = files.get::<ParsedFile>(path);
        for block in file.document().into_iter().flat_map(extra_arguments) {
            let config = evaluator.config(path, UnitPlace::of(unit));
            let arguments = ExtraArguments { block, config, copy: UnitFiles::of(unit, files) };
            answers_by_label.insert(block.label()?.text.into_owned(), arguments.upgrades_on_init());
        }
    }

    if answers_by_label.values().any(|answer| *answer == Some(true)) {
        return Some(true);
    }
    answers_by_label.values().all(Option::is_some).then_some(false)
}

/// Checks whether an `extra_arguments` block in the file at `path` may have [`OPTIONAL_FILES`].
fn may_have_optional_files(path: &Path, files: Files<'_>) -> bool {
    // This search only skips the files that cannot have the attribute.
    if !files.may_contain(path, OPTIONAL_FILES) {
        return false;
    }

    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.valid_document() else { return true };
    extra_arguments(document).any(|block| block.attribute(OPTIONAL_FILES).is_some())
}

fn extra_arguments(document: Document<'_>) -> impl Iterator<Item = Node<'_>> {
    document
        .top_level()
        .blocks("terraform", 0)
        .flat_map(|block| block.items().blocks("extra_arguments", 1))
}

/// An `extra_arguments` block. Its methods return `None` if a value is not known well enough.
struct ExtraArguments<'a> {
    block: Node<'a>,
    config: UnitConfig<'a>,
    copy: UnitFiles<'a>,
}

impl ExtraArguments<'_> {
    fn value_sources(&self) -> Option<ExtraValues> {
        let arguments = [self.flags()?, self.required_files()?, self.optional_files()?]
            .into_iter()
            .flatten()
            .collect();
        let sources = ExtraValues { environment: self.environment_variables()?, arguments };

        // With `commands = ["apply"]`, the module gets different values than in a plan.
        if !sources.is_empty() && !self.applies_to_plan() {
            return None;
        }
        Some(sources)
    }

    /// Reads `env_vars = { TF_VAR_name = … }`.
    fn environment_variables(&self) -> Option<Vec<ValueSource>> {
        let environment = self.evaluate_setting("env_vars")?;

        let mut sources = Vec::new();
        for key in environment.names() {
            let Some(name) = key.strip_prefix("TF_VAR_") else { continue };

            // A secret would lose its mark, and could appear in a message.
            let is_secret = environment.all_marks().intersects(Marks::SECRET);
            let text = environment.field(key).and_then(Type::as_str).filter(|_| !is_secret);
            sources.push(ValueSource::Variable(InlineVariable {
                name: name.to_owned(),
                text: text.unwrap_or(UNKNOWN_NAME).to_owned(),
                is_expression: text.is_none(),
            }));
        }
        Some(sources)
    }

    /// Reads `-var` and `-var-file` in `arguments`.
    fn flags(&self) -> Option<Vec<ValueSource>> {
        let arguments = self.evaluate_setting("arguments")?;
        let mut words = arguments.parts().map(|word| word.text().unwrap_or(UNKNOWN));

        let mut sources = Vec::new();
        while let Some(word) = words.next() {
            // The value is attached, as in `"-var-file=a.tfvars"`, or is the next word.
            let (flag, attached_value) = match word.split_once('=') {
                Some((flag, value)) => (flag, Some(value)),
                None => (word, None),
            };

            match flag.trim_start_matches('-') {
                "var-file" => {
                    let path = attached_value.or_else(|| words.next())?;
                    sources.push(self.variable_file(path)?);
                }
                // The value would lose its mark, and could appear in a message.
                "var" if arguments.all_marks().intersects(Marks::SECRET) => return None,
                "var" => {
                    let assignment = attached_value.or_else(|| words.next())?;
                    sources.push(parse_assignment(assignment)?);
                }
                // An unknown flag may be `-var` or `-var-file`.
                _ if flag.contains(UNKNOWN) => return None,
                _ => {}
            }
        }
        Some(sources)
    }

    /// Reads `required_var_files`.
    fn required_files(&self) -> Option<Vec<ValueSource>> {
        let paths = self.evaluate_setting("required_var_files")?;
        paths.parts().map(|path| self.variable_file(path.as_str()?)).collect()
    }

    /// Reads `optional_var_files`, and skips the files that do not exist.
    fn optional_files(&self) -> Option<Vec<ValueSource>> {
        let paths = self.evaluate_setting(OPTIONAL_FILES)?;

        let mut sources = Vec::new();
        for path in paths.parts() {
            let path = path.as_str()?;
            if !is_certainly_absent(self.config.place, path, self.config.files) {
                sources.push(self.variable_file(path)?);
            }
        }
        Some(sources)
    }

    fn upgrades_on_init(&self) -> Option<bool> {
        let is_init = |command: &str| command == "init";
        let applies =
            self.evaluate_setting("commands").and_then(|list| any_word(list.parts(), is_init));

        match (applies, self.has_upgrade_flag()) {
            (Some(false), _) | (_, Some(false)) => Some(false),
            (applies, has_flag) => applies.and(has_flag),
        }
    }

    /// Looks for `-upgrade` in `arguments`, and in the environment variables from which `init` takes flags.
    fn has_upgrade_flag(&self) -> Option<bool> {
        let arguments = self.evaluate_setting("arguments")?;
        let environment = self.evaluate_setting("env_vars")?;
        let variables = ["TF_CLI_ARGS", "TF_CLI_ARGS_init"].map(|name| environment.field(name));

        any_word(arguments.parts().chain(variables.into_iter().flatten()), |word| {
            matches!(word.trim_start_matches('-'), "upgrade" | "upgrade=true")
        })
    }

    fn applies_to_plan(&self) -> bool {
        let Some(commands) = self.evaluate_setting("commands") else { return false };
        commands.parts().any(|command| command.as_str() == Some("plan"))
    }

    /// Returns the value of an attribute. A missing attribute counts as an empty list.
    fn evaluate_setting(&self, name: &str) -> Option<Type> {
        let value = match self.block.attribute(name) {
            Some(attribute) => self.config.evaluate_attribute(attribute),
            None => Type::tuple([]),
        };
        if value.is_present() { Some(value) } else { None }
    }

    fn variable_file(&self, path: &str) -> Option<ValueSource> {
        let in_unit = self.config.place.file(path, self.config.files);
        if Path::new(path).is_absolute() {
            return in_unit.map(ValueSource::File);
        }

        // Terraform reads a relative path in the copy, which also has the files of the module.
        let settings = &self.copy.unit.copy;
        match self.copy.entry(path.as_ref()) {
            CopiedEntry::FromSource(file) | CopiedEntry::FromUnit(file) => {
                Some(ValueSource::File(file))
            }
            CopiedEntry::Generated => None,
            _ if settings.root.is_none() => in_unit.map(ValueSource::File),
            CopiedEntry::Unknown => None,
            // The copy is three levels below the unit, so such a path can find another file.
            _ if path.starts_with("../../..") => None,
            CopiedEntry::LeftOut(_) | CopiedEntry::Absent => Some(ValueSource::Unavailable {
                path: in_unit?,
                cause: FileUnavailability::NotCopied,
            }),
        }
    }
}

/// Checks whether any word in the `strings` is wanted. Returns `None` if only an unknown one may be.
fn any_word<'t>(
    strings: impl Iterator<Item = &'t Type>,
    is_wanted: impl Fn(&str) -> bool,
) -> Option<bool> {
    let mut answer = Some(false);
    for word in strings.flat_map(|string| string.text().unwrap_or(UNKNOWN).split_whitespace()) {
        if is_wanted(word) {
            return Some(true);
        }
        // In `-backend-config=${…}`, the flag is known.
        if word.split('=').next().is_some_and(|name| name.contains(UNKNOWN)) {
            answer = None;
        }
    }
    answer
}

/// Parses the `name=value` after `-var`, if all of it is known.
fn parse_assignment(assignment: &str) -> Option<ValueSource> {
    if assignment.contains(UNKNOWN) {
        return None;
    }

    let (name, text) = assignment.split_once('=')?;
    Some(ValueSource::Variable(InlineVariable {
        name: name.to_owned(),
        text: text.to_owned(),
        is_expression: false,
    }))
}

/// Checks whether nothing is at `path`, which starts at `from`, and no build creates it.
fn is_certainly_absent(from: UnitPlace<'_>, path: &str, files: Files<'_>) -> bool {
    let path = absolute(from.directory, path.as_ref());
    let home = from.instance.map_or(from.directory, StackInstance::source);
    let original = from.copies().find_map(|copy| copy.original_of(&path));

    from.locate(&path, files).is_none()
        && files.why_created_locally(home, original.as_ref().unwrap_or(&path)).is_none()
}
