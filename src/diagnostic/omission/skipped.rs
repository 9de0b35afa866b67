//! Why a file that is named like HCL is skipped.

use thiserror::Error;

/// Reason why a file is skipped. Its text continues a sentence whose subject is the file.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Error)]
pub(crate) enum SkipCause {
    /// It is valid HCL 1.
    #[error("looks like HCL 1, because line {line} is not valid HCL 2")]
    Hcl1 {
        /// The line of its first syntax error, from 1.
        line: u32,
    },
    /// It is valid HCL 1, but more likely HCL 2 with typical slips, like stray commas. It is only skipped if the user
    /// has accepted that.
    #[error("looks like HCL 1, because line {line} is not valid HCL 2")]
    Slips { line: u32 },
    /// Its module is for a version of Terraform that reads HCL 1, where fixes and formatting break it.
    #[error("is in a module whose `required_version` or pinned version is Terraform 0.11 or older")]
    OldTerraform,
    /// It has errors in the tags of a template engine.
    #[error("looks like a template")]
    Tags,
    /// It is a Nomad job with a tag like `[[ replicas ]]`, which happens to be valid HCL.
    #[error("is a template with `[[ … ]]` tags")]
    BracketTags,
    /// Its name is that of a text template.
    #[error("looks like a template")]
    TemplateName,
    #[error("is a template that {program} renders")]
    Rendered { program: &'static str },
    #[error("is encrypted with {program}")]
    Encrypted { program: &'static str },
    /// It is Markdown, which may have no HCL at all, so its encoding is no error.
    #[error("is not UTF-8")]
    MarkdownEncoding,
    /// Its name is also used for other formats, so its size is no error.
    #[error("is larger than `max-size`, and might not be HCL")]
    TooLarge,
    #[error("is a Git LFS pointer; run `git lfs pull`")]
    LfsPointer,
    /// It is a schema whose text a hash pins. Only the formatter skips it.
    #[error("is pinned by its hash, which formatting would change")]
    Pinned,
    /// Its exact text is part of a plan or a build. The linter still checks it.
    #[error(
        "is embedded by a function like `file` or an argument like `source_dir`, so changing it would change a plan"
    )]
    Embedded,
    /// It is a variable file with references, which a program has to replace.
    #[error("has placeholders in `${{…}}`")]
    Placeholders,
    /// Its name or its first line shows a format that has nothing to do with HCL.
    #[error("is not an HCL file")]
    Unrelated,
    /// It's named `*.rf`, as Robot Framework's files can be, and no such file in its directory has a Rootform block.
    #[error(
        "has no Rootform block, and other programs also use `*.rf`; if it is plain HCL, rename it to `*.hcl`"
    )]
    NotRootform,
    /// It's valid HCL, but a shell couldn't read it once it's formatted.
    #[error(
        "only has lines like `NAME=value`, which a shell might read; if it is HCL, add it to `include` in `rf-lint.toml`"
    )]
    ShellSettings,
    /// It's in a list of changed files and resembles HCL, but a full run wouldn't select it.
    #[error("might not be HCL")]
    Lookalike,
}

impl SkipCause {
    pub(crate) const GIT_CRYPT: Self = Self::Encrypted { program: "git-crypt" };

    /// Checks whether the cause is guessed from the syntax alone. The file is then still checked if the user
    /// passes it by name.
    pub(crate) const fn is_guess(self) -> bool {
        matches!(self, Self::Hcl1 { .. } | Self::Slips { .. } | Self::Tags)
    }
}
