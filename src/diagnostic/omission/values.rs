//! Why a value stays unknown although the tool that runs the code knows it.

use super::reason::CHECK_OUT_SUBMODULES;
use super::{UnknownTarget, UnreadableCause};
use thiserror::Error;

/// Reason why some values are not inferred or evaluated.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UncheckedValues {
    // Limits on sizes.
    #[error("a value is too large or too deeply nested")]
    TooLarge,
    #[error("an object has more than {limit} keys")]
    TooManyKeys { limit: usize },
    #[error("only the first {limit} instances of a block are evaluated")]
    TooManyInstances { limit: usize },
    #[error("only the first {limit} elements of a `dynamic` block are evaluated")]
    TooManyDynamicBlocks { limit: usize },
    #[error("a matrix has more than {limit} combinations")]
    TooManyCombinations { limit: usize },
    #[error("a policy merges more than {limit} documents, so only part of it is measured")]
    TooManyPolicyDocuments { limit: usize },

    // Budgets of steps.
    #[error("the code is too expensive to evaluate, so `rf` stopped early")]
    TooManySteps,
    #[error(
        "much of the module is disabled by its known inputs, and `rf` only evaluated part of that code"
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
    #[error("the backend settings in `remote_state` cannot be evaluated")]
    RemoteState,
    #[error("the file name does not include the backend type")]
    UnnamedBackend,
    #[error("a backend setting is computed, which only OpenTofu supports")]
    ComputedBackendSetting,
    #[error("a file was not read because its path is sensitive")]
    SecretPath,
    #[error("JSON repeats a key with a value of another type, which newer releases reject")]
    ConflictingJsonKey,
    #[error("`fileset` matches a symlink or too many files")]
    IncompleteFileset,
    #[error("the unit reads a missing file, which a build step might create")]
    MissingFileOfUnit,
    #[error("a path depends on an environment variable or the working directory")]
    GuessedPath,

    // The dependencies of a Terragrunt unit.
    #[error(
        "a dependency's `config_path` does not point to a known unit, so its outputs are unknown"
    )]
    UnknownDependency,
    #[error("a dependency might be disabled by `enabled`, so its outputs are unknown")]
    DisabledDependency,
    #[error("an `include` with an unknown file or `merge_strategy` may change a dependency")]
    UnknownMergeOfDependency,
    #[error("a file with `expose = true` must also work without the dependencies of other files")]
    DependencyOfExposedFile,
    #[error("outputs are not checked in files loaded with `no_merge` or `read_terragrunt_config`")]
    OutputsInUnmergedFile,

    // What Terragrunt hands over to Terraform.
    #[error("a Terragrunt hook might change the files before Terraform reads them")]
    FilesAfterHook,
    #[error("the downloaded module may still have files from an earlier run of the unit")]
    FilesOfEarlierRun,
    #[error("copied or generated code could not be validated; run `terragrunt validate`")]
    UncertainCodeOfUnit,
    #[error(
        "Terragrunt might not copy every file that the module needs; run `terragrunt validate` to check it"
    )]
    UncertainFileInCopy,
    #[error("Terragrunt has to copy a symlink that is broken or leaves the repository")]
    UnreadableFileInCopy,
    #[error("values in `generate` blocks are not evaluated; run `terragrunt plan` to check them")]
    GeneratedCode,
    #[error(
        "a generated setting does not match the provider schema, but might be valid in your version"
    )]
    GeneratedSetting,
    #[error("the unit generates code outside its module's directory")]
    GeneratedElsewhere,
    #[error(
        "inputs are not evaluated for variables that a Terragrunt unit generates or copies into the module"
    )]
    InputOfAddedVariable,
    #[error("a `generate` block uses a `sensitive` value, which crashes Terragrunt 1.0")]
    SensitiveGenerator,
    #[error("inputs are not compared with the validations that the unit adds to its module")]
    AddedValidation,
    #[error("an argument of `plan` overrides an invalid input, which `init` may still reject")]
    InputBeforePlan,
    #[error(
        "`rf` does not read this block of Terragrunt 1.3, or check the inputs, values, or outputs that it sets"
    )]
    ExperimentalBlock,
    #[error(
        "the unit only works with some Terragrunt versions, since others lack a file or function that it uses"
    )]
    UnknownRelease,
    #[error(
        "`fileset` may also find the hidden manifest that Terragrunt adds to a copied directory"
    )]
    ManifestInFileset,
    #[error("the module uses a name that only some of its Terragrunt units define")]
    NameOfSomeUnits,

    #[error("values that use variables or functions cannot be checked against the schema")]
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
    #[error("is missing and ignored by Git, so it is probably a build artifact")]
    MissingAndIgnored,
    #[error("is missing, and is probably copied from the sample beside it")]
    MissingWithSample,
    #[error("is larger than {} KiB, so `rf` does not check its contents", .limit >> 10)]
    TooLarge { limit: usize },
    #[error(transparent)]
    Unreadable(UnreadableCause),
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
