//! `--var-file`, `--var` and `--workspace`, which describe one environment.

use crate::project::terraform::environments::{DeclaredEnvironment, ValueSource};
use crate::project::terraform::environments::{check_variable_file, parse_variable};
use crate::source::spelling::PathSpeller;
use clap::builder::NonEmptyStringValueParser;
use clap::{ArgMatches, Args};
use std::collections::BTreeMap;
use std::path::PathBuf;

#[derive(Args, Debug)]
pub(crate) struct EnvironmentFlags {
    /// Evaluate root modules with this variable file instead of their environments (repeatable)
    #[arg(long, value_name = "FILE")]
    var_file: Vec<PathBuf>,

    /// Set a root module variable; the last --var or --var-file wins
    ///
    /// The value is parsed the same way Terraform parses it, and is redacted in diagnostics.
    #[arg(long, value_name = "NAME=VALUE")]
    var: Vec<String>,

    /// Evaluate root modules with this value of `terraform.workspace`
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    workspace: Option<String>,
}

impl EnvironmentFlags {
    /// Returns the names that `--var` sets.
    pub(crate) fn variable_names(&self) -> impl Iterator<Item = &str> {
        self.var.iter().filter_map(|assignment| Some(assignment.split_once('=')?.0))
    }

    /// Returns the environment, if any flag is given. `matches` has the order of the flags.
    pub(crate) fn to_environment(
        &self,
        matches: &ArgMatches,
    ) -> Result<Option<DeclaredEnvironment>, String> {
        let sources = self.value_sources(matches)?;
        if sources.is_empty() && self.workspace.is_none() {
            return Ok(None);
        }

        Ok(Some(DeclaredEnvironment {
            name: "command line".to_owned(),
            location: None,
            sources,
            workspace: self.workspace.clone(),
            has_secret_variables: true,
        }))
    }

    /// Returns the values of `--var-file` and `--var` in the order of the command line.
    fn value_sources(&self, matches: &ArgMatches) -> Result<Vec<ValueSource>, String> {
        let positions_of = |flag| matches.indices_of(flag).unwrap_or_default();
        let mut by_position = BTreeMap::new();

        for (position, path) in positions_of("var_file").zip(&self.var_file) {
            check_variable_file(path).map_err(|error| format!("invalid `--var-file`: {error}"))?;
            by_position.insert(position, ValueSource::File(PathSpeller::new().correct(path)));
        }

        for (position, assignment) in positions_of("var").zip(&self.var) {
            // This is not a value parser, since an error of clap would quote the secret.
            let variable = parse_variable(assignment)
                .ok_or("invalid `--var`: expected `NAME=VALUE`, such as `stage=prod`")?;
            by_position.insert(position, ValueSource::Variable(variable));
        }

        Ok(by_position.into_values().collect())
    }
}
