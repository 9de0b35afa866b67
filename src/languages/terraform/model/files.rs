//! The files of a module. They are in its directory, or Terragrunt copies or generates them.

use super::VersionText;
use super::generated_files::{GeneratedSource, ParsedGeneratedFile};
use super::{FileDefinitions, FileReferences, ModuleGap, Symbol};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::omission::GapReason;
use crate::source::file_types::Role;
use crate::span::Span;
use foldhash::HashSet;
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::Arc;

/// A file of a module, with what it defines.
#[derive(Clone)]
pub(crate) struct ModuleFile {
    /// The path. A generated file has the path of the Terragrunt configuration that contains its text.
    pub(crate) path: PathBuf,
    pub(crate) origin: FileOrigin,
    /// Whether OpenTofu skips it, as it skips `main.tf` if there is a `main.tofu`.
    pub(crate) is_replaced: bool,
    /// The values of the versions in `required_providers` that the constants of its module decide.
    pub(super) computed_versions: Box<[VersionText]>,
    contents: Arc<FileDefinitions>,
}

/// The origin of a file of a module. Diagnostics are only reported in the module's own files.
#[derive(Clone)]
pub(crate) enum FileOrigin {
    /// It is in the directory of the module, or is one of its tests.
    Own,
    /// Terragrunt copies it from the directory of a unit.
    Copied,
    /// Terragrunt generates it from a text in its configuration, in the block with this `header`.
    Generated { file: Arc<ParsedGeneratedFile>, header: Span },
}

/// The runs of a module that certainly read one of its files.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum FileAudience {
    /// Only some runs: a Terragrunt unit adds the file, or OpenTofu reads a `*.tofu` file in its place.
    Partial,
    /// All runs with OpenTofu.
    OpenTofu,
    /// All runs with either tool.
    All,
}

impl FileAudience {
    /// Checks whether this audience is at least as wide as `other`.
    pub(crate) fn includes(self, other: Self) -> bool {
        match self {
            Self::All => true,
            Self::OpenTofu => other != Self::All,
            Self::Partial => other == Self::Partial,
        }
    }

    /// Returns the runs that are in both audiences.
    pub(crate) fn intersection(self, other: Self) -> Self {
        if self.includes(other) { other } else { self }
    }
}

impl Deref for ModuleFile {
    type Target = FileDefinitions;

    fn deref(&self) -> &FileDefinitions {
        &self.contents
    }
}

impl ModuleFile {
    pub(crate) fn own(path: PathBuf, contents: Arc<FileDefinitions>) -> Self {
        Self {
            path,
            origin: FileOrigin::Own,
            is_replaced: false,
            computed_versions: Box::default(),
            contents,
        }
    }

    pub(crate) fn generated(generated: &GeneratedSource, files: Files<'_>) -> Self {
        let file = ParsedGeneratedFile::load(generated, files);
        let contents = Arc::clone(&file.definitions);
        Self {
            origin: FileOrigin::Generated { file, header: generated.header },
            ..Self::own(generated.origin.clone(), contents)
        }
    }

    /// Returns the file as a part of another module, into which it is copied.
    pub(crate) fn copied(&self) -> Self {
        Self { origin: FileOrigin::Copied, ..self.clone() }
    }

    /// Returns the file with only the definitions of `symbols`, or `None` if it has none of them.
    pub(crate) fn part_with(&self, symbols: &HashSet<&Symbol>) -> Option<Self> {
        let definitions: Vec<_> = self
            .definitions
            .iter()
            .filter(|definition| symbols.contains(&definition.symbol))
            .cloned()
            .collect();
        if definitions.is_empty() {
            return None;
        }

        let contents = FileDefinitions {
            role: self.role,
            stem: self.stem.clone(),
            definitions,
            ..FileDefinitions::default()
        };
        Some(Self { contents: Arc::new(contents), ..self.clone() })
    }

    /// Returns the file in the form that inference needs. See [`ParsedGeneratedFile::with_unknown_strings`].
    pub(crate) fn with_unknown_strings(&self) -> Self {
        let mut result = self.clone();
        if let FileOrigin::Generated { file, .. } = &mut result.origin {
            *file = file.with_unknown_strings();
        }
        result
    }

    /// Marks each `*.tf` file that OpenTofu skips because there is a `*.tofu` file with the same stem.
    pub(crate) fn mark_replaced(files: Vec<&mut Self>) {
        let tofu_stems: HashSet<Box<str>> = files
            .iter()
            .filter(|file| file.role == Role::OpenTofu)
            .map(|file| file.stem.clone())
            .collect();

        for file in files {
            file.is_replaced = file.role == Role::Terraform && tofu_stems.contains(&file.stem);
        }
    }

    pub(crate) fn is_own(&self) -> bool {
        matches!(self.origin, FileOrigin::Own)
    }

    pub(crate) const fn is_generated(&self) -> bool {
        matches!(self.origin, FileOrigin::Generated { .. })
    }

    /// Returns the span in the file at [`Self::path`] for a span in the code. Generated code has no position there.
    pub(crate) const fn written_span(&self, span: Span) -> Span {
        match self.origin {
            FileOrigin::Generated { header, .. } => header,
            FileOrigin::Own | FileOrigin::Copied => span,
        }
    }

    /// Checks for a primary file: a `*.tf` or `*.tofu` file that is not an override file, and that no `*.tofu` file
    /// replaces.
    pub(crate) fn is_primary(&self) -> bool {
        matches!(self.role, Role::Terraform | Role::OpenTofu) && !self.is_replaced
    }

    pub(crate) fn audience(&self) -> FileAudience {
        if !self.is_own() || self.is_replaced {
            FileAudience::Partial
        } else if self.role == Role::OpenTofu {
            FileAudience::OpenTofu
        } else {
            FileAudience::All
        }
    }

    /// Checks for a file of `terraform query`, which has the role of a test.
    pub(crate) fn is_query(&self) -> bool {
        [".tfquery.hcl", ".tfquery.json"].iter().any(|suffix| self.name().ends_with(suffix))
    }

    pub(crate) fn is_json(&self) -> bool {
        self.path.extension().is_some_and(|extension| extension == "json")
    }

    pub(crate) fn name(&self) -> String {
        self.path.file_name().unwrap_or_default().to_string_lossy().into_owned()
    }

    pub(crate) fn text(&self, files: Files<'_>) -> Arc<str> {
        match &self.origin {
            FileOrigin::Generated { file, .. } => Arc::clone(&file.parsed.text),
            FileOrigin::Own | FileOrigin::Copied => files.text(&self.path).unwrap_or_default(),
        }
    }

    pub(crate) fn parsed(&self, files: Files<'_>) -> Arc<ParsedFile> {
        match &self.origin {
            FileOrigin::Generated { file, .. } => Arc::clone(&file.parsed),
            FileOrigin::Own | FileOrigin::Copied => files.get(&self.path),
        }
    }

    pub(crate) fn references(&self, files: Files<'_>) -> Arc<FileReferences> {
        match &self.origin {
            FileOrigin::Generated { file, .. } => Arc::clone(&file.references),
            FileOrigin::Own | FileOrigin::Copied => files.get(&self.path),
        }
    }

    /// Returns why the code of this file is not known, if it is broken.
    pub(crate) fn gap_reason(&self) -> Option<GapReason> {
        let broken_file = self.why_broken(&self.path)?;
        Some(if self.is_own() {
            GapReason::BrokenFile(broken_file)
        } else {
            GapReason::UnknownGeneratedFile { generator: self.name() }
        })
    }

    /// Returns a [`ModuleGap`] for the definitions that may be missing, if this is a broken configuration file.
    pub(super) fn gap(&self) -> Option<ModuleGap> {
        let text = self.broken_text.as_ref()?;
        if !self.role.is_configuration() {
            return None;
        }

        let reason = self.gap_reason()?;

        // The text of a file that is encrypted as a whole, or kept in Git LFS, has no code.
        let is_unreadable = self.is_own() && !text.contains(['{', '}']);
        Some(ModuleGap { text: Some(Arc::clone(text)), is_unreadable, ..ModuleGap::file(reason) })
    }
}
