//! Why a part of a Terraform module is not known.

use crate::text::{byte_size, listed};
use std::collections::BTreeSet;
use std::fmt;
use std::path::Path;
use thiserror::Error;

/// Maximum number of templates that a reason lists.
const MAX_TEMPLATES: usize = 3;

const MIGHT_ADD_CODE: &str = "might add code to the module";

/// Reason why some definitions of a module are not known.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Error)]
pub(crate) enum GapReason {
    // The directory as a whole.
    #[error("standard input has no path")]
    StandardInput,
    #[error("the directory cannot be read")]
    UnreadableDirectory,
    #[error(
        "the directory uses variables but declares none, so it might be part of another module"
    )]
    Fragment,
    #[error("the directory has no `*.tf` files")]
    NoConfiguration,

    // Single files.
    #[error(transparent)]
    BrokenFile(BrokenFile),
    #[error("`{name}` is encrypted")]
    EncryptedFile { name: String },
    #[error("`{name}` {MIGHT_ADD_CODE}")]
    Template { name: String },
    #[error("`{name}` is in `generated-files` but is not generated yet")]
    NotGenerated { name: String },
    #[error("`.gitignore` lists `{name}`, which might be a generated part of the module")]
    IgnoredFile { name: String },

    // Terragrunt.
    #[error("a `generate` block in `{generator}` cannot be evaluated")]
    UnknownGeneratedFile { generator: String },
    #[error("Terragrunt copies the files in this directory into the unit's `source` module")]
    CopiedByUnit,
    #[error("a `generate` block defines names that `rf` cannot compute")]
    UnknownGeneratedNames,
    #[error("the Terragrunt unit `{unit}` might add files: {cause}")]
    UnknownAddedFiles { unit: String, cause: UnknownUnitFiles },
}

impl GapReason {
    /// Returns the end of a sentence that says how to close the gap. It is empty if the cause already shows that.
    pub(crate) const fn advice(&self) -> &'static str {
        match self {
            Self::Template { .. } | Self::IgnoredFile { .. } => {
                "; if nothing generates code here, add `generated-files = []` to `[terraform]` in `rf-lint.toml`"
            }
            _ => "",
        }
    }
}

/// A file whose code is not known.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Error)]
pub(crate) enum BrokenFile {
    #[error("`{name}` has a syntax error")]
    Invalid { name: String },
    #[error("`{name}` {cause}")]
    Unreadable { name: String, cause: UnreadableCause },
}

impl BrokenFile {
    /// Describes the broken file at `path`. Without a `cause`, it can be read, but has a syntax error.
    pub(crate) fn new(path: &Path, cause: Option<UnreadableCause>) -> Self {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        match cause {
            Some(cause) => Self::Unreadable { name, cause },
            None => Self::Invalid { name },
        }
    }
}

/// Reason why a file has no text. The sentence follows its name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Error)]
pub(crate) enum UnreadableCause {
    #[error("is larger than {}", byte_size(*.max_size))]
    TooLarge { max_size: u64 },
    #[error("is not UTF-8")]
    NotUtf8,
    #[error("is encrypted with git-crypt")]
    GitCrypt,
    #[error("is a broken symlink")]
    BrokenSymlink,
    #[error("is a symlink that leaves the repository")]
    OutsideSymlink,
    #[error("cannot be read")]
    Other,
}

/// Reason why a Terragrunt unit may add files to its module that `rf` doesn't know.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Error)]
pub(crate) enum UnknownUnitFiles {
    #[error("cannot find `{name}`")]
    MissingInclude { name: String },
    #[error("cannot resolve the `path` of an `include`")]
    UnresolvedInclude,
    #[error(transparent)]
    BrokenFile(BrokenFile),
    #[error("Terragrunt's JSON syntax is not evaluated")]
    Json,
    #[error("cannot tell which files `generate` writes")]
    ComputedGenerator,
    #[error("a hook may copy files into the module")]
    CopyingHook,
}

/// The reasons for all gaps of an incomplete module.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct GapReasons(pub(crate) BTreeSet<GapReason>);

impl GapReasons {
    /// Checks whether the only reason is that the directory declares no variables.
    pub(crate) fn is_fragment(&self) -> bool {
        self.0.iter().eq([&GapReason::Fragment])
    }

    pub(super) fn are_syntax_errors(&self) -> bool {
        self.0.iter().all(|gap| matches!(gap, GapReason::BrokenFile(BrokenFile::Invalid { .. })))
    }
}

impl fmt::Display for GapReasons {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut sentences = Vec::new();
        let mut templates = Vec::new();
        for gap in &self.0 {
            match gap {
                GapReason::Template { name } => templates.push(name),
                _ => sentences.push(gap.to_string()),
            }
        }

        // The templates share a sentence. It comes last, next to its advice.
        if templates.len() > MAX_TEMPLATES {
            let (first, others) = (templates[0], templates.len() - 1);
            sentences.push(format!("`{first}` and {others} other templates {MIGHT_ADD_CODE}"));
        } else if !templates.is_empty() {
            sentences.push(format!("{} {MIGHT_ADD_CODE}", listed(&templates, "and")));
        }

        let advice = self.0.iter().map(GapReason::advice).find(|advice| !advice.is_empty());
        write!(f, "{}{}", sentences.join("; "), advice.unwrap_or_default())
    }
}
