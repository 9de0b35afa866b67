//! Names of Terraform variables and outputs in a configuration of Terragrunt.

use super::Unit;
use super::strings::{Scope, State, attribute, blocks};
use crate::db::{Files, ParsedFile};
use crate::span::Span;
use crate::symbol::{Occurrence, Role, Symbol};
use crate::syntax::document::Document;
use crate::syntax::parse::{keys, unwrapped};
use crate::syntax::token::TokenKind;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// The names in one configuration of a unit. The owner of a symbol is the directory of its module.
#[derive(Default)]
pub(crate) struct Names {
    pub(crate) found: Vec<Occurrence>,
    /// The part of `inputs` whose keys are not written out, if there is one.
    pub(crate) computed_inputs: Option<Span>,
    /// Uses of all outputs of a dependency at once, with the directory of its module.
    pub(crate) whole_outputs: Vec<(PathBuf, Span)>,
    /// The outputs that are selected from dependencies whose directory is not known.
    pub(crate) unresolved_outputs: Vec<Span>,
}

impl Names {
    fn add(&mut self, kind: &'static str, name: &str, span: Span, modules: &[PathBuf]) {
        self.found.extend(modules.iter().map(|module| {
            let owner = Some(module.to_string_lossy().into_owned());
            let symbol = Symbol { kind, type_name: None, name: name.to_owned(), owner };
            Occurrence { symbol, name: span, role: Role::Reference }
        }));
    }

    fn add_inputs(&mut self, inputs: &Expression, start: u32, modules: &[PathBuf]) {
        match unwrapped(inputs) {
            Expression::FuncCall(call) if call.name.name.as_str() == "merge" => {
                call.args.iter().for_each(|part| self.add_inputs(part, start, modules));
            }
            Expression::Conditional(choice) => {
                self.add_inputs(&choice.true_expr, start, modules);
                self.add_inputs(&choice.false_expr, start, modules);
            }
            other => {
                keys(other).for_each(|(name, span, _)| {
                    self.add("variable", name, span.shifted(start), modules);
                });
                if other.as_object().is_none_or(|object| object.len() != keys(other).count()) {
                    let span = hcl_edit::Span::span(other).map(Span::from).unwrap_or_default();
                    self.computed_inputs.get_or_insert(span.shifted(start));
                }
            }
        }
    }
}

/// Returns the modules of the dependency of `unit` with this label, if its directory is known.
fn dependency_modules(unit: &Unit, label: &str, files: Files<'_>) -> Option<Vec<PathBuf>> {
    unit.configs.iter().find_map(|file| {
        let parsed = files.get::<ParsedFile>(file);
        let document = parsed.document()?;
        let block = blocks(document, "dependency")
            .find(|block| block.labels.iter().any(|own| own.text == label))?;
        let scope =
            Scope { files, unit: &unit.directory, file, state: &State::default(), depth: 0 };
        let paths = scope.texts(attribute(document, Some(&block), "config_path")?.0).into_iter();
        let modules = paths.map(|path| {
            Some(files.get::<Unit>(&files.directory(&unit.directory, path)?).modules.clone())
        });
        Some(modules.collect::<Option<Vec<_>>>()?.concat())
    })
}

/// Returns the keys of the `inputs` of a configuration, as variables of `modules`.
pub(crate) fn inputs(document: Document<'_>, modules: &[PathBuf]) -> Names {
    let mut names = Names::default();
    if let Some((inputs, start)) = attribute(document, None, "inputs") {
        names.add_inputs(inputs, start, modules);
    } else {
        let items = document.plain_items(document.root());
        names.computed_inputs =
            items.iter().find(|item| item.name().text == "inputs").map(|item| item.name().span);
    }
    names
}

/// Returns the names in `file`, which is one of the configurations of `unit`.
pub(crate) fn occurrences(unit: &Unit, file: &Path, files: Files<'_>) -> Names {
    let parsed = files.get::<ParsedFile>(file);
    let Some(document @ Document::Native { text, tokens, .. }) = parsed.document() else {
        return Names::default();
    };
    let mut names = inputs(document, &unit.modules);
    for block in blocks(document, "dependency") {
        let modules =
            block.labels.first().and_then(|label| dependency_modules(unit, &label.text, files));
        if let Some((modules, (mocks, start))) =
            modules.zip(attribute(document, Some(&block), "mock_outputs"))
        {
            keys(mocks).for_each(|(name, span, _)| {
                names.add("output", name, span.shifted(start), &modules);
            });
        }
    }
    for (at, root) in
        tokens.iter().enumerate().filter(|(_, token)| token.text(text) == "dependency")
    {
        let words: Vec<&str> = tokens[at..].iter().take(10).map(|token| token.text(text)).collect();
        let [_, ".", label, rest @ ..] = &words[..] else { continue };
        let output = match rest {
            [".", "outputs", ".", _, ..] if tokens[at + 6].kind == TokenKind::Identifier => {
                Some(tokens[at + 6])
            }
            [".", "outputs", "[", "\"", _, "\"", "]"] => Some(tokens[at + 7]),
            _ => None,
        };
        match (dependency_modules(unit, label, files), output) {
            (Some(modules), Some(output)) => {
                names.add("output", output.text(text), output.span, &modules);
            }
            (Some(modules), None) => {
                names.whole_outputs.extend(modules.into_iter().map(|module| (module, root.span)));
            }
            (None, output) => names.unresolved_outputs.extend(output.map(|output| output.span)),
        }
    }
    names.found.sort_by_key(|found| found.name);
    names
}
