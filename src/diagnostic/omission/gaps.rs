//! Why a part of a Terraform module is not known.

use std::collections::BTreeSet;
use std::fmt;
use thiserror::Error;

/// Reason why some definitions of a module are not known.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Error)]
pub(crate) enum GapReason {
    // The directory as a whole.
    #[error("standard input has no path")]
    StandardInput,
    #[error("the directory cannot be read")]
    UnreadableDirectory,
    #[error("the directory uses variables but declares none")]
    Fragment,

    // Single files.
    #[error("`{name}` cannot be read as HCL")]
    BrokenFile { name: String },
    #[error("`{name}` is encrypted")]
    EncryptedFile { name: String },
    #[error("`{name}` is a template")]
    Template { name: String },
    #[error("`{name}` is not generated yet")]
    NotGenerated { name: String },
    #[error("`{name}` is in `.gitignore`, so it may be generated")]
    IgnoredFile { name: String },

    // Terragrunt.
    #[error("`{generator}` generates a file whose contents `rf` cannot compute")]
    UnknownGeneratedFile { generator: String },
    #[error("Terragrunt copies these files into another module")]
    CopiedByUnit,
    #[error("a Terragrunt unit generates code that `rf` cannot compute")]
    UnknownGeneratedNames,
    #[error("a Terragrunt unit may add files that `rf` cannot read")]
    UnknownAddedFiles,
}

/// The reasons for all gaps of an incomplete module. A module without any file has none.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct GapReasons(pub(crate) BTreeSet<GapReason>);

impl fmt::Display for GapReasons {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_empty() {
            return f.write_str("the directory has no `*.tf` files");
        }

        let mut sentences: Vec<String> = self.0.iter().map(GapReason::to_string).collect();
        sentences.sort_unstable();
        f.write_str(&sentences.join("; "))
    }
}
