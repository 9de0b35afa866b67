//! Requested files that are neither checked nor formatted.

use super::{FilePurpose, ProjectFile};
use crate::db::Workspace;
use crate::diagnostic::omission::SkipCause;
use crate::diagnostic::{Diagnostic, Level};
use crate::languages::interface::Loading;
use crate::lint::Directives;
use crate::lint::settings::FileLintSettings;
use crate::messages::{skipped_file, syntax_error};
use crate::project::Project;
use crate::project::discovery::RunScope;
use crate::project::not_hcl::target_of_link_stub;
use crate::project::results::checked_file::{FileCheck, SingleCheck};
use crate::project::stored_baseline::is_recorded_as_skipped;
use crate::project::usage::usage_of;
use crate::syntax::hcl1;
use std::path::PathBuf;

/// The reason for skipping a file, and the level at which that is reported.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FileSkip {
    pub(crate) cause: SkipCause,
    /// The level of `skipped-file`; [`Level::Allow`] if it is not reported.
    pub(crate) level: Level,
}

/// A file that is left alone, like a template or a file that Terraform embeds.
#[derive(Debug)]
pub struct SkippedFile {
    /// The path, as it is shown.
    pub path: PathBuf,
    pub(crate) skip: FileSkip,
}

impl SkippedFile {
    /// Returns why the file is skipped, as in "it is a template".
    pub fn reason(&self) -> String {
        format!("it {}", self.skip.cause)
    }
}

impl FileSkip {
    /// Returns how a file is skipped for `cause`. `directives` are the suppressions in it.
    ///
    /// Returns `None` if the cause is only a guess, and the file has to be checked anyway.
    pub(crate) fn for_cause(
        file: &ProjectFile,
        cause: SkipCause,
        directives: &Directives,
        scope: &RunScope,
        workspace: &Workspace,
    ) -> Option<Self> {
        if cause.is_guess() && file.is_named_by_user(scope, workspace) {
            return None;
        }
        if matches!(cause, SkipCause::Slips { .. }) && !is_accepted(file, cause, scope, workspace) {
            return None;
        }

        let settings = FileLintSettings::of(&file.key, &file.entry.config, workspace.files());
        let is_reported = settings.reported.has(skipped_file::NAME)
            && !is_suppressed(cause, directives, &settings);
        let level = if is_reported {
            settings.levels.level(skipped_file::NAME).as_reported()
        } else {
            Level::Allow
        };
        Some(Self { cause, level })
    }
}

/// Checks whether the user has accepted that a file is skipped: by allowing the lint, or through the baseline.
fn is_accepted(
    file: &ProjectFile,
    cause: SkipCause,
    scope: &RunScope,
    workspace: &Workspace,
) -> bool {
    let files = workspace.files();
    let FileCheck { settings, directives, .. } = &*files.get::<SingleCheck>(&file.key).file_check;

    settings.is_turned_off(skipped_file::NAME, files)
        || is_suppressed(cause, directives, settings)
        || (!scope.options.ignores_baseline && is_recorded_as_skipped(&file.key, files))
}

fn is_suppressed(cause: SkipCause, directives: &Directives, settings: &FileLintSettings) -> bool {
    let (remaining, _) =
        directives.suppress(vec![skipped_file::skipped(cause)], &settings.levels, |_| false);
    remaining.is_empty()
}

impl ProjectFile {
    /// Checks whether the user has typed the file's name. Hooks and editors pass on whatever file they get.
    fn is_named_by_user(&self, scope: &RunScope, workspace: &Workspace) -> bool {
        self.entry.named && !scope.is_list_of_changes() && !workspace.is_in_editor()
    }

    /// Checks whether neither the formatter nor a fix may change the file, because other code embeds it and the user
    /// hasn't asked for it. This searches the repository, so only ask about a file that would change.
    pub(in crate::project) fn is_kept_for_embedding(&self, project: &Project) -> bool {
        let Project { scope, workspace, .. } = project;
        let config = &self.entry.config;

        // If such a file is a template, `SkipCandidate` protects its placeholders.
        !self.entry.file_type.language().stays_code()
            && !self.is_named_by_user(scope, workspace)
            && !config.settings.include.matches_by_name(config.for_globs(&self.key))
            && usage_of(&self.key, workspace.files()).is_some()
    }

    /// Checks whether `skipped-file` is allowed for the file, so that no run needs to say that it's left alone.
    pub(in crate::project) fn accepts_skipping(&self, project: &Project) -> bool {
        let files = project.workspace.files();
        FileLintSettings::of(&self.key, &self.entry.config, files)
            .is_turned_off(skipped_file::NAME, files)
    }

    /// Improves the helps of the syntax `errors` in the file's `text` with what is known about the file as a whole.
    /// `overruled` is the cause for skipping it, which was only a guess.
    pub(in crate::project) fn explain_syntax_errors<'d>(
        &self,
        mut errors: impl Iterator<Item = &'d mut Diagnostic>,
        text: &str,
        overruled: Option<SkipCause>,
        project: &Project,
    ) {
        let Some(first) = errors.next() else { return };

        if let Some(target) = target_of_link_stub(&self.key, text, project.workspace.files()) {
            first.help = Some(syntax_error::link_stub_help(target));
            return;
        }

        if let FilePurpose::Ignored(loading) = self.purpose {
            first.help.get_or_insert_with(|| match loading {
                Loading::Certain => {
                    syntax_error::ignored_file_help(self.entry.file_type.language().program())
                }
                Loading::OnRequest => syntax_error::IGNORED_ENVIRONMENT_HELP.into(),
            });
            return;
        }

        // The usual help, like writing `%%{`, can change what a program reads in HCL 1.
        if matches!(overruled, Some(SkipCause::Hcl1 { .. })) && hcl1::is_for_known_program(text) {
            first.help = Some(syntax_error::HCL1_HELP.into());
            errors.for_each(|error| error.help = None);
            return;
        }

        // Excluding a file has no effect on a run that names it.
        if matches!(overruled, Some(SkipCause::Slips { .. }))
            && !self.is_named_by_user(&project.scope, &project.workspace)
        {
            first.help = Some(syntax_error::with_hcl1_note(first.help.as_deref()));
        }
    }
}
