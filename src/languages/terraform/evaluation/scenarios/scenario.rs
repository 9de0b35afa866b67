//! One set of inputs for a module.

use super::layers::{CallSite, InputLayer, ScenarioInput, find_input};
use crate::db::Files;
use crate::diagnostic::run_names::RunNames;
use crate::id::DeclarationId;
use crate::languages::terraform::deployment::DeclaredEnvironment;
use crate::languages::terraform::deployment::overlay::FileOverlay;
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::semantic::types::Marks;
use std::path::PathBuf;
use std::sync::Arc;

/// The values of the variables of a module in one run.
#[derive(Clone, Default)]
pub(crate) struct Scenario {
    /// A value in a later layer replaces a value in an earlier layer.
    pub(crate) layers: Vec<InputLayer>,
    /// What the variables get that no layer sets.
    pub(crate) unset: UnsetVariables,
    /// The variable file or the Terragrunt unit with which the root module is run.
    pub(crate) environment_path: Option<PathBuf>,
    /// The instance of a stack, if that unit is one.
    pub(crate) instance: Option<Arc<StackInstance>>,
    /// The environment of the root module, if the configuration or the command line declares it. It replaces the file.
    pub(crate) declared_environment: Option<Arc<DeclaredEnvironment>>,
    /// The value of `terraform.workspace`, if it is known.
    pub(crate) workspace: Option<Arc<str>>,
    /// The files that a Terragrunt unit lays over the root module.
    pub(crate) overlay: FileOverlay,
    /// The directories of the modules whose calls lead to this run, starting with the outermost.
    pub(crate) callers: Arc<[PathBuf]>,
    pub(crate) origin: ScenarioOrigin,
    /// The [runs](super#terms) that have these inputs. They are only known in a search for mistakes.
    pub(crate) run_names: Option<RunNames>,
}

/// Where the inputs of a scenario come from.
#[derive(Clone, Default)]
pub(crate) enum ScenarioOrigin {
    /// An environment or the defaults, directly or through calls.
    #[default]
    Deployment,
    /// A `run` block of a test.
    Test,
    /// A [witness](crate::languages::terraform::evaluation::witnesses).
    Witness {
        /// The words with which each of its messages ends, such as ``with `backup = true` ``.
        message_suffix: Arc<str>,
    },
}

/// The value of a variable that no layer sets.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum UnsetVariables {
    /// The value is unknown, since an unknown source may set the variable.
    #[default]
    Unknown,
    /// The variable has its default, unless the default is meant to be replaced. This applies to root modules.
    ///
    /// A default is meant to be replaced if it is `null`, empty or a placeholder such as `"CHANGE_ME"`, or if a script
    /// passes the variable.
    RealDefault,
    /// The variable always has its default. This applies to child modules.
    Default,
}

impl Scenario {
    /// Returns the value that the last layer with a variable gives to it.
    pub(crate) fn input(&self, variable: DeclarationId) -> Option<ScenarioInput<'_>> {
        find_input(&self.layers, variable)
    }

    /// Checks whether any layer gives a value to a variable.
    pub(crate) fn sets(&self, variable: DeclarationId) -> bool {
        self.input(variable).is_some()
    }

    /// Checks whether the inputs come from a test or a witness. Lints do not see such values.
    pub(crate) const fn is_made_up(&self) -> bool {
        !matches!(self.origin, ScenarioOrigin::Deployment)
    }

    /// Returns the values in all layers, including the values that a later layer replaces.
    pub(crate) fn given_values(&self) -> impl Iterator<Item = &GivenValue> {
        self.layers.iter().flat_map(|layer| layer.values.iter())
    }

    pub(crate) fn has_sensitive_input(&self) -> bool {
        self.given_values().any(|given| given.value.marks().intersects(Marks::SENSITIVE))
    }

    /// Returns the call that gives the inputs.
    pub(crate) fn call_site(&self) -> Option<&CallSite> {
        self.layers.last()?.call.as_ref()
    }

    /// Returns the calls that lead to this run, starting with the innermost.
    pub(super) fn call_sites(&self) -> impl Iterator<Item = &CallSite> {
        std::iter::successors(self.call_site(), |call| call.layers.last()?.call.as_ref())
    }

    /// Checks whether one of the calls that lead to this run has `count` or `for_each`.
    pub(crate) fn has_repeated_call(&self) -> bool {
        self.call_sites().any(|call| call.block().repetition.is_some())
    }

    /// Returns the files with the inputs of the module and of its callers.
    pub(crate) fn input_files(&self) -> impl Iterator<Item = &PathBuf> {
        let caller_layers = self.call_sites().flat_map(|call| call.layers.iter());
        self.layers
            .iter()
            .chain(caller_layers)
            .filter(|layer| !layer.is_inline())
            .map(|layer| &layer.path)
            .chain(self.instance.iter().flat_map(|instance| instance.stack_files()))
    }

    /// Checks whether the files that `--affected` names may alter the inputs of this scenario.
    pub(crate) fn is_changed(&self, files: Files<'_>) -> bool {
        self.input_files().any(|path| files.engine().has_changed_inputs(path, files))
    }

    /// Checks whether two scenarios have the same values, wherever the values are written.
    pub(crate) fn has_same_inputs(&self, other: &Self) -> bool {
        let [values, other_values] = [self, other].map(|scenario| {
            scenario.given_values().map(|given| (given.variable, &given.value, &given.rejection))
        });
        self.unset == other.unset
            && self.workspace == other.workspace
            && self.overlay == other.overlay
            && values.eq(other_values)
    }
}
