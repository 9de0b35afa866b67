//! The environments whose plan a change can alter, for `rf environments --affected`.
//!
//! A missed environment is a missed deployment. So this does not rely on evaluation, which gives up on unknown
//! values: each text in the code that can be a path counts as a path that the plan reads.

use super::listing::{Overview, Root};
use super::overview::environments_in;
use super::plan_inputs::PlanInputs;
use crate::db::Files;
use crate::terraform::deployment::orchestrator;
use crate::terraform::editor::nearest_module;
use crate::terraform::evaluation::sources::only_shares_variables;
use crate::terraform::model::{Module, Role};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Maximum number of names of one changed file. Symlinks can form cycles.
const MAX_ALIASES: usize = 4096;

/// A changed file, which may be removed.
struct Change {
    /// Its own path, and those through symlinks.
    paths: Vec<PathBuf>,
    /// For a file of values, its paths as environments list them.
    as_values: Vec<String>,
}

/// Returns the environments of the repository that the files at the absolute `paths` affect, and the indexes of the
/// paths that affect none.
pub(crate) fn affected(paths: &[PathBuf], here: &Path, files: Files<'_>) -> (Overview, Vec<usize>) {
    let links = files.symlinks_below(&files.repository(here));
    let changes: Vec<_> = paths.iter().map(|path| Change::new(path, &links, files)).collect();

    let directories = plannable_directories(here, files);
    let all = files.in_parallel(&directories, |directory| {
        let environments = environments_in(directory, files);
        (!environments.is_empty())
            .then(|| (PlanInputs::of(directory, &environments, files), environments))
    });

    // A script can pass a file of values that no known environment has, and a removed file is in none.
    let is_used = |change: &Change| {
        let mut used = all
            .iter()
            .flatten()
            .flat_map(|(_, environments)| environments)
            .flat_map(|environment| &environment.files);
        used.any(|file| change.as_values.contains(file))
    };
    let is_stray: Vec<_> =
        changes.iter().map(|change| !change.as_values.is_empty() && !is_used(change)).collect();

    let mut has_effect = vec![false; changes.len()];
    let mut roots = Vec::new();
    for (directory, found) in directories.iter().zip(all) {
        let Some((inputs, environments)) = found else { continue };
        let mut is_affected = vec![false; environments.len()];

        for (index, change) in changes.iter().enumerate() {
            let affects_all = change.paths.iter().any(|path| {
                let may_be_passed = || {
                    nearest_module(path, files).is_none_or(|module| {
                        inputs.runs(&module)
                            || (directory.starts_with(&module) && !directories.contains(&module))
                    })
                };
                inputs.has(path, !change.as_values.is_empty())
                    || (is_stray[index] && may_be_passed())
            });
            for (environment, is_affected) in environments.iter().zip(&mut is_affected) {
                if affects_all
                    || environment.files.iter().any(|file| change.as_values.contains(file))
                {
                    (*is_affected, has_effect[index]) = (true, true);
                }
            }
        }

        let environments: Vec<_> = environments
            .into_iter()
            .zip(is_affected)
            .filter_map(|(found, is_kept)| is_kept.then_some(found))
            .collect();
        if !environments.is_empty() {
            roots.push(Root {
                path: files.shown_directory(directory).display().to_string(),
                environments,
            });
        }
    }

    let overview = Overview { roots, unused_files: Vec::new(), unmatched_tables: Vec::new() };
    (overview, (0..changes.len()).filter(|index| !has_effect[*index]).collect())
}

/// Returns the directories of the repository, without those that only have parts for others to link to or to include.
fn plannable_directories(here: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut all: Vec<_> =
        files.tree(here).directories.iter().map(|(path, _)| path.clone()).collect();
    let units =
        files.in_parallel(&all, |directory| orchestrator(files).deployment_in(directory, files));
    let included: BTreeSet<_> = units.iter().flat_map(|unit| unit.configs.iter().skip(1)).collect();

    all.retain(|directory| {
        let module = files.get::<Module>(directory);
        match orchestrator(files).deployment_in(directory, files).configs.first() {
            Some(config) => !included.contains(config) || module.has_primary_file(),
            None => module.has_primary_file() && !only_shares_variables(&module, files),
        }
    });
    all
}

impl Change {
    fn new(path: &Path, links: &[(PathBuf, PathBuf)], files: Files<'_>) -> Self {
        let mut paths = vec![path.to_owned()];
        let mut next = 0;
        while let Some(known) = paths.get(next).filter(|_| paths.len() < MAX_ALIASES).cloned() {
            // A link to a directory around itself only repeats that directory.
            for (link, target) in links.iter().filter(|(link, _)| !known.starts_with(link)) {
                let alias =
                    known.strip_prefix(target).map(|rest| link.iter().chain(rest).collect());
                paths.extend(alias.ok().filter(|alias| !paths.contains(alias)));
            }
            next += 1;
        }

        let values = paths.iter().filter(|path| Role::of_file(path) == Role::Values);
        let as_values = values.map(|path| files.shown(path).display().to_string()).collect();
        Self { paths, as_values }
    }
}
