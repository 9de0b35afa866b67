//! `rf providers`: lists the providers in use, and the options that select their schemas.

use super::args::{FileArgs, TextOrJson};
use super::files::{self, Input};
use super::output::Output;
use super::status::Status;
use super::table::{self, Align};
use crate::diagnostic::omission::SchemaLabel;
use crate::project::Project;
use crate::providers::{CORE, Fit, Options, Upgrade, Use};
use crate::report::logs;
use crate::text::on_one_line;
use crate::version::{Clause, Constraint, Operator};
use clap::Args;
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::PathBuf;

#[derive(Args, Debug)]
pub(super) struct SchemaOptions {
    /// Check providers against the output of `terraform providers schema -json`; can be repeated
    #[arg(long, value_name = "FILE")]
    provider_schemas: Vec<PathBuf>,

    /// Check against this version of a provider whatever is pinned, as in `aws=6`
    #[arg(long, value_name = "NAME=VERSION", value_delimiter = ',', value_parser = Upgrade::parse)]
    provider_version: Vec<Upgrade>,

    /// Do not use the built-in schemas of providers
    #[arg(long, conflicts_with = "provider_version")]
    no_builtin_providers: bool,
}

impl SchemaOptions {
    /// Applies the options to the input. On failure, returns the exit status.
    pub(super) fn apply(&self, mut input: Input, output: &mut Output) -> Result<Input, Status> {
        let exports = self.provider_schemas.clone();
        let upgrades = self.provider_version.clone();
        let options = Options { exports, upgrades, no_builtin: self.no_builtin_providers };
        if let Input::Files(project) | Input::Stdin(project) = &mut input
            && let Err(error) = project.load_providers(options)
        {
            return Err(output.usage_error(&error));
        }
        Ok(input)
    }
}

#[derive(Args, Debug)]
pub(super) struct ProvidersArgs {
    /// Output format; `json` also lists the directories
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: TextOrJson,

    /// Save the output of `terraform providers schema -json` in `.rf/providers`; `-` is standard input
    ///
    /// The versions are those in the lock file of PATH. Later runs find the files without configuration.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["format", "provider_schemas", "provider_version"])]
    save: Option<PathBuf>,

    #[command(flatten)]
    options: SchemaOptions,

    #[command(flatten)]
    files: FileArgs,
}

/// Runs the command.
pub(super) fn run(args: &ProvidersArgs) -> Status {
    let mut output = Output::new(args.files.color);
    if let Some(export) = &args.save {
        let status = super::save_schemas::run(export, &args.files, &mut output);
        return output.finish(status);
    }

    let input =
        files::open(&args.files, files::Paths::Requested, files::options(&args.files), &mut output);
    let status = match input.and_then(|input| args.options.apply(input, &mut output)) {
        Ok(Input::Files(project) | Input::Stdin(project)) => {
            list(&project, args.format, &mut output);
            if project.problems().is_empty() { Status::Success } else { Status::Io }
        }
        Ok(Input::Excluded(_)) => Status::Success,
        Ok(Input::Unreadable(_)) => Status::Io,
        Err(status) => status,
    };
    output.finish(status)
}

/// What the units in one row have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord, Serialize)]
struct Row {
    provider: String,
    versions: Vec<String>,
    schema: Option<String>,
    note: Option<String>,
}

impl From<Use> for Row {
    fn from(Use { address, versions, schema }: Use) -> Self {
        let mut versions: Vec<String> = versions.iter().map(written).collect();
        versions.sort();
        versions.dedup();

        let note = match &schema {
            Ok(schema) if schema.fit == Fit::Uncertain && address != CORE => {
                Some("mostly warnings, since the version in use can differ".to_owned())
            }
            Ok(schema) if schema.is_from_bindings() => {
                Some("from bindings, which lack new deprecations and rules".to_owned())
            }
            Ok(_) => None,
            Err(reason) => Some(reason.to_string()),
        };

        let schema = schema.ok().map(|schema| schema_column(&schema.label, &address));
        Self { provider: address, versions, schema, note }
    }
}

/// Names a schema in the row of the provider with this `address`, without repeating the address.
fn schema_column(label: &SchemaLabel, address: &str) -> String {
    // A variant has the schema of another provider, whose name remains.
    if label.address == address { label.source.to_string() } else { label.to_string() }
}

fn list(project: &Project, format: TextOrJson, output: &mut Output) {
    let mut units: BTreeMap<Row, Vec<String>> = BTreeMap::new();
    for (unit, used) in project.providers() {
        let unit =
            if unit.as_os_str().is_empty() { ".".into() } else { unit.display().to_string() };
        units.entry(used.into()).or_default().push(unit);
    }

    match format {
        TextOrJson::Json => {
            let rows = units.into_iter().map(|(row, directories)| {
                let mut row = json!(row);
                row["directories"] = json!(directories);
                row
            });
            output.print(logs::json(format!("{:#}\n", rows.collect::<Value>())));
        }
        TextOrJson::Text if units.is_empty() => output.note("no providers found"),
        TextOrJson::Text => print_table(units, output),
    }
}

fn print_table(units: BTreeMap<Row, Vec<String>>, output: &mut Output) {
    let is_complete = units.keys().all(|row| row.schema.is_some());
    let mut rows = vec![["provider", "version", "modules", "schema"].map(str::to_owned)];
    for (Row { provider, versions, schema, note }, directories) in units {
        let note = note.map(|note| format!(": {note}")).unwrap_or_default();
        let schema = schema.unwrap_or_else(|| "none".to_owned()) + &note;
        rows.push(
            [provider, versions.join(" or "), directories.len().to_string(), schema]
                .map(on_one_line),
        );
    }

    let aligns = [Align::Left, Align::Left, Align::Right, Align::Left];
    for line in table::lines(&rows, aligns, output.terminal_width()) {
        output.print(logs::line(&line) + "\n");
    }
    if !is_complete {
        output.note("to add schemas, run `terraform providers schema -json | rf providers --save -` in a root module");
    }
}

/// Formats a constraint without the lower bounds that its other clauses imply.
fn written(constraint: &Constraint) -> String {
    let all = &constraint.clauses;
    let is_lower = |clause: &&Clause| {
        !matches!(clause.operator, Operator::NotEqual | Operator::Less | Operator::LessOrEqual)
    };
    let floor = all.iter().filter(is_lower).map(|clause| &clause.version).max();
    let needed = all.iter().filter(|clause| {
        clause.operator != Operator::GreaterOrEqual || Some(&clause.version) == floor
    });

    if all.is_empty() {
        "any".to_owned()
    } else {
        needed.map(written_clause).collect::<Vec<_>>().join(", ")
    }
}

fn written_clause(Clause { operator, version, precision }: &Clause) -> String {
    let sign = match operator {
        Operator::Equal => return version.to_string(),
        Operator::NotEqual => "!=",
        Operator::Greater => ">",
        Operator::GreaterOrEqual => ">=",
        Operator::Less => "<",
        Operator::LessOrEqual => "<=",
        Operator::Pessimistic => "~>",
    };
    format!(
        "{sign} {}",
        version.to_string().splitn(3, '.').take(*precision).collect::<Vec<_>>().join(".")
    )
}
