//! Finds the code of a module that depends on its inputs: the variables and the workspace.
//!
//! With other inputs, such code can have diagnostics that this run does not report.

use crate::db::Files;
use crate::languages::terraform::model::{Declaration, has_finite_calls, module_directory};
use crate::languages::terraform::typing::ModuleInterface;
use crate::source::file_types::Role;
use crate::span::{Span, merged};
use std::path::Path;

/// The span of a whole file, whatever its length is.
const WHOLE_FILE: Span = Span { start: 0, end: u32::MAX };

/// Returns the sorted spans of the code in a file that depends on a variable or on the workspace.
pub(crate) fn spans_depending_on_inputs(path: &Path, files: Files<'_>) -> Vec<Span> {
    // A variable file or a test is checked together with other inputs.
    if !Role::of_file(path).is_configuration() {
        return vec![WHOLE_FILE];
    }

    // The interface of a module cannot be computed if modules may call each other in a cycle.
    let directory = module_directory(path, files);
    if !has_finite_calls(directory, files) {
        return vec![WHOLE_FILE];
    }

    let interface = ModuleInterface::of(directory, files);
    let module = &interface.module;

    let mut spans = Vec::new();
    for declaration in declarations_depending_on_inputs(&interface) {
        let overrides = declaration.overrides.iter().map(|block| (block.file, block.span));
        for (file, span) in overrides.chain([(declaration.file, declaration.span)]) {
            if module.files[file].path == path {
                spans.push(span);
            }
        }
    }
    merged(spans)
}

/// Returns the declarations that use a variable or the workspace, directly or through other declarations.
fn declarations_depending_on_inputs(interface: &ModuleInterface) -> Vec<&Declaration> {
    let module = &interface.module;
    let depends_on_inputs = interface.input_readers();

    // Some lints compare resources, so the inputs of one resource can cause a diagnostic in another.
    let is_resource = |declaration: &Declaration| declaration.resource().is_some();
    let has_dependent_resource = module
        .declarations
        .iter()
        .any(|declaration| is_resource(declaration) && depends_on_inputs[declaration.id]);

    let is_dependent = |declaration: &&Declaration| {
        depends_on_inputs[declaration.id] || (has_dependent_resource && is_resource(declaration))
    };
    module.declarations.iter().filter(is_dependent).collect()
}
