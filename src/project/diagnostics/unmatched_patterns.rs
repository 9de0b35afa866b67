//! Finds the patterns of custom lints and migrations that cannot select any block, such as
//! `blocks = ["resource.aws_s3_buckett"]`.

use crate::config::Config;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::omission::{OmissionReason, PatternOwner, UnusedSetting};
use crate::languages::lint_files::custom::{BlockPattern, CustomLint};
use crate::lint::custom::{CustomLints, lint_file_grammar};
use crate::project::file::ProjectFile;
use crate::project::{Project, analyzers};
use crate::schema::{BodyId, Schema};
use crate::source::file_types::Language;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

/// The patterns in the configurations of a run that cannot select any block.
#[derive(Default)]
pub(super) struct UnmatchedPatterns {
    /// The names of the custom lints that only have such patterns.
    pub(super) lints: BTreeSet<String>,
    /// A reason for each such pattern of the other lints and of the migrations.
    pub(super) reasons: Vec<OmissionReason>,
}

impl UnmatchedPatterns {
    pub(super) fn find(configs: &[Arc<Config>], project: &Project) -> Self {
        let blocks = PossibleBlocks { project, grammars: OnceCell::new() };

        let mut unmatched = Self::default();
        for config in configs {
            let custom = CustomLints::of(config, project.workspace.files());
            for lint in &custom.lints {
                unmatched.check_lint(lint, &blocks);
            }

            for migration in &custom.migrations {
                for pattern in &migration.blocks {
                    if !blocks.can_match(pattern, &|language| migration.is_for_language(language)) {
                        unmatched
                            .add(pattern, PatternOwner::Migration { name: migration.name.clone() });
                    }
                }
            }
        }
        unmatched
    }

    fn check_lint(&mut self, lint: &CustomLint, blocks: &PossibleBlocks<'_>) {
        let can_match = |pattern| blocks.can_match(pattern, &|language| lint.applies_to(language));

        if !lint.blocks.iter().any(can_match) {
            self.lints.insert(lint.name.to_owned());
            return;
        }

        for pattern in &lint.blocks {
            if !can_match(pattern) {
                self.add(pattern, PatternOwner::Lint { name: lint.name.to_owned() });
            }
        }
    }

    fn add(&mut self, pattern: &BlockPattern, owner: PatternOwner) {
        let setting = UnusedSetting::UnmatchedPattern { pattern: pattern.to_string(), owner };
        self.reasons.push(OmissionReason::Setting { setting, suggestion: correction(pattern) });
    }
}

/// The blocks that the built-in languages and the requested files can have.
struct PossibleBlocks<'p> {
    project: &'p Project,
    /// Only computed for a pattern that matches in no built-in language.
    grammars: OnceCell<Vec<FileGrammar<'p>>>,
}

impl<'p> PossibleBlocks<'p> {
    /// Checks whether a pattern can select a block in a language that `is_for_language` accepts.
    fn can_match(
        &self,
        pattern: &BlockPattern,
        is_for_language: &dyn Fn(Language) -> bool,
    ) -> bool {
        if pattern.corrected_provider_name().is_some() {
            return false;
        }
        if is_in_built_in_language(pattern, is_for_language) {
            return true;
        }

        let files = self.project.workspace.files();
        self.grammars()
            .iter()
            .any(|grammar| is_for_language(grammar.language) && grammar.allows(pattern, files))
    }

    fn grammars(&self) -> &[FileGrammar<'p>] {
        let files = self.project.workspace.files();
        self.grammars.get_or_init(|| {
            self.project.files.requested().filter_map(|file| FileGrammar::of(file, files)).collect()
        })
    }
}

/// Checks whether a built-in language that `is_for_language` accepts has a block that a pattern selects.
fn is_in_built_in_language(
    pattern: &BlockPattern,
    is_for_language: &dyn Fn(Language) -> bool,
) -> bool {
    analyzers::grammars().iter().any(|grammar| {
        is_for_language(grammar.language) && pattern.can_match(grammar.schema.root())
    })
}

/// The blocks that a requested file can have.
struct FileGrammar<'p> {
    path: &'p Path,
    language: Language,
    /// `None` for a file without an analyzer.
    built_in: Option<(&'static Schema, BodyId)>,
}

impl<'p> FileGrammar<'p> {
    /// Returns `None` for a file that custom lints do not check.
    fn of(file: &'p ProjectFile, files: Files<'_>) -> Option<Self> {
        let path = &*file.key;
        let analyzer = analyzers::analyzer_for(path, files);

        let defines_custom_lints = lint_file_grammar(path).is_some();
        if defines_custom_lints {
            return None;
        }

        let built_in = match analyzer {
            Some(analyzer) => Some(analyzer.grammar(path, files)?),
            None => None,
        };
        Some(Self { path, language: analyzers::language_of(path, files), built_in })
    }

    /// Checks whether the file can have a block that `pattern` selects.
    fn allows(&self, pattern: &BlockPattern, files: Files<'_>) -> bool {
        if let Some(grammar) = self.built_in {
            return pattern.can_match(grammar);
        }

        // A file without a built-in grammar can have any block. But a near miss of a known type is a typo, unless
        // the file really has it.
        correction(pattern).is_none() || may_have_first_block(pattern, &files.get(self.path))
    }
}

/// Checks whether a file has an item with the name that `pattern` starts with, or cannot be parsed.
fn may_have_first_block(pattern: &BlockPattern, file: &ParsedFile) -> bool {
    let Some(document) = file.valid_document() else { return true };
    document.top_level().iter().any(|item| pattern.starts_with(&item.name()))
}

/// Returns the type that a misspelled pattern probably means.
fn correction(pattern: &BlockPattern) -> Option<String> {
    if let Some(name) = pattern.corrected_provider_name() {
        return Some(name);
    }

    // Terraform's grammar comes first, so its `output` is no misspelling of Terragrunt's `outputs`.
    analyzers::grammars()
        .into_iter()
        .find_map(|grammar| pattern.nearest_block_type(grammar.schema.root()))
        .filter(|block_type| !pattern.starts_with(block_type))
        .map(str::to_owned)
}
