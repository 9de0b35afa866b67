//! `--var-file`, `--var` and `--workspace`, which describe one environment.

use crate::config::terraform::InlineVariable;
use crate::db::ParsedFile;
use crate::languages::FileType;
use crate::source::text::LineIndex;
use crate::source::{ReadErrorKind, Source};
use crate::terraform::environments::declared::{Environment, ValueSource};
use clap::builder::NonEmptyStringValueParser;
use clap::{ArgMatches, Args};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

#[derive(Args, Debug)]
pub(super) struct EnvironmentFlags {
    /// Evaluate root modules with this file of values, instead of their environments; can be repeated
    #[arg(long, value_name = "FILE")]
    var_file: Vec<PathBuf>,

    /// Set a variable of root modules; the last --var or --var-file wins
    ///
    /// The value is read as by Terraform. Diagnostics never show it.
    #[arg(long, value_name = "NAME=VALUE")]
    var: Vec<String>,

    /// Evaluate root modules with this value of `terraform.workspace`
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    workspace: Option<String>,
}

impl EnvironmentFlags {
    /// Returns the names that `--var` sets.
    pub(super) fn variables(&self) -> impl Iterator<Item = &str> {
        self.var.iter().filter_map(|assignment| Some(assignment.split_once('=')?.0))
    }

    /// Returns the environment, if any flag is given. `matches` has the order of the flags.
    pub(super) fn environment(&self, matches: &ArgMatches) -> Result<Option<Environment>, String> {
        let mut by_position = BTreeMap::new();
        for (position, path) in
            matches.indices_of("var_file").unwrap_or_default().zip(&self.var_file)
        {
            check_file(path).map_err(|error| format!("invalid `--var-file`: {error}"))?;
            by_position.insert(position, ValueSource::File(path.clone()));
        }
        for (position, text) in matches.indices_of("var").unwrap_or_default().zip(&self.var) {
            // An error of clap would quote the secret.
            let variable = parse_variable(text)
                .ok_or("invalid `--var`: expected `NAME=VALUE`, such as `stage=prod`")?;
            by_position.insert(position, ValueSource::Variable(variable));
        }

        if by_position.is_empty() && self.workspace.is_none() {
            return Ok(None);
        }
        Ok(Some(Environment {
            name: "command line".to_owned(),
            location: None,
            sources: by_position.into_values().collect(),
            workspace: self.workspace.clone(),
            has_secret_variables: true,
        }))
    }
}

/// Fails if a file cannot be read as HCL. It need not be among the checked files, which would report that.
fn check_file(path: &Path) -> Result<(), String> {
    let source = Source::read(path).map_err(|error| match error.kind {
        ReadErrorKind::NotRegular => {
            format!("{error}; save the values in a file, or pass them with `--var`")
        }
        _ => error.to_string(),
    })?;
    let parsed = ParsedFile::new(source.text.into(), FileType::of(path));

    // The message of a syntax error can quote a secret.
    let Some(error) = parsed.errors().next() else { return Ok(()) };
    let line = LineIndex::new(&parsed.text).position(error.span.start).line;
    Err(format!("`{}` has a syntax error in line {line}", path.display()))
}

pub(super) fn parse_variable(assignment: &str) -> Option<InlineVariable> {
    let (name, text) = assignment.split_once('=')?;
    let is_name = !name.is_empty() && !name.contains(char::is_whitespace);
    is_name.then(|| InlineVariable {
        name: name.to_owned(),
        text: text.to_owned(),
        is_expression: false,
    })
}
