//! The layers of a scenario: the values that one file, one `--var` or one call gives to the variables of a module.

use crate::db::Files;
use crate::id::DeclarationId;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::languages::terraform::typing::secrets::secrets_in_shared_file;
use crate::semantic::types::Type;
use std::path::PathBuf;
use std::sync::Arc;

/// The values that one file, one `--var` or one call gives.
#[derive(Clone)]
pub(crate) struct InputLayer {
    /// The file in which the values are written, unless the layer [is inline](Self::is_inline).
    pub(crate) path: PathBuf,
    /// The call, if the values are its arguments.
    pub(crate) call: Option<CallSite>,
    /// The values, sorted by their variables. Many scenarios share them.
    pub(crate) values: Arc<[GivenValue]>,
}

impl InputLayer {
    /// Returns the layer for the values in the file at `path`.
    pub(crate) fn new(path: PathBuf, mut values: Vec<GivenValue>, files: Files<'_>) -> Self {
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

        values.sort_by_key(|given| given.variable);
        Self { path, call: None, values: values.into() }
    }

    /// Returns the layer for a `--var`, or for an entry of `variables` in the configuration.
    pub(crate) fn inline(given: GivenValue) -> Self {
        Self { path: PathBuf::new(), call: None, values: [given].into() }
    }

    /// Checks whether the value of this layer is in no file.
    pub(crate) fn is_inline(&self) -> bool {
        self.path.is_empty()
    }

    fn value_for(&self, variable: DeclarationId) -> Option<&GivenValue> {
        let position = self.values.partition_point(|given| given.variable < variable);
        self.values.get(position).filter(|given| given.variable == variable)
    }
}

/// The value that a scenario gives to a variable, with the layer that sets it.
#[derive(Clone, Copy)]
pub(crate) struct ScenarioInput<'a> {
    pub(crate) given: &'a GivenValue,
    pub(crate) layer: &'a InputLayer,
}

/// Returns the value of a variable in the last of the `layers` that sets it.
pub(super) fn find_input(
    layers: &[InputLayer],
    variable: DeclarationId,
) -> Option<ScenarioInput<'_>> {
    layers
        .iter()
        .rev()
        .find_map(|layer| Some(ScenarioInput { given: layer.value_for(variable)?, layer }))
}

/// The `module` block that gives a scenario its inputs.
#[derive(Clone)]
pub(crate) struct CallSite {
    pub(crate) caller: Arc<ModuleInterface>,
    /// The id of the block in the caller.
    pub(crate) id: DeclarationId,
    /// The known keys of the instance: `["eu"]` for `module.db["eu"]`, and no keys for `module.db`.
    pub(crate) keys: Vec<Type>,
    /// The inputs of the caller.
    pub(crate) layers: Arc<[InputLayer]>,
}

impl CallSite {
    pub(crate) fn block(&self) -> &Declaration {
        &self.caller.module.declarations[self.id]
    }

    /// Returns the address of the instance, such as `module.db["eu"]`.
    pub(crate) fn address(&self) -> String {
        let mut address = self.block().symbol.address.to_string();
        address.extend(self.keys.iter().map(|key| format!("[{}]", key.written())));
        address
    }

    /// Returns the first known input of the caller that an argument is computed from. For `size = var.disk * 2`,
    /// that is the value that the caller gets for `disk`.
    pub(crate) fn input_behind(&self, argument: &GivenValue) -> Option<ScenarioInput<'_>> {
        let block = self.block();
        let mut variables = self.caller.variables_at(block, block.file, argument.value_span);

        // An argument such as `each.value` gets its inputs through `for_each`.
        if variables.is_empty() && !self.keys.is_empty() {
            variables = self.caller.variables_in_repetition(block);
        }

        variables
            .iter()
            .filter_map(|variable| find_input(&self.layers, variable.id))
            .find(|input| !input.given.value.is_unknown())
    }
}
