//! One set of inputs for a module.

use crate::db::{Files, parent};
use crate::diagnostic::run_names::RunNames;
use crate::id::DeclarationId;
use crate::sort;
use crate::terraform::analyzer::secrets_in_shared_file;
use crate::terraform::environments::declared;
use crate::terraform::model::Declaration;
use crate::terraform::typing::Interface;
use crate::terraform::typing::inputs::Given;
use crate::types::{Marks, Type};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};
use std::sync::Arc;

/// The values of the variables of a module in one run.
#[derive(Clone, Default)]
pub(crate) struct Scenario {
    /// A value in a later layer replaces that in an earlier one.
    pub(crate) layers: Vec<Layer>,
    pub(crate) unset: Unset,
    /// The file of values or the Terragrunt unit with which the root module is run.
    pub(crate) environment: Option<PathBuf>,
    /// The environment of the root module, if it is declared instead.
    pub(super) declared: Option<Arc<declared::Environment>>,
    pub(crate) workspace: Option<Arc<str>>,
    /// The directories of the modules whose calls lead to this run, starting with the outermost.
    pub(super) callers: Arc<[PathBuf]>,
    /// Whether it comes from a test or a witness. These use made-up values, so lints do not see them.
    pub(super) is_test: bool,
    /// For a [witness](super::witnesses), the change, such as ``with `backup = true` ``.
    pub(super) witness: Option<Arc<str>>,
    /// The runs that have these inputs. They are only known in a search for mistakes.
    pub(super) runs: Option<RunNames>,
}

/// The values that one file gives.
#[derive(Clone)]
pub(crate) struct Layer {
    /// Empty for an [inline](Self::inline) value.
    pub(crate) path: PathBuf,
    /// The call, if the values are its arguments.
    pub(super) call: Option<CallSite>,
    /// Sorted by their variables. Many scenarios share them.
    pub(super) given: Arc<[Given]>,
}

/// The `module` block that gives a scenario its inputs.
#[derive(Clone)]
pub(super) struct CallSite {
    pub(super) caller: Arc<Interface>,
    /// The id of the block in the caller.
    pub(super) id: DeclarationId,
    /// The key of the instance of the call, if it has one.
    pub(super) keys: Vec<Type>,
    /// The inputs of the caller.
    pub(super) layers: Arc<[Layer]>,
}

impl CallSite {
    pub(super) fn block(&self) -> &Declaration {
        &self.caller.module.declarations[self.id]
    }

    /// Returns the address of the instance, such as `module.db["eu"]`.
    pub(super) fn address(&self) -> String {
        let keys = self.keys.iter().map(|key| format!("[{}]", key.written()));
        std::iter::once(self.block().symbol.address.to_string()).chain(keys).collect()
    }

    /// Returns the first input of the caller that an argument is computed from, with its variable and its layer.
    pub(super) fn input_behind(&self, argument: &Given) -> Option<(&Declaration, &Given, &Layer)> {
        let block = self.block();
        let mut variables = self.caller.variables_at(block, block.file, argument.value_span);
        if variables.is_empty() && !self.keys.is_empty() {
            variables = self.caller.variables_in_repetition(block);
        }

        variables.into_iter().find_map(|variable| {
            let (given, layer) = find_given(&self.layers, variable.id)?;
            (!given.value.is_unknown()).then_some((variable, given, layer))
        })
    }
}

fn find_given(layers: &[Layer], variable: DeclarationId) -> Option<(&Given, &Layer)> {
    layers.iter().rev().find_map(|layer| Some((layer.value_for(variable)?, layer)))
}

impl Layer {
    /// Returns the layer for the values in the file at `path`.
    pub(super) fn new(path: PathBuf, mut given: Vec<Given>, files: Files<'_>) -> Self {
        // A variable of another module that loads the file can make a value secret.
        let shared_secrets = secrets_in_shared_file(&path, files);
        let is_confidential = files.is_confidential(&path);
        for given in &mut given {
            if is_confidential || shared_secrets.iter().any(|span| span.overlaps(given.value_span))
            {
                given.value = given.value.hidden();
            }
        }

        sort::by_key(&mut given, |given| given.variable);
        Self { path, call: None, given: given.into() }
    }

    /// Returns the layer for a `--var`, or for an entry of `variables` in the configuration.
    pub(super) fn inline(given: Given) -> Self {
        Self { path: PathBuf::new(), call: None, given: [given].into() }
    }

    pub(crate) fn is_inline(&self) -> bool {
        self.path.as_os_str().is_empty()
    }

    fn value_for(&self, variable: DeclarationId) -> Option<&Given> {
        let position = self.given.partition_point(|given| given.variable < variable);
        self.given.get(position).filter(|given| given.variable == variable)
    }
}

/// The value of a variable that no layer sets.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Unset {
    /// Something that is not known may set it.
    #[default]
    Unknown,
    /// Its default, unless that is meant to be replaced: it is `null`, empty or a placeholder such as
    /// `"CHANGE_ME"`, or a script passes the variable. This applies to root modules.
    RealDefault,
    /// Its default, whatever that is. This applies to called modules.
    Default,
}

impl Scenario {
    /// Returns the value that a variable is given, with its layer.
    pub(crate) fn given(&self, variable: DeclarationId) -> Option<(&Given, &Layer)> {
        find_given(&self.layers, variable)
    }

    pub(super) fn has_sensitive_input(&self) -> bool {
        let mut given = self.layers.iter().flat_map(|layer| layer.given.iter());
        given.any(|given| given.value.marks().has(Marks::SENSITIVE))
    }

    /// Returns the call that gives the inputs.
    pub(super) fn call_site(&self) -> Option<&CallSite> {
        self.layers.last()?.call.as_ref()
    }

    /// Returns the calls that lead to this run, starting with the innermost.
    pub(super) fn call_sites(&self) -> impl Iterator<Item = &CallSite> {
        std::iter::successors(self.call_site(), |call| call.layers.last()?.call.as_ref())
    }

    /// Checks whether one of the calls that lead to this run has `count` or `for_each`.
    pub(super) fn has_repeated_call(&self) -> bool {
        self.call_sites().any(|call| call.block().repetition.is_some())
    }

    /// Returns the files with its inputs, and with those of its callers.
    pub(super) fn input_files(&self) -> impl Iterator<Item = &PathBuf> {
        let of_callers = self.call_sites().flat_map(|call| call.layers.iter());
        let layers = self.layers.iter().chain(of_callers);
        layers.filter(|layer| !layer.is_inline()).map(|layer| &layer.path)
    }

    /// Checks whether the change that `--affected` is given may alter its inputs.
    pub(super) fn is_changed(&self, files: Files<'_>) -> bool {
        self.input_files().any(|path| files.engine().has_changed_inputs(path, files))
    }

    /// Checks whether both have the same values, wherever these are written.
    pub(super) fn has_same_inputs(&self, other: &Self) -> bool {
        let [own, others] = [self, other].map(|scenario| {
            let all = scenario.layers.iter().flat_map(|layer| layer.given.iter());
            all.map(|given| (given.variable, &given.value, &given.rejection))
        });
        self.unset == other.unset && self.workspace == other.workspace && own.eq(others)
    }

    /// Returns the declared name of its environment, or the path of its file of values or Terragrunt unit. A root
    /// module that has none of these is an environment of the modules that it calls.
    pub(super) fn environment_name(&self, files: Files<'_>) -> Option<String> {
        if let Some(declared) = &self.declared {
            // The command line has no name, but usually a file.
            let last_file = declared.sources.iter().rev().find_map(|source| source.path());
            let file = last_file.filter(|_| declared.location.is_none());
            return Some(file.map_or(declared.name.clone(), |path| {
                from_repository(path, files).display().to_string()
            }));
        }
        let path = from_repository(self.environment.as_ref().or(self.callers.first())?, files);
        (!path.as_os_str().is_empty()).then(|| path.display().to_string())
    }

    /// Returns the name of this run of the root module in `directory`. Baselines store it, so it must not change.
    pub(super) fn name_in_baseline(&self, directory: &Path, files: Files<'_>) -> String {
        let root = from_repository(directory, files).display().to_string();
        let root = if root.is_empty() { ".".to_owned() } else { root };

        let name = match (&self.declared, self.environment_name(files)) {
            // Many root modules can have an environment that is called `prod`.
            (Some(declared), Some(name)) if declared.location.is_some() => {
                format!("{root} ({name})")
            }
            (_, Some(path)) => path,
            (_, None) => root,
        };
        name.replace(MAIN_SEPARATOR, "/")
    }

    /// Returns the name for messages, such as `module.db` with `prod.tfvars`.
    pub(super) fn name(&self, files: Files<'_>) -> String {
        let environment = match &self.declared {
            Some(declared) => Some(format!("environment `{}`", declared.name)),
            None => self.environment.as_ref().map(|path| quoted_path(path, files)),
        };
        let Some(last) = self.layers.last().filter(|last| !last.is_inline()) else {
            return environment.unwrap_or_else(|| "the defaults".to_owned());
        };

        let file = quoted_path(&last.path, files);
        match (&last.call, environment) {
            (Some(call), Some(environment)) => {
                format!("`{}` in {file} with {environment}", call.block().symbol.address)
            }
            (Some(call), None) => format!("`{}` in {file}", call.block().symbol.address),
            (None, environment) => environment.unwrap_or(file),
        }
    }
}

/// Returns a path in backticks, from the root of its repository.
pub(crate) fn quoted_path(path: &Path, files: Files<'_>) -> String {
    format!("`{}`", from_repository(path, files).display())
}

/// Returns a path relative to the top of its repository.
pub(super) fn from_repository<'p>(path: &'p Path, files: Files<'_>) -> &'p Path {
    let directory = if files.directory(path, "").is_some() { path } else { parent(path) };
    path.strip_prefix(files.repository(directory)).unwrap_or(path)
}
