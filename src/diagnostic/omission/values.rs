//! Why a value stays unknown although the tool that runs the code knows it.

use super::UnknownTarget;
use super::reason::CHECK_OUT_SUBMODULES;
use thiserror::Error;

/// Reason why some values are not inferred or evaluated.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedValues {
    // Limits on sizes.
    #[error("a value is too large, or is nested too deeply")]
    TooLarge,
    #[error("only the first {limit} instances of a block are evaluated")]
    TooManyInstances { limit: usize },
    #[error("only the first {limit} elements of a `dynamic` block are evaluated")]
    TooManyDynamicBlocks { limit: usize },
    #[error("a matrix has more than {limit} combinations")]
    TooManyCombinations { limit: usize },

    // Budgets of steps.
    #[error("the code is too expensive to evaluate, so `rf` stopped early")]
    TooManySteps,
    #[error(
        "the module has too much code that no known set of inputs enables, so `rf` tried only some of it"
    )]
    WitnessBudget,

    // Files that functions read.
    #[error("{}", UnknownTarget::MissingSubmodule)]
    MissingSubmodule,
    /// The `name` is `None` if it is secret or not known.
    #[error("{} {problem}", .name.as_ref().map_or("a file".to_owned(), |name| format!("`{name}`")))]
    File { name: Option<String>, problem: FileProblem },
    #[error("a Terragrunt unit may replace a file that the module reads")]
    ReplacedFile,
    #[error(
        "`rf` cannot compute the `backend` or the `config` of `remote_state`, so it cannot check the backend settings"
    )]
    RemoteState,
    #[error("the name of the file does not show its backend")]
    UnnamedBackend,
    #[error("a setting of the backend is not a constant, which only OpenTofu can accept")]
    ComputedBackendSetting,
    #[error("the path of a file is sensitive, so `rf` does not read that file")]
    SecretPath,
    #[error("JSON repeats a key with a value of another type, which newer releases reject")]
    ConflictingJsonKey,
    #[error("`fileset` finds a symlink, or too many files")]
    IncompleteFileset,
    #[error("the unit reads a file that does not exist, but a build may create it")]
    MissingFileOfUnit,
    #[error("a path depends on the environment, or on the directory in which Terragrunt starts")]
    GuessedPath,

    // The dependencies of a Terragrunt unit.
    #[error("the `config_path` of a dependency is not a known unit, so its outputs are unknown")]
    UnknownDependency,
    #[error("`enabled` may turn a dependency off, so its outputs are unknown")]
    DisabledDependency,
    #[error("an `include` with an unknown file or `merge_strategy` may change a dependency")]
    UnknownMergeOfDependency,
    #[error("a file with `expose = true` must also work without the dependencies of other files")]
    DependencyOfExposedFile,
    #[error("outputs are not checked in files loaded with `no_merge` or `read_terragrunt_config`")]
    OutputsInUnmergedFile,

    // What Terragrunt hands over to Terraform.
    #[error("a hook of the unit may change the files that Terraform gets")]
    FilesAfterHook,
    #[error("the downloaded module may still have files from an earlier run of the unit")]
    FilesOfEarlierRun,
    #[error(
        "`rf` cannot tell whether the code that the unit copies or generates is valid; run `terragrunt validate` to check it"
    )]
    UncertainCodeOfUnit,
    #[error(
        "the copy that Terragrunt makes may lack a file or a directory that the module needs; run `terragrunt validate` to check it"
    )]
    UncertainFileInCopy,
    #[error("Terragrunt has to copy a symlink that is broken or leaves the repository")]
    UnreadableFileInCopy,
    #[error(
        "`rf` does not compute the values in the code of `generate` blocks; run `terragrunt plan` to check them"
    )]
    GeneratedCode,
    #[error(
        "a generated setting does not fit the schema of its provider, but may fit another version"
    )]
    GeneratedSetting,
    #[error("the unit generates code in another directory than that of its module")]
    GeneratedElsewhere,
    #[error(
        "a Terragrunt unit generates or copies a `variable` block into this module, and `rf` does not check the code with that variable's input"
    )]
    InputOfAddedVariable,
    #[error("a `generate` block gets a value from `sensitive`, at which Terragrunt 1.0 crashes")]
    SensitiveGenerator,
    #[error("inputs are not compared with the validations that the unit adds to its module")]
    AddedValidation,
    #[error("an argument of `plan` overrides an invalid input, which `init` may still reject")]
    InputBeforePlan,
    #[error("the unit only works with some releases of Terragrunt")]
    UnknownRelease,
    #[error(
        "`fileset` may also find the hidden manifest that Terragrunt adds to a copied directory"
    )]
    ManifestInFileset,
    #[error("the module uses a name that only some of its Terragrunt units define")]
    NameOfSomeUnits,

    #[error("the rules of the schema cannot be applied to a value with a variable or a function")]
    UnknownToSchema,
}

impl UncheckedValues {
    pub(super) const fn remedy(&self) -> Option<&'static str> {
        match self {
            Self::MissingSubmodule => Some(CHECK_OUT_SUBMODULES),
            Self::UnnamedBackend => Some("name the file like `prod.s3.tfbackend`"),
            Self::UnknownRelease => Some("set `terragrunt_version_constraint`"),
            _ => None,
        }
    }
}

/// Reason why the contents of a file that a function reads are not checked. The sentence follows its name.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
pub(crate) enum FileProblem {
    #[error("is missing and in `.gitignore`, so `rf` assumes that a build creates it")]
    MissingAndIgnored,
    #[error("is larger than {} KiB, so `rf` does not check its contents", .limit >> 10)]
    TooLarge { limit: usize },
    #[error("cannot be read; check its permissions and its encoding")]
    Unreadable,
    #[error("has template syntax that `rf` cannot parse")]
    UnparsedTemplate,
    #[error("reads another file, and `rf` does not follow file reads inside templates")]
    ReadsOtherFile,
    #[error("is not valid JSON, so `rf` does not check its contents")]
    InvalidJson,
    #[error("has CSV syntax that `rf` cannot decode")]
    UnsupportedCsv,
    #[error(
        "has YAML syntax that `rf` cannot decode, such as a list after `<<`, which Terraform rejects"
    )]
    UnsupportedYaml,
}
