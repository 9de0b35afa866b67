//! Decides which runs can make a difference to a mistake, so that a baseline only reports a new run if that may have a new
//! mistake.
//!
//! ```hcl
//! name              = "${var.stage}-logs"
//! retention_in_days = local.days # Wrong in every environment or in none, although its block reads an input.
//! ```

use super::layers::{InputLayer, find_input};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::run_names::RunNames;
use crate::id::FileId;
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::languages::terraform::typing::{ModuleInterface, Typing};
use crate::span::Span;
use foldhash::HashSet;

/// What can change some values.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Dependence {
    Nothing,
    /// The calls that lead to their module, whose arguments are constants.
    Calls,
    Environment,
}

/// The values that cause a mistake in one scenario.
pub(crate) struct FailingValues<'a> {
    /// The declaration with the mistake.
    pub(crate) declaration: &'a Declaration,
    /// The locations of the values, which may be in other declarations. Without any, the whole declaration counts.
    pub(crate) places: Vec<(&'a Declaration, FileId, Span)>,
    /// The inputs of the scenario.
    pub(crate) layers: &'a [InputLayer],
}

impl FailingValues<'_> {
    /// Gives their `diagnostic` the `runs` in which it shows.
    pub(crate) fn set_runs(
        &self,
        diagnostic: &mut Diagnostic,
        runs: RunNames,
        typing: &Typing,
        files: Files<'_>,
    ) {
        match self.dependence(typing, files) {
            Dependence::Nothing => diagnostic.set_incidental_runs(runs),
            Dependence::Calls => diagnostic.set_failing_runs(runs.in_any_environment()),
            Dependence::Environment => diagnostic.set_failing_runs(runs),
        }
    }

    fn dependence(&self, typing: &Typing, files: Files<'_>) -> Dependence {
        let mut owners = self.places.iter().map(|(owner, ..)| *owner).chain([self.declaration]);
        if !owners.any(|owner| typing.reads_inputs(owner.id)) {
            return Dependence::Nothing;
        }
        if self.places.is_empty() || !typing.overlay_readers.is_empty() {
            return Dependence::Environment;
        }

        let of_place = |&(owner, file, span): &_| {
            dependence(&typing.interface, owner, (file, span), self.layers, files)
        };
        self.places.iter().map(of_place).max().unwrap_or(Dependence::Environment)
    }
}

/// Returns what can change the attribute at a `place` in the declaration `owner`, or the instances that it's evaluated for.
fn dependence(
    interface: &ModuleInterface,
    owner: &Declaration,
    (file, span): (FileId, Span),
    layers: &[InputLayer],
    files: Files<'_>,
) -> Dependence {
    let sources = ModuleSources::new(&interface.module, files);
    let Some(attribute) = sources.attribute_at(file, span) else { return Dependence::Environment };
    let repetitions =
        attributes_in(sources.items(owner)).filter(|it| it.is("count") || it.is("for_each"));
    let attributes: Vec<_> = repetitions.chain([attribute]).collect();
    let is_read =
        |file, span| attributes.iter().any(|it| it.file == file && it.extent().covers(span));

    if interface.graph.workspace_uses(owner.id).iter().any(|&(file, span)| is_read(file, span)) {
        return Dependence::Environment;
    }

    let references = interface.references_in(owner).filter(|&(_, file, span)| is_read(file, span));
    let mut pending: Vec<&Declaration> = references.map(|(target, ..)| target).collect();
    let mut visited = HashSet::default();
    let mut result = Dependence::Nothing;
    while let Some(source) = pending.pop().filter(|_| result < Dependence::Environment) {
        if !visited.insert(source.id) {
            continue;
        }

        if interface.needs_workspace(source.id) {
            return Dependence::Environment;
        } else if source.symbol.kind == SymbolKind::Variable {
            result = result.max(dependence_of_variable(source, layers, files));
        } else {
            pending.extend(interface.referenced_declarations(source));
        }
    }
    result
}

fn dependence_of_variable(
    variable: &Declaration,
    layers: &[InputLayer],
    files: Files<'_>,
) -> Dependence {
    let Some(call) = layers.iter().find_map(|layer| layer.call.as_ref()) else {
        return Dependence::Environment;
    };

    // Without an argument, the variable has its default.
    let Some(input) = find_input(layers, variable.id) else { return Dependence::Calls };
    let place = (call.block().file, input.given.value_span);
    if call.caller.module.files[place.0].path != input.layer.path {
        return Dependence::Environment;
    }
    dependence(&call.caller, call.block(), place, &call.layers, files).max(Dependence::Calls)
}
