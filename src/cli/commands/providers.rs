//! `rf providers`: lists the providers in use, and the options that select their schemas.

use super::save_schemas;
use crate::cli::args::{FileArgs, TextOrJson};
use crate::cli::files;
use crate::cli::files::{CommandInput, PathMeaning};
use crate::cli::output::table::Align;
use crate::cli::output::{CommandOutput, table};
use crate::cli::status::Status;
use crate::diagnostic::program::TerraformTool;
use crate::project::terraform::providers::{
    ProviderOptions, ProviderRow, ProviderSetup, ProviderUpgrade,
};
use crate::report::logs;
use crate::text::on_one_line;
use clap::Args;
use serde_json::json;
use std::path::PathBuf;

#[derive(Args, Debug)]
pub(super) struct ProviderFlags {
    /// Check providers against the output of `terraform providers schema -json` (repeatable)
    #[arg(long, value_name = "FILE")]
    provider_schemas: Vec<PathBuf>,

    /// Check against this provider version (`aws=6`) instead of the pinned one
    #[arg(long, value_name = "NAME=VERSION", value_delimiter = ',', value_parser = ProviderUpgrade::parse)]
    provider_version: Vec<ProviderUpgrade>,

    /// Don't use the built-in provider schemas
    #[arg(long, conflicts_with = "provider_version")]
    no_builtin_providers: bool,
}

impl ProviderFlags {
    /// Applies the options to the input. On failure, returns the exit status.
    pub(super) fn apply(
        &self,
        input: &mut CommandInput,
        output: &mut CommandOutput,
    ) -> Result<(), Status> {
        let Some(project) = input.project_mut() else { return Ok(()) };

        let options = ProviderOptions {
            exports: self.provider_schemas.clone(),
            upgrades: self.provider_version.clone(),
            no_builtin: self.no_builtin_providers,
        };
        project.load_providers(options).map_err(|error| output.usage_error(&error))
    }
}

#[derive(Args, Debug)]
pub(crate) struct ProvidersArgs {
    /// Output format; `json` also lists the directories
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: TextOrJson,

    /// Save the output of `terraform providers schema -json` in `.rf/providers`; `-` is standard input
    ///
    /// Versions are read from the lock file in PATH. Later runs pick up the saved files automatically.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["format", "provider_schemas", "provider_version"])]
    save: Option<PathBuf>,

    #[command(flatten)]
    options: ProviderFlags,

    #[command(flatten)]
    pub(in crate::cli) files: FileArgs,
}

/// Runs the command.
pub(crate) fn run(args: &ProvidersArgs) -> Status {
    let mut output = CommandOutput::new(args.files.color);
    let (Ok(status) | Err(status)) = try_run(args, &mut output);
    output.finish(status)
}

fn try_run(args: &ProvidersArgs, output: &mut CommandOutput) -> Result<Status, Status> {
    if let Some(export) = &args.save {
        return Ok(save_schemas::run(export, &args.files, output));
    }

    let options = files::options(&args.files);
    let mut input = files::open(&args.files, PathMeaning::Requested, options, output)?;
    args.options.apply(&mut input, output)?;

    if let Some(project) = input.project() {
        let providers = project.provider_rows();
        match args.format {
            TextOrJson::Json => output.print(logs::json(format!("{:#}\n", json!(providers)))),
            TextOrJson::Text if providers.is_empty() => output.note("no providers found"),
            TextOrJson::Text => print_table(&providers, project.program(), output),
        }
    }
    Ok(input.read_status())
}

fn print_table(providers: &[ProviderRow], program: TerraformTool, output: &mut CommandOutput) {
    let mut rows = vec![["provider", "version", "modules", "schema"].map(str::to_owned)];
    rows.extend(providers.iter().map(table_cells));

    let aligns = [Align::Left, Align::Left, Align::Right, Align::Left];
    for line in table::lines(&rows, aligns, output.terminal_width()) {
        output.print_line(&line);
    }

    if providers.iter().any(|row| row.setup.schema.is_none()) {
        let program = program.command();
        output.note(&format!("to add schemas, run `{program} providers schema -json | rf providers --save -` in a root module"));
    }
}

fn table_cells(row: &ProviderRow) -> [String; 4] {
    let ProviderSetup { provider, versions, schema_description, note, .. } = &row.setup;

    let schema = match (schema_description, note) {
        (Some(schema), Some(note)) => format!("{schema} ({note})"),
        (Some(text), None) | (None, Some(text)) => text.clone(),
        (None, None) => "none".to_owned(),
    };
    let modules = row.directories.len().to_string();
    [provider.clone(), versions.join(" or "), modules, schema].map(on_one_line)
}
