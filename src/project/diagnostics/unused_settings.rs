//! The flags, settings, custom lints and migrations that apply to nothing. They are probably misspelled, and would
//! silently leave unchecked what they are meant for.

use crate::config::LoadedConfig;
use crate::db::{EntryKind, Files, ParsedFile};
use crate::diagnostic::omission::{
    Omission, OmissionKind, OmissionReason, PatternOwner, UnusedSetting,
};
use crate::lint::custom::{CustomLints, grammar_of};
use crate::lint::{CancelledEntry, cancelled_entries};
use crate::lint_files::custom::BlockPattern;
use crate::project::file::File;
use crate::project::{Project, analyzers};
use crate::schema::{BodyId, Schema};
use crate::sort;
use crate::terraform::environments::declared::unused_names;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::{MAIN_SEPARATOR, Path, PathBuf};
use std::sync::Arc;

/// Returns an omission for each of them, with the path of its configuration if that is known.
pub(super) fn of_run(project: &Project) -> Vec<(PathBuf, Omission)> {
    let (files, configs) = (project.workspace.files(), project.workspace.finder.all());
    let mut units: Vec<&Path> = project.files.iter().filter_map(File::unit).collect();
    units.dedup();

    let mut unused = unused_names(&configs, &units, files);
    unused.extend(configs.iter().flat_map(|config| unmatched_globs(config, project)));
    unused.extend(configs.iter().flat_map(|config| cancelled_lints(config)));

    let find_grammars = || project.files.requested().filter_map(|file| Grammar::of(file, files));
    let grammars = LazyCell::new(|| find_grammars().collect::<Vec<_>>());
    let can_match = |pattern: &BlockPattern, is_for: &dyn Fn(&str) -> bool| {
        pattern.corrected_provider_name().is_none()
            && (is_in_built_in_language(pattern, is_for)
                || grammars.iter().any(|of| is_for(of.language) && of.allows(pattern, files)))
    };

    let mut unmatched_lints = BTreeSet::new();
    for own in configs.iter().map(|config| CustomLints::of(config, files)) {
        let mut add = |owner: PatternOwner, pattern: &BlockPattern| {
            let setting = UnusedSetting::UnmatchedPattern { pattern: pattern.to_string(), owner };
            let reason = OmissionReason::Setting { setting, suggestion: correction(pattern) };
            unused.push((PathBuf::from("."), reason));
        };

        for lint in &own.all {
            let is_unmatched = |pattern: &&BlockPattern| {
                !can_match(pattern, &|language| lint.applies_to(language))
            };
            if lint.blocks.iter().all(|pattern| is_unmatched(&pattern)) {
                unmatched_lints.insert(lint.name.to_owned());
            } else {
                for pattern in lint.blocks.iter().filter(is_unmatched) {
                    add(PatternOwner::Lint { name: lint.name.to_owned() }, pattern);
                }
            }
        }
        for migration in &own.migrations {
            let is_unmatched = |pattern: &&BlockPattern| {
                !can_match(pattern, &|language| migration.is_for_language(language))
            };
            for pattern in migration.blocks.iter().filter(is_unmatched) {
                add(PatternOwner::Migration { name: migration.name.clone() }, pattern);
            }
        }
    }

    // Several configurations can contain the same table or the same lint.
    sort::by_key(&mut unused, |(path, reason)| (path.clone(), reason.to_string()));
    unused.dedup();

    let mut all: Vec<_> = unused
        .into_iter()
        .map(|(path, reason)| (path, Omission::new(OmissionKind::Setting, reason)))
        .collect();
    if !unmatched_lints.is_empty() {
        let reason = OmissionReason::UnmatchedCustomLint;
        let names = Arc::new(unmatched_lints.into_iter().collect());
        let omission = Omission { names, ..Omission::new(OmissionKind::CustomLint, reason) };
        all.push((".".into(), omission));
    }
    all
}

/// Returns a reason for each entry of a lint that a later entry in the same table replaces.
fn cancelled_lints(config: &LoadedConfig) -> Vec<(PathBuf, OmissionReason)> {
    let mut reasons = Vec::new();
    for table in &config.more.lint_tables {
        for CancelledEntry { name, part, group } in cancelled_entries(&table.entries) {
            let setting = UnusedSetting::CancelledEntry {
                name: name.to_owned(),
                part,
                group: group.to_owned(),
            };
            reasons.push((table.source.clone(), setting.into()));
        }
    }
    reasons
}

/// Returns a reason for each glob of a table that matches no file, if the run has all files of the configuration.
fn unmatched_globs(config: &LoadedConfig, project: &Project) -> Vec<(PathBuf, OmissionReason)> {
    let Some(source) = &config.path else { return Vec::new() };
    if config.globs_of_tables().next().is_none() {
        return Vec::new();
    }

    let files = project.workspace.files();
    let directory = files.real_path(&config.directory);
    if !project.scope.searched.iter().any(|searched| directory.starts_with(&searched.real)) {
        return Vec::new();
    }

    let reasons_for = |paths: &mut dyn Iterator<Item = &Path>| {
        let below = paths.filter_map(|path| path.strip_prefix(&directory).ok());
        let mut paths: Vec<_> =
            below.map(|path| path.to_string_lossy().replace(MAIN_SEPARATOR, "/")).collect();
        paths.sort_unstable();

        let mut reasons = Vec::new();
        for (table, globs) in config.globs_of_tables() {
            for glob in globs.unmatched(&paths) {
                let setting = UnusedSetting::UnmatchedGlob { glob: glob.to_owned(), table };
                reasons.push((source.clone(), setting.into()));
            }
        }
        reasons
    };
    let in_run: Vec<&Path> = project.files.iter().map(|file| &*file.key).collect();
    if reasons_for(&mut in_run.iter().copied()).is_empty() {
        return Vec::new();
    }

    // A glob can be for files that only this run leaves out.
    let entries = files.entries_below(&directory);
    let others =
        entries.iter().filter(|(_, kind)| *kind != EntryKind::Directory).map(|(path, _)| &**path);
    reasons_for(&mut others.chain(in_run))
}

/// Checks whether a built-in language that `is_for` accepts has a block that a pattern selects.
fn is_in_built_in_language(pattern: &BlockPattern, is_for: &dyn Fn(&str) -> bool) -> bool {
    analyzers::grammars().into_iter().any(|(name, grammar)| {
        // The grammar `terraform-test` also belongs to the language `terraform`.
        let language = name.split('-').next().unwrap_or(name);
        (is_for(name) || is_for(language)) && pattern.can_match(grammar.root())
    })
}

/// The blocks that a requested file can have.
struct Grammar<'p> {
    path: &'p Path,
    language: &'static str,
    built_in: Option<(&'static Schema, BodyId)>,
}

impl<'p> Grammar<'p> {
    /// Returns `None` for a file that custom lints do not check.
    fn of(file: &'p File, files: Files<'_>) -> Option<Self> {
        let path = &*file.key;
        let built_in = match analyzers::of(path, files) {
            _ if grammar_of(path).is_some() => return None,
            Some(analyzer) => Some(analyzer.grammar(path, files)?),
            None => None,
        };
        Some(Self { path, language: analyzers::language_of(path, files), built_in })
    }

    fn allows(&self, pattern: &BlockPattern, files: Files<'_>) -> bool {
        match self.built_in {
            Some(grammar) => pattern.can_match(grammar),
            // A file without a built-in grammar can have any block. But a near miss of a known type is a typo, unless
            // the file really has it.
            None => {
                correction(pattern).is_none() || has_first_block(pattern, &files.get(self.path))
            }
        }
    }
}

fn has_first_block(pattern: &BlockPattern, file: &ParsedFile) -> bool {
    file.valid_document().is_none_or(|document| {
        document.top_level().iter().any(|item| pattern.starts_with(&item.name()))
    })
}

/// Returns the type that a pattern probably means.
fn correction(pattern: &BlockPattern) -> Option<String> {
    let in_grammar = || {
        analyzers::grammars()
            .into_iter()
            .find_map(|(_, grammar)| pattern.corrected_block_type(grammar.root()))
    };
    pattern.corrected_provider_name().or_else(|| in_grammar().map(str::to_owned))
}
