//! Hover and inlay hints that show values in the scenarios of a module.
//!
//! A scenario is one set of inputs for the module, such as the values in `prod.tfvars`.

use crate::analysis::editor::{Cursor, Hint};
use crate::id::{FileId, Id, ScenarioId};
use crate::sort;
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::TokenKind;
use crate::terraform::evaluation::{
    AnswerValues, Evaluation, MAX_EVALUATIONS, ScenarioValues, values_in_scenarios,
};
use crate::terraform::model::{
    Declaration, FileDefinitions, FileReferences, Role, Sources, SymbolKind, module_directory,
};
use crate::terraform::nested_blocks::attributes_in;
use crate::terraform::typing::Typing;
use crate::text::counted;
use crate::types::Type;
use indexmap::{IndexMap, IndexSet};

/// Maximum number of different values that are listed.
const MAX_VALUES: usize = 8;

/// Maximum number of characters of a value in a list.
const MAX_LENGTH: usize = 200;

/// Maximum number of characters of an inlay hint.
const MAX_HINT_LENGTH: usize = 50;

/// Values as they are shown, each with the names of the scenarios that have it.
#[derive(Default)]
struct ValueList(IndexMap<String, IndexSet<String>>);

impl ValueList {
    fn add(&mut self, value: String, scenario: &str) {
        self.0.entry(value).or_default().insert(scenario.to_owned());
    }

    /// Returns the values on one short line.
    fn label(&self) -> String {
        let values: Vec<_> = self.0.keys().cloned().collect();
        truncated(&values.join(" | "), MAX_HINT_LENGTH)
    }

    /// Returns a Markdown list. Each value has the first of its scenarios, and the number of the others.
    fn markdown(&self) -> Option<String> {
        let mut lines = Vec::new();
        for (value, scenarios) in self.0.iter().take(MAX_VALUES) {
            let others = match scenarios.len() - 1 {
                0 => String::new(),
                count => format!(" and {}", counted(count, "other scenario")),
            };
            lines.push(format!(
                "- `` {} `` for {}{others}",
                truncated(value, MAX_LENGTH),
                scenarios[0]
            ));
        }
        if self.0.len() > MAX_VALUES {
            lines.push(format!("- and {}", counted(self.0.len() - MAX_VALUES, "other value")));
        }
        (!lines.is_empty()).then(|| lines.join("\n"))
    }
}

fn truncated(text: &str, length: usize) -> String {
    match text.char_indices().nth(length) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// Returns a Markdown list of the values of the symbol or the argument whose name is at the cursor.
pub(super) fn hover(cursor: &Cursor<'_>) -> Option<(String, Span)> {
    if !Role::of_file(&cursor.path).is_configuration() {
        return None;
    }

    symbol_hover(cursor).or_else(|| {
        let is_at_cursor = |argument: Node<'_>| argument.name_span().contains(cursor.offset);
        let Argument { name, values, .. } = arguments(cursor, None, &is_at_cursor).pop()?;
        Some((values.markdown()?, name))
    })
}

/// Lists the values of a variable or a local value, if they depend on the scenario.
fn symbol_hover(Cursor { path, files, offset, .. }: &Cursor<'_>) -> Option<(String, Span)> {
    let definitions = files.get::<FileDefinitions>(path);
    let references = files.get::<FileReferences>(path);
    let defined =
        definitions.definitions.iter().map(|definition| (&definition.symbol, definition.name));
    let used = references.references.iter().map(|reference| (&reference.symbol, reference.name));
    let (symbol, span) = defined.chain(used).find(|(_, name)| name.contains(*offset))?;
    if !matches!(symbol.kind, SymbolKind::Variable | SymbolKind::Local) {
        return None;
    }

    let mut values = ValueList::default();
    for (scenario, value) in
        values_in_scenarios(module_directory(path, *files), &symbol.address, *files)
    {
        values.add(value.written(), &scenario);
    }
    Some((values.markdown()?, span))
}

/// Returns a hint after each computed argument and local value that ends in `range`.
pub(super) fn hints(cursor: &Cursor<'_>, range: Span, environment: Option<&str>) -> Vec<Hint> {
    let is_in_range = |argument: Node<'_>| range.reaches(argument.value_span().end as usize);
    let hint = |Argument { value, values, .. }| {
        Some(Hint {
            offset: value.end as usize,
            label: values.label(),
            tooltip: values.markdown()?,
        })
    };
    arguments(cursor, environment, &is_in_range).into_iter().filter_map(hint).collect()
}

/// An argument or a local value that refers to other values.
struct Argument {
    name: Span,
    value: Span,
    values: ValueList,
}

/// Returns the wanted arguments in the file of the cursor.
fn arguments(
    cursor: &Cursor<'_>,
    environment: Option<&str>,
    is_wanted: &dyn Fn(Node<'_>) -> bool,
) -> Vec<Argument> {
    let Cursor { path, files, .. } = cursor;
    let directory = module_directory(path, *files);
    let typing = files.get::<Typing>(directory);
    let module = &typing.interface.module;
    let Some(file) = module.files.iter().position(|file| file.path == *path).map(FileId::new)
    else {
        return Vec::new();
    };

    let sources = Sources::new(module, *files);
    let planned = &files.get::<AnswerValues>(directory).0;
    let lookup = Lookup {
        typing: &typing,
        scenarios: planned.names(directory, environment, *files),
        planned,
    };

    let mut found = Vec::new();
    let has_arguments = |declaration: &&Declaration| {
        declaration.file == file
            && declaration.variable().is_none()
            && declaration.overrides.is_empty()
            && module.is_reliable(declaration)
    };
    for declaration in module.declarations.iter().filter(has_arguments) {
        for item in attributes_in(sources.nodes(declaration)) {
            if is_wanted(item) && has_reference(item) {
                let values = lookup.values(declaration, item);
                found.push(Argument { name: item.name_span(), value: item.value_span(), values });
            }
        }
    }
    sort::by_key(&mut found, |argument| argument.name);
    found
}

/// Checks whether a value has a name before a dot, as in `var.stage` or `rule.value`.
fn has_reference(argument: Node<'_>) -> bool {
    matches!(argument.value(), Some(ValueRef::Native(tokens)) if tokens.iter().any(|token| token.kind == TokenKind::Dot))
}

/// Finds the values that the check of a module has computed.
struct Lookup<'a> {
    typing: &'a Typing,
    planned: &'a ScenarioValues,
    scenarios: Vec<(ScenarioId, String)>,
}

impl Lookup<'_> {
    /// Returns the values of an argument in all instances. It has none if all are wholly unknown.
    fn values(&self, declaration: &Declaration, argument: Node<'_>) -> ValueList {
        let (file, span) = (argument.file, argument.value_span());
        let for_all_inputs = self.typing.types.get(file, span).unwrap_or(Type::UNKNOWN);
        let references = self.typing.interface.graph.references(declaration.id);
        let is_repetition =
            references.iter().any(|edge| edge.is_in_repetition() && span.covers(edge.span));

        let mut list = ValueList::default();
        let mut says_something = false;
        for (scenario, name) in &self.scenarios {
            let evaluation = self.planned.evaluation_in(declaration, *scenario);
            let count = evaluation.and_then(Evaluation::instance_count);
            if is_repetition {
                says_something |= count.is_some();
                list.add(count.map_or("…".to_owned(), instances), name);
                continue;
            }

            for instance in 0..count.unwrap_or(1) {
                let mut values = evaluation
                    .map(|found| found.values_at(instance, file, span))
                    .unwrap_or_default();
                if values.is_empty() {
                    values.push(&for_all_inputs);
                }
                for value in values {
                    let value = if self.typing.interface.is_secret(declaration.id) {
                        value.hidden()
                    } else {
                        value.clone()
                    };
                    let written = self.typing.without_secret(argument, value).written();
                    says_something |=
                        !written.trim_matches(['"', '…']).is_empty() || written == "\"\"";
                    list.add(written, name);
                }
            }
        }
        if says_something { list } else { ValueList::default() }
    }
}

fn instances(count: usize) -> String {
    match count {
        MAX_EVALUATIONS => format!("{count} or more instances"),
        _ => counted(count, "instance"),
    }
}

/// Returns the values that the variable or local value at `address` has in the scenarios.
pub(super) fn of_symbol(Cursor { path, files, .. }: &Cursor<'_>, address: &str) -> Vec<Type> {
    let values = values_in_scenarios(module_directory(path, *files), address, *files);
    values.into_iter().map(|(_, value)| value).collect()
}
