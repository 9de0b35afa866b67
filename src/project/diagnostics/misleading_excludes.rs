//! Finds `exclude` patterns that were written as if for `.gitignore`, and so don't do what they appear to.

use crate::config::{Globs, Located, WrittenGlob};
use crate::db::AllEntries;
use crate::project::Project;
use crate::span::Span;
use crate::text::PathText;
use std::collections::BTreeSet;
use std::path::Path;

/// An `exclude` pattern that probably has less effect than its author expects.
pub(crate) struct MisleadingExclude {
    pattern: String,
    /// Where the pattern was written, as it appears in a message.
    origin: String,
    problem: ExcludeProblem,
}

enum ExcludeProblem {
    /// The pattern starts with `!`, which negates nothing.
    Negation,
    /// The pattern has no inner `/` and matches nothing at the top level, but it would match this deeper path.
    OnlyMatchesDeeper { example: String },
}

impl MisleadingExclude {
    pub(crate) fn message(&self) -> String {
        let Self { pattern, origin, problem } = self;
        match problem {
            ExcludeProblem::Negation => {
                format!(
                    "`{pattern}` in `{origin}` cannot bring back excluded files: `!` has no special meaning"
                )
            }
            ExcludeProblem::OnlyMatchesDeeper { example } => {
                format!(
                    "`{pattern}` in `{origin}` only applies to the top level, so it does not exclude `{example}`"
                )
            }
        }
    }

    pub(crate) fn help(&self) -> String {
        let pattern = &self.pattern;
        match self.problem {
            ExcludeProblem::Negation => "remove it, and list only the paths to skip".to_owned(),
            ExcludeProblem::OnlyMatchesDeeper { .. } => {
                format!(
                    "write `**/{pattern}` to match at any depth, or `./{pattern}` for the top level only"
                )
            }
        }
    }
}

impl Project {
    /// Returns the misleading patterns in `--exclude` and in the configurations of this run.
    pub(crate) fn misleading_excludes(&self) -> Vec<MisleadingExclude> {
        let finder = &self.workspace.finder;
        let current_directory = finder.absolute(Path::new("."));
        let configs = finder.loaded_configs();

        // A set, because each configuration repeats the flags and the patterns of the file that it extends.
        let mut globs: BTreeSet<WrittenGlob<'_>> =
            self.scope.options.config_flags.exclude.as_written(&current_directory).collect();
        for config in &configs {
            globs.extend(config.settings.exclude.as_written(&config.directory));
        }

        let mut misleading = Vec::new();
        for glob in globs {
            let problem = if glob.pattern.starts_with('!') {
                ExcludeProblem::Negation
            } else if let Some(example) = self.find_deeper_match(glob) {
                ExcludeProblem::OnlyMatchesDeeper { example }
            } else {
                continue;
            };

            let origin = glob.file.map_or_else(|| "--exclude".to_owned(), PathText::with_slashes);
            misleading.push(MisleadingExclude {
                pattern: glob.pattern.to_owned(),
                origin,
                problem,
            });
        }
        misleading
    }

    /// Returns a path in this run that a pattern without a `/` would exclude if it applied at any depth. Returns `None`
    /// if the pattern already has an effect, or if the run covers too little to tell.
    fn find_deeper_match(&self, glob: WrittenGlob<'_>) -> Option<String> {
        let files = self.workspace.files();
        let base = files.real_path(glob.base);
        let is_full_run = self.scope.changed.is_none() && self.scope.is_searched(&base);
        if glob.pattern.trim_end_matches('/').contains('/') || !is_full_run {
            return None;
        }

        let pattern = Located { value: glob.pattern.to_owned(), span: Span::default() };
        let matcher = Globs::new(vec![pattern]).ok()?;
        let AllEntries(top_level) = &*files.get(&base);
        if top_level.keys().any(|name| matcher.matches(name.as_ref())) {
            return None;
        }

        self.files.iter().find_map(|file| {
            let relative = file.key.strip_prefix(&base).ok()?;
            let first_match = relative
                .ancestors()
                .filter(|path| path.file_name().is_some_and(|name| matcher.matches(name.as_ref())))
                .last()?;

            // The pattern doesn't reach files that have an independent configuration.
            let config = &file.entry.config;
            let mut in_effect = config.settings.exclude.as_written(&config.directory);
            in_effect.any(|other| other == glob).then(|| files.shown_name(&base.join(first_match)))
        })
    }
}
