//! One set of inputs for a module.

use crate::db::{Files, parent};
use crate::diagnostic::run_names::RunNames;
use crate::id::DeclarationId;
use crate::sort;
use crate::terraform::analyzer::secrets_in_shared_file;
use crate::terraform::environments::declared;
use crate::terraform::model::Declaration;
use crate::terraform::typing::ModuleInterface;
use crate::terraform::typing::inputs::GivenValue;
use crate::types::{Marks, Type};
use std::path::{MAIN_SEPARATOR, Path, PathBuf};
use std::sync::Arc;

/// The values of the variables of a module in one run.
#[derive(Clone, Default)]
pub(crate) struct Scenario {
    /// A value in a later layer replaces a value in an earlier layer.
    pub(crate) layers: Vec<InputLayer>,
    pub(crate) unset: UnsetVariables,
    /// The variable file or the Terragrunt unit with which the root module is run.
    pub(crate) environment: Option<PathBuf>,
    /// The environment of the root module, if it is declared. `environment` is then `None`.
    pub(super) declared: Option<Arc<declared::DeclaredEnvironment>>,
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
pub(crate) struct InputLayer {
    /// Empty for an [inline](Self::inline) value.
    pub(crate) path: PathBuf,
    /// The call, if the values are its arguments.
    pub(super) call: Option<CallSite>,
    /// The values, sorted by their variables. Many scenarios share them.
    pub(super) given: Arc<[GivenValue]>,
}

/// The `module` block that gives a scenario its inputs.
#[derive(Clone)]
pub(super) struct CallSite {
    pub(super) caller: Arc<ModuleInterface>,
    /// The id of the block in the caller.
    pub(super) id: DeclarationId,
    /// The key of the instance of the call, if it has one.
    pub(super) keys: Vec<Type>,
    /// The inputs of the caller.
    pub(super) layers: Arc<[InputLayer]>,
}

impl CallSite {
    pub(super) fn block(&self) -> &Declaration {
        &self.caller.module.declarations[self.id]
    }

    /// Returns the address of the instance, such as `module.db["eu"]`.
    pub(super) fn address(&self) -> String {
        let mut address = self.block().symbol.address.to_string();
        address.extend(self.keys.iter().map(|key| format!("[{}]", key.written())));
        address
    }

    /// Returns the first input of the caller that an argument is computed from, with its variable and its layer.
    pub(super) fn input_behind(
        &self,
        argument: &GivenValue,
    ) -> Option<(&Declaration, &GivenValue, &InputLayer)> {
        let block = self.block();
        let mut variables = self.caller.variables_at(block, block.file, argument.value_span);

        // An argument such as `each.value` gets its inputs through `for_each`.
        if variables.is_empty() && !self.keys.is_empty() {
            variables = self.caller.variables_in_repetition(block);
        }

        for variable in variables {
            if let Some((given, layer)) = find_given(&self.layers, variable.id)
                && !given.value.is_unknown()
            {
                return Some((variable, given, layer));
            }
        }
        None
    }
}

/// Returns the value of a variable in the last of the `layers` that sets it, with that layer.
fn find_given(
    layers: &[InputLayer],
    variable: DeclarationId,
) -> Option<(&GivenValue, &InputLayer)> {
    layers.iter().rev().find_map(|layer| Some((layer.value_for(variable)?, layer)))
}

impl InputLayer {
    /// Returns the layer for the values in the file at `path`.
    pub(super) fn new(path: PathBuf, mut values: Vec<GivenValue>, files: Files<'_>) -> Self {
        // A variable of another module that loads the file can make a value secret.
        let shared_secrets = secrets_in_shared_file(&path, files);
        let is_confidential = files.is_confidential(&path);
        for given in &mut values {
            let is_secret = is_confidential
                || shared_secrets.iter().any(|secret| secret.overlaps(given.value_span));
            if is_secret {
                given.value = given.value.hidden();
            }
        }

        sort::by_key(&mut values, |given| given.variable);
        Self { path, call: None, given: values.into() }
    }

    /// Returns the layer for a `--var`, or for an entry of `variables` in the configuration.
    pub(super) fn inline(given: GivenValue) -> Self {
        Self { path: PathBuf::new(), call: None, given: [given].into() }
    }

    pub(crate) fn is_inline(&self) -> bool {
        self.path.as_os_str().is_empty()
    }

    fn value_for(&self, variable: DeclarationId) -> Option<&GivenValue> {
        let position = self.given.partition_point(|given| given.variable < variable);
        self.given.get(position).filter(|given| given.variable == variable)
    }
}

/// The value of a variable that no layer sets.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum UnsetVariables {
    /// Something that is not known may set it.
    #[default]
    Unknown,
    /// Its default, unless that is meant to be replaced: it is `null`, empty or a placeholder such as
    /// `"CHANGE_ME"`, or a script passes the variable. This applies to root modules.
    RealDefault,
    /// Its default, whatever that is. This applies to child modules.
    Default,
}

impl Scenario {
    /// Returns the value that a variable is given, with its layer.
    pub(crate) fn given(&self, variable: DeclarationId) -> Option<(&GivenValue, &InputLayer)> {
        find_given(&self.layers, variable)
    }

    /// Returns the values in all layers, including the values that a later layer replaces.
    pub(super) fn given_values(&self) -> impl Iterator<Item = &GivenValue> {
        self.layers.iter().flat_map(|layer| layer.given.iter())
    }

    pub(super) fn has_sensitive_input(&self) -> bool {
        self.given_values().any(|given| given.value.marks().has(Marks::SENSITIVE))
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

    /// Returns the files with the inputs of the module and of its callers.
    pub(super) fn input_files(&self) -> impl Iterator<Item = &PathBuf> {
        let caller_layers = self.call_sites().flat_map(|call| call.layers.iter());
        self.layers
            .iter()
            .chain(caller_layers)
            .filter(|layer| !layer.is_inline())
            .map(|layer| &layer.path)
    }

    /// Checks whether the change that `--affected` is given may alter its inputs.
    pub(super) fn is_changed(&self, files: Files<'_>) -> bool {
        self.input_files().any(|path| files.engine().has_changed_inputs(path, files))
    }

    /// Checks whether two scenarios have the same values, wherever the values are written.
    pub(super) fn has_same_inputs(&self, other: &Self) -> bool {
        let [values, other_values] = [self, other].map(|scenario| {
            scenario.given_values().map(|given| (given.variable, &given.value, &given.rejection))
        });
        self.unset == other.unset && self.workspace == other.workspace && values.eq(other_values)
    }

    /// Returns the declared name of its environment, or the path of its variable file or Terragrunt unit. A root
    /// module that has none of these is an environment of the modules that it calls.
    pub(super) fn environment_name(&self, files: Files<'_>) -> Option<String> {
        if let Some(declared) = &self.declared {
            // The command line has no name, but usually a file.
            if declared.location.is_none()
                && let Some(path) = declared.sources.iter().rev().find_map(|source| source.path())
            {
                return Some(from_repository(path, files).display().to_string());
            }
            return Some(declared.name.clone());
        }

        let path = self.environment.as_ref().or(self.callers.first())?;
        let relative_path = from_repository(path, files);
        if relative_path.as_os_str().is_empty() {
            return None;
        }
        Some(relative_path.display().to_string())
    }

    /// Returns the name of this run of the root module in `directory`. Baselines store it, so it must not change.
    pub(super) fn name_in_baseline(&self, directory: &Path, files: Files<'_>) -> String {
        let root = from_repository(directory, files).display().to_string();
        let root = if root.is_empty() { ".".to_owned() } else { root };

        let is_configured =
            self.declared.as_ref().is_some_and(|declared| declared.location.is_some());
        let name = match self.environment_name(files) {
            // Many root modules can have an environment that is called `prod`.
            Some(name) if is_configured => format!("{root} ({name})"),
            Some(path) => path,
            None => root,
        };
        name.replace(MAIN_SEPARATOR, "/")
    }

    /// Returns the name for messages, such as `module.db` with `prod.tfvars`.
    pub(super) fn name(&self, files: Files<'_>) -> String {
        let environment = match &self.declared {
            Some(declared) => Some(format!("environment `{}`", declared.name)),
            None => self.environment.as_ref().map(|path| quoted_path(path, files)),
        };
        let Some(last_layer) = self.layers.last().filter(|layer| !layer.is_inline()) else {
            return environment.unwrap_or_else(|| "the defaults".to_owned());
        };

        let file = quoted_path(&last_layer.path, files);
        let Some(call) = &last_layer.call else { return environment.unwrap_or(file) };

        let address = &call.block().symbol.address;
        match environment {
            Some(environment) => format!("`{address}` in {file} with {environment}"),
            None => format!("`{address}` in {file}"),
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
