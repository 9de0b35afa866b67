//! Hover and inlay hints that show values in the scenarios of a module.

use super::value_list::ValueList;
use crate::id::{FileId, Id, ScenarioId};
use crate::languages::interface::editor::{EditorCursor, EditorHint};
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::evaluation::{
    AnswerValues, DeclarationValues, ScenarioValues, values_in_scenarios,
};
use crate::languages::terraform::model::{
    Declaration, FileDefinitions, FileReferences, ModuleSources, module_directory,
};
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::Type;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::TokenKind;
use crate::text::counted;

/// Returns a Markdown list of the values of the symbol or the argument whose name is at the cursor.
pub(super) fn hover(cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
    if !Role::of_file(&cursor.path).is_configuration() {
        return None;
    }
    symbol_hover(cursor).or_else(|| argument_hover(cursor))
}

/// Returns a hint after each computed argument and local value that ends in `range`.
pub(super) fn hints(
    cursor: &EditorCursor<'_>,
    range: Span,
    environment: Option<&str>,
) -> Vec<EditorHint> {
    let is_in_range = |argument: Node<'_>| range.reaches(argument.value_span().end as usize);

    let mut hints = Vec::new();
    for argument in computed_arguments(cursor, environment, &is_in_range) {
        if let Some(tooltip) = argument.values.markdown() {
            let offset = argument.value_span.end as usize;
            hints.push(EditorHint { offset, label: argument.values.label(), tooltip });
        }
    }
    hints
}

/// Returns the values that the variable or local value at `address` has in the scenarios.
pub(super) fn symbol_values(
    EditorCursor { path, files, .. }: &EditorCursor<'_>,
    address: &str,
) -> Vec<Type> {
    let values = values_in_scenarios(module_directory(path, *files), address, *files);
    values.into_iter().map(|(_, value)| value).collect()
}

/// Lists the values of a variable or a local value, if they depend on the scenario.
fn symbol_hover(
    EditorCursor { path, files, offset, .. }: &EditorCursor<'_>,
) -> Option<(String, Span)> {
    let definitions = files.get::<FileDefinitions>(path);
    let references = files.get::<FileReferences>(path);

    let defined_names =
        definitions.definitions.iter().map(|definition| (&definition.symbol, definition.name));
    let used_names =
        references.references.iter().map(|reference| (&reference.symbol, reference.name));
    let (symbol, span) =
        defined_names.chain(used_names).find(|(_, name)| name.contains(*offset))?;
    if !symbol.kind.is_named_value() {
        return None;
    }

    let directory = module_directory(path, *files);
    let mut values = ValueList::default();
    for (scenario, value) in values_in_scenarios(directory, &symbol.address, *files) {
        values.add(value.written(), &scenario);
    }
    Some((values.markdown()?, span))
}

/// Lists the values of the argument whose name is at the cursor.
fn argument_hover(cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
    let is_at_cursor = |argument: Node<'_>| argument.name_span().contains(cursor.offset);
    let argument = computed_arguments(cursor, None, &is_at_cursor).pop()?;
    Some((argument.values.markdown()?, argument.name_span))
}

/// An argument or a local value that refers to other values.
struct ComputedArgument {
    name_span: Span,
    value_span: Span,
    values: ValueList,
}

/// Returns the computed arguments in the file of the cursor for which `is_wanted` holds, sorted by position.
///
/// With an `environment`, only its scenarios are shown.
fn computed_arguments(
    cursor: &EditorCursor<'_>,
    environment: Option<&str>,
    is_wanted: &dyn Fn(Node<'_>) -> bool,
) -> Vec<ComputedArgument> {
    let EditorCursor { path, files, .. } = cursor;
    let directory = module_directory(path, *files);
    let typing = files.get::<Typing>(directory);
    let module = &typing.interface.module;
    let Some(file) = module.files.iter().position(|file| file.path == *path).map(FileId::new)
    else {
        return Vec::new();
    };

    let sources = ModuleSources::new(module, *files);
    let scenario_values = &files.get::<AnswerValues>(directory).0;
    let scenarios = scenario_values.scenario_labels(directory, environment, *files);
    let lookup = ValueLookup { typing: &typing, scenario_values, scenarios };

    // An override file can replace an argument, so the value that is written here may not apply.
    let shows_values = |declaration: &&Declaration| {
        declaration.file == file
            && declaration.variable().is_none()
            && declaration.overrides.is_empty()
            && module.is_reliable(declaration)
    };

    let mut arguments = Vec::new();
    for declaration in module.declarations.iter().filter(shows_values) {
        for attribute in attributes_in(sources.nodes(declaration)) {
            if is_wanted(attribute) && has_reference(attribute) {
                arguments.push(ComputedArgument {
                    name_span: attribute.name_span(),
                    value_span: attribute.value_span(),
                    values: lookup.values(declaration, attribute),
                });
            }
        }
    }
    arguments.sort_by_key(|argument| argument.name_span);
    arguments
}

/// Checks whether a value has a name before a dot, as in `var.stage` or `rule.value`.
fn has_reference(argument: Node<'_>) -> bool {
    let Some(ValueRef::Native(tokens)) = argument.value() else { return false };
    tokens.iter().any(|token| token.kind == TokenKind::Dot)
}

/// The values that the evaluation of a module has computed.
struct ValueLookup<'a> {
    typing: &'a Typing,
    scenario_values: &'a ScenarioValues,
    /// The scenarios that are shown, with their names.
    scenarios: Vec<(ScenarioId, String)>,
}

impl ValueLookup<'_> {
    /// Returns what is shown for an argument. The list is empty if nothing is known in any scenario.
    fn values(&self, declaration: &Declaration, argument: Node<'_>) -> ValueList {
        let span = argument.value_span();
        let references = self.typing.interface.graph.references(declaration.id);

        // For `count` and `for_each`, the number of instances is shown in place of the value.
        let is_repetition =
            references.iter().any(|edge| edge.is_in_repetition() && span.covers(edge.span));
        if is_repetition {
            self.instance_counts(declaration)
        } else {
            self.values_in_instances(declaration, argument)
        }
    }

    /// Lists the number of instances of a declaration in each scenario.
    fn instance_counts(&self, declaration: &Declaration) -> ValueList {
        let mut list = ValueList::default();
        let mut has_known_count = false;

        for (scenario, name) in &self.scenarios {
            let evaluation = self.scenario_values.evaluation_in(declaration, *scenario);
            let count = evaluation.and_then(DeclarationValues::instance_count);
            has_known_count |= count.is_some();
            list.add(describe_count(count), name);
        }
        if has_known_count { list } else { ValueList::default() }
    }

    /// Lists the values of an argument in each instance of each scenario.
    fn values_in_instances(&self, declaration: &Declaration, argument: Node<'_>) -> ValueList {
        let span = argument.value_span();
        let inferred_value = self.typing.types.get(argument.file, span).unwrap_or(Type::UNKNOWN);

        let mut list = ValueList::default();
        let mut has_known_value = false;

        for (scenario, name) in &self.scenarios {
            let evaluation = self.scenario_values.evaluation_in(declaration, *scenario);
            let count = evaluation.and_then(DeclarationValues::instance_count).unwrap_or(1);

            for instance in 0..count {
                let mut values = evaluation.map_or_default(|evaluation| {
                    evaluation.values_at(instance, argument.file, span)
                });

                // If the scenario has no value, the value that holds for all inputs is shown.
                if values.is_empty() {
                    values.push(&inferred_value);
                }

                for value in values {
                    let text = self.display(declaration, argument, value);
                    has_known_value |= !is_only_placeholders(&text);
                    list.add(text, name);
                }
            }
        }
        if has_known_value { list } else { ValueList::default() }
    }

    /// Returns the text of a value of an argument, with its secrets hidden.
    fn display(&self, declaration: &Declaration, argument: Node<'_>, value: &Type) -> String {
        let value = self.typing.interface.hide_if_secret(declaration.id, value.clone());
        self.typing.hide_if_secret(argument, value).written()
    }
}

/// Checks whether the text of a value would tell the reader nothing, as `…` and `"……"` do.
fn is_only_placeholders(text: &str) -> bool {
    let is_empty_string = text == "\"\"";
    !is_empty_string && text.trim_matches(['"', '…']).is_empty()
}

/// Describes a number of instances, or returns `…` if the number is not known.
fn describe_count(count: Option<usize>) -> String {
    match count {
        None => "…".to_owned(),
        Some(MAX_EVALUATIONS) => format!("{MAX_EVALUATIONS} or more instances"),
        Some(count) => counted(count, "instance"),
    }
}
