//! The files of `--report`, each with the diagnostics of a run in its own format.
//!
//! A report is first written to an unnamed file and copied to its path at the end of the run. An
//! interrupted run leaves an old report unchanged.

use super::output::Output;
use super::status::Status;
use crate::lint_files::custom::CustomLint;
use crate::report::order::by_importance;
use crate::report::{Counts, FileReport, NotChecked, OutputFormat, Reporter, Root, Style};
use crate::source::sentence;
use crate::source::temp_file::{directory_of, write_whole};
use clap::ValueEnum;
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufWriter, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A value of `--report`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Wanted {
    pub(super) format: OutputFormat,
    path: PathBuf,
}

/// Parses a value of `--report`, `FORMAT=FILE`.
pub(super) fn wanted(value: &str) -> Result<Wanted, String> {
    let known = OutputFormat::value_variants().iter().filter_map(ValueEnum::to_possible_value);
    let names = known.map(|known| known.get_name().to_owned()).collect::<Vec<_>>().join(", ");
    let Some((name, path)) = value.split_once('=') else {
        return Err(format!("expected FORMAT=FILE, where FORMAT is one of {names}"));
    };
    let Ok(format) = OutputFormat::from_str(name, false) else {
        return Err(format!("unknown format `{name}`: expected one of {names}"));
    };
    match path {
        "" => Err(format!("missing file name after `{name}=`")),
        "-" => Err(format!("use `--format {name}` to write to standard output")),
        _ => Ok(Wanted { format, path: path.into() }),
    }
}

/// The report files of a run.
#[derive(Default)]
pub(super) struct Reports {
    files: Vec<ReportFile>,
    pub(super) has_sarif: bool,
}

struct ReportFile {
    path: PathBuf,
    format: OutputFormat,
    reporter: Reporter,
    target: Target,
}

enum Target {
    /// An unnamed temporary file, which is copied to the path at the end.
    New(BufWriter<File>, PathBuf),
    /// A file that cannot be replaced, such as a pipe.
    Special(BufWriter<File>),
    /// Writing has failed, which was reported.
    Failed,
}

impl Reports {
    /// Creates the reports. If the arguments are invalid, returns the exit status. If a report
    /// cannot be written, the others still are.
    pub(super) fn begin<'p>(
        wanted: &[Wanted],
        inputs: impl Iterator<Item = &'p Path>,
        root: &Root,
        custom: &[Arc<CustomLint>],
        output: &mut Output,
    ) -> Result<Self, Status> {
        if let Some(path) = named_twice(wanted) {
            let message = format!("cannot write two reports to `{}`", path.display());
            return Err(output.usage_error(&message));
        }
        if let Some(path) = first_input(wanted, inputs) {
            let path = path.display();
            return Err(output.usage_error(&format!(
                "cannot write a report to `{path}`: it is one of the files to check"
            )));
        }

        let mut reports = Self::default();
        for Wanted { format, path } in wanted {
            reports.has_sarif |= *format == OutputFormat::Sarif;
            let reporter = Reporter::of(*format, Style::default()).rooted(root.clone());
            let target = Target::open(path).and_then(|mut target| {
                target.write(&reporter.begin_with(custom))?;
                Ok(target)
            });
            let target = target.unwrap_or_else(|error| {
                report_failure(path, &error, output);
                Target::Failed
            });
            reports.files.push(ReportFile {
                path: path.clone(),
                format: *format,
                reporter,
                target,
            });
        }
        Ok(reports)
    }

    /// Writes the diagnostics of files.
    pub(super) fn write(&mut self, reports: &[FileReport<'_>], output: &mut Output) {
        for file in &mut self.files {
            let sorted =
                (file.format == OutputFormat::Text).then(|| by_importance(reports.to_vec()));
            let written = sorted.as_deref().unwrap_or(reports).iter().try_for_each(|report| {
                let text = file.reporter.file(report);
                file.target.write(&text)
            });
            if let Err(error) = written {
                file.target = Target::Failed;
                report_failure(&file.path, &error, output);
            }
        }
    }

    /// Writes the end of each report, and returns the exit status.
    pub(super) fn end(
        self,
        counts: &Counts,
        not_checked: NotChecked<'_>,
        output: &mut Output,
    ) -> Status {
        let mut failed = false;
        for ReportFile { path, reporter, target, .. } in self.files {
            failed |= matches!(target, Target::Failed);
            if let Err(error) = target.finish(&reporter.end_with(counts, not_checked)) {
                report_failure(&path, &error, output);
                failed = true;
            }
        }
        if failed { Status::Io } else { Status::Success }
    }
}

fn report_failure(path: &Path, error: &io::Error, output: &mut Output) {
    output.error(&format!("cannot write the report `{}`: {}", path.display(), sentence(error)));
}

impl Target {
    fn open(path: &Path) -> io::Result<Self> {
        let place = match fs::metadata(path) {
            // If the path is a symlink, its target is replaced.
            Ok(metadata) if metadata.is_file() => fs::canonicalize(path)?,
            Ok(_) => {
                let file = OpenOptions::new().write(true).open(path)?;
                return Ok(Self::Special(BufWriter::new(file)));
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => path.to_owned(),
            Err(error) => return Err(error),
        };

        let directory = directory_of(&place);
        match tempfile::tempfile_in(directory) {
            Ok(file) => Ok(Self::New(BufWriter::new(file), place)),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                let message = format!("directory `{}` does not exist", directory.display());
                Err(io::Error::new(error.kind(), message))
            }
            // The full message would contain the name of the temporary file.
            Err(error) => Err(error.kind().into()),
        }
    }

    fn write(&mut self, text: &str) -> io::Result<()> {
        match self {
            Self::New(file, _) | Self::Special(file) => file.write_all(text.as_bytes()),
            Self::Failed => Ok(()),
        }
    }

    /// Writes the end of the text, and copies the file to its path.
    fn finish(mut self, text: &str) -> io::Result<()> {
        self.write(text)?;
        match self {
            Self::New(file, path) => {
                let mut file = file.into_inner().map_err(io::IntoInnerError::into_error)?;
                file.rewind()?;
                write_whole(&path, true, |new| io::copy(&mut file, new).map(drop))
            }
            Self::Special(mut file) => file.flush(),
            Self::Failed => Ok(()),
        }
    }
}

/// Returns the first path that refers to the same file as another one in `reports`.
fn named_twice(reports: &[Wanted]) -> Option<&Path> {
    let mut places: Vec<PathBuf> = Vec::new();
    for Wanted { path, .. } in reports {
        let place = place(path);
        if places.contains(&place) {
            return Some(path);
        }
        places.push(place);
    }
    None
}

/// Returns the first report that would replace one of the files that are checked.
fn first_input<'w, 'p>(
    reports: &'w [Wanted],
    mut inputs: impl Iterator<Item = &'p Path>,
) -> Option<&'w Path> {
    if reports.is_empty() {
        return None;
    }
    inputs.find_map(|input| {
        let same_name = reports.iter().filter(|w| w.path.file_name() == input.file_name());
        same_name.map(|wanted| &*wanted.path).find(|path| place(path) == place(input))
    })
}

/// Resolves the symlinks in `path`, as far as it exists.
fn place(path: &Path) -> PathBuf {
    let parent = fs::canonicalize(directory_of(path));
    fs::canonicalize(path).unwrap_or_else(|_| match (parent, path.file_name()) {
        (Ok(parent), Some(name)) => parent.join(name),
        _ => path.to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn report_consists_of_format_and_file() {
        let wanted = wanted("sarif=out/a=b.sarif").unwrap();
        assert_eq!((wanted.format, wanted.path), (OutputFormat::Sarif, "out/a=b.sarif".into()));
    }

    #[test]
    fn invalid_report_is_rejected_with_a_help() {
        for (value, part) in [
            ("sarif", "expected FORMAT=FILE"),
            ("sarf=a", "unknown format `sarf`: expected one of text, concise, json, sarif, github"),
            ("json=", "missing file name after `json=`"),
            ("json=-", "use `--format json` to write to standard output"),
        ] {
            let message = wanted(value).unwrap_err();
            assert!(message.contains(part), "{value}: {message}");
        }
    }

    #[test]
    fn two_names_of_one_file_are_detected() {
        let wanted = |path: &str| Wanted { format: OutputFormat::Json, path: path.into() };
        assert!(named_twice(&[wanted("a"), wanted("src/../a")]).is_some());
        assert!(named_twice(&[wanted("Cargo.toml"), wanted("src/../Cargo.toml")]).is_some());
        assert!(named_twice(&[wanted("a"), wanted("b"), wanted("src/a")]).is_none());
    }
}
