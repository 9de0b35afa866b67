//! Tells a user where the canonical form applies, and where the default leaves it out.

use crate::db::ParsedFile;
use crate::fmt::{Formatted, WrapperAnalysis, first_unknown_rootform_block};
use crate::project::Project;
use crate::project::file::{CheckState, ProjectFile};
use crate::project::formatter::file_formatter::FileFormatter;
use crate::source::file_types::{FileType, Language};
use crate::source::text::LineIndex;
use crate::syntax::document::Document;
use crate::text::PathText;
use std::path::Path;
use thiserror::Error;

/// The reason why a formatted file may not look as its author expects.
#[derive(Debug, Error)]
pub(crate) enum CanonicalHint {
    #[error("`--canonical` would also simplify or reorder `{path}`")]
    NeedsFlag { path: String },
    #[error(
        "`{path}` keeps its `\"${{…}}\"`, because it looks like a file for Consul, Vault, or another program that reads HCL 1"
    )]
    LooksLikeHcl1 { path: String },
    #[error(
        "`{path}:{line}` keeps its `\"${{…}}\"`, because a script or a program that reads HCL 1 might fill it in"
    )]
    MayBePlaceholder { path: String, line: u32 },
    #[error(
        "`{path}` has a `{block_type}` block, which Rootform does not define, so only its layout is fixed"
    )]
    UnknownRootformBlock { path: String, block_type: String },
}

impl Project {
    /// Checks whether the flag or a configuration turns on the canonical form, or any file gets it by default.
    pub(crate) fn may_be_canonical(&self) -> bool {
        let configs = self.workspace.finder.loaded_configs();
        self.scope.options.canonical
            || configs.iter().any(|config| config.enables_canonical())
            || self
                .files_to_format()
                .any(|file| self.formatter(file).decided_style().is_canonical())
    }

    /// Returns the hint for the first file that lacks a part of the canonical form while `canonical` is unset.
    pub(crate) fn canonical_hint(&self) -> Option<CanonicalHint> {
        self.canonical_hints().next().map(|(_, hint)| hint)
    }

    /// Returns the hint of each file, unless it's about the flag, which the playground doesn't have.
    #[cfg(target_family = "wasm")]
    pub(crate) fn playground_hints(&self) -> impl Iterator<Item = (&Path, CanonicalHint)> {
        self.canonical_hints().filter(|(_, hint)| !matches!(hint, CanonicalHint::NeedsFlag { .. }))
    }

    fn canonical_hints(&self) -> impl Iterator<Item = (&Path, CanonicalHint)> {
        let undecided = self.files_to_format().filter(|file| {
            file.style.canonical.is_none() && !matches!(file.state, CheckState::Skipped(..))
        });
        undecided
            .filter_map(|file| Some((file.entry.path.as_path(), self.canonical_hint_for(file)?)))
    }

    fn canonical_hint_for(&self, file: &ProjectFile) -> Option<CanonicalHint> {
        let documents = &self.workspace.documents;
        let max_size = file.entry.config.max_size();
        let text = documents.read_regular(&file.entry.path, String::new(), max_size).ok()?.text;
        let path = file.entry.path.with_slashes();

        // With `--diff`, the file itself isn't formatted yet.
        let formatter = self.formatter(file);
        let by_default = formatter.format(&text);
        let result = match &by_default {
            Formatted::Unchanged => &text,
            Formatted::Changed(result) => result,
            Formatted::Invalid(_) | Formatted::Rejected(_) => return None,
        };

        if formatter.file_type.language() == Language::Rootform {
            let parsed = ParsedFile::new(result.as_str().into(), formatter.file_type);
            let block_type = first_unknown_rootform_block(parsed.valid_document()?)?;
            return Some(CanonicalHint::UnknownRootformBlock { path, block_type });
        }
        if let Some(hint) = explain_kept_wrapper(result, &path, formatter) {
            return Some(hint);
        }

        let style = &file.style.clone().with_canonical(true);
        let canonical = FileFormatter { style, ..formatter }.format(&text);
        let needs_flag = matches!(canonical, Formatted::Changed(_))
            && canonical != by_default
            && self.skip_cause(file, &text, &canonical).is_none();
        needs_flag.then_some(CanonicalHint::NeedsFlag { path })
    }
}

fn explain_kept_wrapper(
    text: &str,
    path: &str,
    formatter: FileFormatter<'_>,
) -> Option<CanonicalHint> {
    if !text.contains("\"${") || !formatter.may_be_canonical() {
        return None;
    }

    let parsed = ParsedFile::new(text.into(), formatter.file_type);
    let Document::Native { text, tokens, outline } = parsed.valid_document()? else { return None };
    let analysis = WrapperAnalysis::new(text, tokens, outline, formatter.wrapper_rules());

    let path = path.to_owned();
    if analysis.keeps_wrapper_for_hcl1() {
        return Some(CanonicalHint::LooksLikeHcl1 { path });
    }

    // A tool like Nomad fills in many names, and its users know that.
    let wrapper = analysis.first_possible_placeholder()?;
    let line = LineIndex::new(text).position(wrapper.start).line;
    let is_plain = formatter.file_type == FileType::HCL && formatter.decided_style().is_canonical();
    is_plain.then_some(CanonicalHint::MayBePlaceholder { path, line })
}
