//! The files of `--report`, each with the diagnostics of a run in its own format.
//!
//! A report is first written to an unnamed file and copied to its path at the end of the run. An
//! interrupted run leaves an old report unchanged.

use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use crate::project::catalog::CustomLint;
use crate::report::{Counts, Format, ReportedFile, Reporter, Root, Style, UncheckedParts, order};
use crate::source::describe_io_error;
use crate::source::temp_file::{directory_of, write_whole};
use crate::text::PathText;
use clap::ValueEnum;
use std::fs::{self, File, OpenOptions};
use std::io::{self, BufWriter, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A value of `--report`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ReportRequest {
    pub(super) format: Format,
    path: PathBuf,
}

impl ReportRequest {
    /// Parses `FORMAT=FILE`.
    pub(super) fn parse(value: &str) -> Result<Self, String> {
        let Some((name, path)) = value.split_once('=') else {
            return Err(format!("expected FORMAT=FILE, where FORMAT is one of {}", format_names()));
        };
        let Ok(format) = Format::from_str(name, false) else {
            return Err(format!("unknown format `{name}`: expected one of {}", format_names()));
        };

        match path {
            "" => Err(format!("missing file name after `{name}=`")),
            "-" => Err(format!("use `--format {name}` to write to standard output")),
            _ => Ok(Self { format, path: path.into() }),
        }
    }
}

/// Returns the names of all formats, separated by commas.
fn format_names() -> String {
    let names: Vec<_> = Format::value_variants()
        .iter()
        .filter_map(ValueEnum::to_possible_value)
        .map(|format| format.get_name().to_owned())
        .collect();
    names.join(", ")
}

/// The report files of a run. If one of them cannot be written, the others still are.
#[derive(Default)]
pub(super) struct ReportFiles {
    files: Vec<ReportFile>,
}

impl ReportFiles {
    /// Creates the reports about the files at `inputs`. If the requests are invalid, returns the exit status.
    pub(super) fn begin<'p>(
        requests: &[ReportRequest],
        inputs: impl Iterator<Item = &'p Path>,
        root: &Root,
        custom_lints: &[Arc<CustomLint>],
        output: &mut CommandOutput,
    ) -> Result<Self, Status> {
        if let Some(path) = find_repeated_file(requests) {
            let message = format!("cannot write two reports to `{}`", path.with_slashes());
            return Err(output.usage_error(&message));
        }
        if let Some(path) = find_replaced_input(requests, inputs) {
            let path = path.with_slashes();
            return Err(output.usage_error(&format!(
                "cannot write a report to `{path}`: it is one of the files to check"
            )));
        }

        let files = requests
            .iter()
            .map(|request| ReportFile::begin(request, root, custom_lints, output))
            .collect();
        Ok(Self { files })
    }

    pub(super) fn has_format(&self, format: Format) -> bool {
        self.files.iter().any(|file| file.format == format)
    }

    /// Writes the diagnostics of files to each report.
    pub(super) fn write(&mut self, reports: &[ReportedFile<'_>], output: &mut CommandOutput) {
        for file in &mut self.files {
            let result = match file.format {
                Format::Text => file.write(&order::for_log(reports.to_vec())),
                Format::Github => file.write(&order::for_annotations(reports.to_vec())),
                _ => file.write(reports),
            };

            if let Err(error) = result {
                file.target = ReportTarget::Failed;
                report_failure(&file.path, &error, output);
            }
        }
    }

    /// Writes the end of each report, and returns the exit status.
    pub(super) fn end(
        self,
        counts: &Counts,
        not_checked: UncheckedParts<'_>,
        output: &mut CommandOutput,
    ) -> Status {
        let mut status = Status::Success;
        for ReportFile { path, reporter, target, .. } in self.files {
            if matches!(target, ReportTarget::Failed) {
                status = Status::Io;
            } else if let Err(error) = target.finish(&reporter.end_with(counts, not_checked)) {
                report_failure(&path, &error, output);
                status = Status::Io;
            }
        }
        status
    }
}

struct ReportFile {
    /// The path, as the user has given it.
    path: PathBuf,
    format: Format,
    reporter: Reporter,
    target: ReportTarget,
}

impl ReportFile {
    /// Opens the file, and writes the start of the report.
    fn begin(
        request: &ReportRequest,
        root: &Root,
        custom_lints: &[Arc<CustomLint>],
        output: &mut CommandOutput,
    ) -> Self {
        let reporter = Reporter::new(request.format, Style::default()).rooted(root.clone());
        let opened = ReportTarget::open(&request.path).and_then(|mut target| {
            target.write(&reporter.begin_with(custom_lints))?;
            Ok(target)
        });

        let target = opened.unwrap_or_else(|error| {
            report_failure(&request.path, &error, output);
            ReportTarget::Failed
        });
        Self { path: request.path.clone(), format: request.format, reporter, target }
    }

    fn write(&mut self, reports: &[ReportedFile<'_>]) -> io::Result<()> {
        for report in reports {
            self.target.write(&self.reporter.file(report))?;
        }
        Ok(())
    }
}

fn report_failure(path: &Path, error: &io::Error, output: &mut CommandOutput) {
    output.error(&format!(
        "cannot write the report `{}`: {}",
        path.with_slashes(),
        describe_io_error(error)
    ));
}

/// Where the text of a report goes during the run.
enum ReportTarget {
    /// An unnamed temporary file, which is copied to `destination` at the end.
    Temporary { file: BufWriter<File>, destination: PathBuf },
    /// A file that cannot be replaced, such as a pipe.
    Special { file: BufWriter<File> },
    /// Writing has failed, which was reported.
    Failed,
}

impl ReportTarget {
    fn open(path: &Path) -> io::Result<Self> {
        let destination = match fs::metadata(path) {
            // If the path is a symlink, its target is replaced.
            Ok(metadata) if metadata.is_file() => fs::canonicalize(path)?,
            Ok(_) => {
                let file = OpenOptions::new().write(true).open(path)?;
                return Ok(Self::Special { file: BufWriter::new(file) });
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => path.to_owned(),
            Err(error) => return Err(error),
        };

        let directory = directory_of(&destination);
        match tempfile::tempfile_in(directory) {
            Ok(file) => Ok(Self::Temporary { file: BufWriter::new(file), destination }),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                let message = format!("directory `{}` does not exist", directory.with_slashes());
                Err(io::Error::new(error.kind(), message))
            }
            // The full message would contain the name of the temporary file.
            Err(error) => Err(error.kind().into()),
        }
    }

    fn write(&mut self, text: &str) -> io::Result<()> {
        match self {
            Self::Temporary { file, .. } | Self::Special { file } => {
                file.write_all(text.as_bytes())
            }
            Self::Failed => Ok(()),
        }
    }

    /// Writes the end of the text, and copies the file to its path.
    fn finish(mut self, text: &str) -> io::Result<()> {
        self.write(text)?;
        match self {
            Self::Temporary { file, destination } => {
                let mut file = file.into_inner().map_err(io::IntoInnerError::into_error)?;
                file.rewind()?;
                write_whole(&destination, true, |copy| io::copy(&mut file, copy).map(drop))
            }
            Self::Special { mut file } => file.flush(),
            Self::Failed => Ok(()),
        }
    }
}

/// Returns the first path that refers to the same file as an earlier request.
fn find_repeated_file(requests: &[ReportRequest]) -> Option<&Path> {
    let mut real_paths: Vec<PathBuf> = Vec::new();
    for request in requests {
        let real_path = resolve_symlinks(&request.path);
        if real_paths.contains(&real_path) {
            return Some(&request.path);
        }
        real_paths.push(real_path);
    }
    None
}

/// Returns the path of the first report that would replace one of the files that are checked.
fn find_replaced_input<'r, 'p>(
    requests: &'r [ReportRequest],
    inputs: impl Iterator<Item = &'p Path>,
) -> Option<&'r Path> {
    if requests.is_empty() {
        return None;
    }

    for input in inputs {
        for ReportRequest { path, .. } in requests {
            if path.file_name() == input.file_name()
                && resolve_symlinks(path) == resolve_symlinks(input)
            {
                return Some(path);
            }
        }
    }
    None
}

/// Resolves the symlinks in `path`. If the file does not exist yet, only its directory is resolved.
fn resolve_symlinks(path: &Path) -> PathBuf {
    if let Ok(real_path) = fs::canonicalize(path) {
        return real_path;
    }
    if let Ok(directory) = fs::canonicalize(directory_of(path))
        && let Some(name) = path.file_name()
    {
        return directory.join(name);
    }
    path.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn report_consists_of_format_and_file() {
        let request = ReportRequest::parse("sarif=out/a=b.sarif").unwrap();
        assert_eq!((request.format, request.path), (Format::Sarif, "out/a=b.sarif".into()));
    }

    #[test]
    fn invalid_report_is_rejected_with_a_help() {
        for (value, part) in [
            ("sarif", "expected FORMAT=FILE"),
            ("sarf=a", "unknown format `sarf`: expected one of text, concise, json, sarif, github"),
            ("json=", "missing file name after `json=`"),
            ("json=-", "use `--format json` to write to standard output"),
        ] {
            let message = ReportRequest::parse(value).unwrap_err();
            assert!(message.contains(part), "{value}: {message}");
        }
    }

    #[test]
    fn two_names_of_one_file_are_detected() {
        let request = |path: &str| ReportRequest { format: Format::Json, path: path.into() };
        assert!(find_repeated_file(&[request("a"), request("src/../a")]).is_some());
        assert!(
            find_repeated_file(&[request("Cargo.toml"), request("src/../Cargo.toml")]).is_some()
        );
        assert!(find_repeated_file(&[request("a"), request("b"), request("src/a")]).is_none());
    }
}
