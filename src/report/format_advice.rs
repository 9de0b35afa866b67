//! The command that a failed format check suggests. It formats as the check would, and no file that the check left out.

use crate::quoting::{as_argument, quote_for_shell};
use crate::text::{counted, listed};

/// Maximum number of paths that a suggested command repeats.
pub(crate) const MAX_REPEATED_PATHS: usize = 5;

/// What a suggested command needs to know about the run.
#[derive(Clone, Default)]
pub(crate) struct FormatAdvice {
    /// The flags that affect the result.
    pub(crate) flags: Vec<String>,
    /// Whether the command also needs a setting that can't be shown.
    pub(crate) omits_settings: bool,
    pub(crate) files: SuggestedFiles,
    /// Whether flags have turned off lints. `rf check --fix` without them would apply unwanted fixes.
    pub(crate) has_lint_flags: bool,
}

/// How a suggested command selects its files.
#[derive(Clone)]
pub(crate) enum SuggestedFiles {
    /// With the paths of the run, and the flags that filter them.
    Arguments(Vec<String>),
    /// By the path of the unformatted file. A list of changes can have deleted files, and any other format.
    OneByOne,
    /// It can't be spelled out, so this phrase describes it.
    Described(String),
    /// There is no command: the run has just tried to write the files.
    None,
}

impl Default for SuggestedFiles {
    fn default() -> Self {
        Self::Arguments(Vec::new())
    }
}

/// An unformatted file, with its path as it is shown.
#[derive(Clone, Copy)]
pub(crate) enum UnformattedFile<'a> {
    Requested(&'a str),
    /// It's only checked because of a change, and never written.
    Affected(&'a str),
    /// It leads out of the searched directories, and is never written.
    Symlink {
        target: &'a str,
    },
}

impl FormatAdvice {
    /// Returns the help of `rf check` for a file.
    pub(crate) fn help(&self, file: UnformattedFile<'_>) -> Option<String> {
        let commands: &[&str] =
            if self.has_lint_flags { &["rf fmt"] } else { &["rf check --fix", "rf fmt"] };

        match file {
            UnformattedFile::Requested(path) => self.suggest_for_run(commands, &[path]),
            UnformattedFile::Affected(path) => Some(self.suggest_for_paths(&["rf fmt"], &[path])),
            UnformattedFile::Symlink { target } => {
                let command = self.suggest_for_paths(&["rf fmt"], &[target]);
                Some(format!("this is a symlink to a file outside the given paths; {command}"))
            }
        }
    }

    /// Returns a sentence such as "2 files are not formatted; run `rf fmt`".
    pub(crate) fn summary(&self, paths: &[String]) -> String {
        let verb = if paths.len() == 1 { "is" } else { "are" };
        let problem = format!("{} {verb} not formatted", counted(paths.len(), "file"));
        match self.suggest_for_run(&["rf fmt"], paths) {
            Some(command) => format!("{problem}; {command}"),
            None => problem,
        }
    }

    /// Like [`Self::summary`], for the `targets` of symlinks that lead out of the searched directories.
    pub(crate) fn summary_of_symlinks(&self, targets: &[String]) -> String {
        let problem = match targets.len() {
            1 => "1 symlink leads to an unformatted file".to_owned(),
            count => format!("{count} symlinks lead to unformatted files"),
        };
        format!(
            "{problem} outside the given paths; {}",
            self.suggest_for_paths(&["rf fmt"], targets)
        )
    }

    /// Suggests `commands` for the files of the run, among which `paths` are unformatted.
    fn suggest_for_run(&self, commands: &[&str], paths: &[impl AsRef<str>]) -> Option<String> {
        match &self.files {
            SuggestedFiles::Arguments(arguments) => Some(self.suggest(commands, arguments)),
            SuggestedFiles::OneByOne => Some(self.suggest_for_paths(commands, paths)),
            SuggestedFiles::Described(phrase) => Some(phrase.clone()),
            SuggestedFiles::None => None,
        }
    }

    fn suggest_for_paths(&self, commands: &[&str], paths: &[impl AsRef<str>]) -> String {
        if paths.len() > MAX_REPEATED_PATHS {
            return format!("{} on {}", self.suggest(commands, &[]), listed(paths, "and"));
        }
        self.suggest(
            commands,
            &paths.iter().map(|path| as_argument(path.as_ref())).collect::<Vec<_>>(),
        )
    }

    /// Returns a phrase like "run `rf fmt --canonical envs`", which offers each of the `commands`.
    fn suggest(&self, commands: &[&str], arguments: &[String]) -> String {
        let words = self.flags.iter().chain(arguments);
        let words: String =
            words.flat_map(|word| [" ".to_owned(), quote_for_shell(word)]).collect();

        let commands: Vec<String> =
            commands.iter().map(|command| format!("`{command}{words}`")).collect();
        let rest = if self.omits_settings { " with your other settings" } else { "" };
        format!("run {}{rest}", commands.join(" or "))
    }
}
