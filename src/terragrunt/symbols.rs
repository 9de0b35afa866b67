//! Names of Terraform variables and outputs in a configuration of Terragrunt.

use super::Unit;
use super::evaluation::{Evaluator, tree_of};
use crate::db::{Files, ParsedFile};
use crate::span::Span;
use crate::symbol::{Occurrence, Role, Symbol};
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::parse::{keys, unwrapped};
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::SymbolKind;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// The names in one configuration of a unit. The owner of a symbol is the directory of its module.
#[derive(Default)]
pub(super) struct ModuleNames {
    pub(super) found: Vec<Occurrence>,
    /// The part of `inputs` whose keys are not written out, if there is one.
    pub(super) computed_inputs: Option<Span>,
    pub(super) whole_outputs: Vec<WholeOutputs>,
    /// The outputs that are selected from dependencies whose directory is not known.
    pub(super) unresolved_outputs: Vec<Span>,
}

/// A use of all outputs of a dependency at once.
pub(super) struct WholeOutputs {
    pub(super) module: PathBuf,
    pub(super) span: Span,
}

impl ModuleNames {
    /// Returns the keys of the `inputs` of a configuration, as variables of `modules`.
    pub(super) fn of_inputs(document: Document<'_>, modules: &[PathBuf]) -> Self {
        let mut names = Self::default();
        if let Some(inputs) = document.top_level().find("inputs") {
            match tree_of(inputs) {
                Some(tree) => names.add_inputs(&tree, tree.expression(), modules),
                None => names.computed_inputs = Some(inputs.key().span),
            }
        }
        names
    }

    /// Returns the first key of `inputs` with a name.
    pub(super) fn input(&self, name: &str) -> Option<Span> {
        let is_input =
            |symbol: &Symbol| symbol.kind == SymbolKind::Variable.noun() && symbol.name == name;
        Some(self.found.iter().find(|found| is_input(&found.symbol))?.name)
    }

    fn add(&mut self, kind: SymbolKind, name: &str, span: Span, modules: &[PathBuf]) {
        self.found.extend(modules.iter().map(|module| {
            let owner = Some(module.to_string_lossy().into_owned());
            let symbol =
                Symbol { kind: kind.noun(), type_name: None, name: name.to_owned(), owner };
            Occurrence { symbol, name: span, role: Role::Reference }
        }));
    }

    fn add_keys(
        &mut self,
        kind: SymbolKind,
        tree: &ValueTree<'_>,
        object: &Expression,
        modules: &[PathBuf],
    ) {
        for key in keys(object) {
            self.add(kind, key.name, tree.place(key.span), modules);
        }
    }

    fn add_inputs(&mut self, tree: &ValueTree<'_>, inputs: &Expression, modules: &[PathBuf]) {
        match unwrapped(inputs) {
            Expression::FuncCall(call) if call.name.name.as_str() == "merge" => {
                call.args.iter().for_each(|part| self.add_inputs(tree, part, modules));
            }
            Expression::Conditional(choice) => {
                self.add_inputs(tree, &choice.true_expr, modules);
                self.add_inputs(tree, &choice.false_expr, modules);
            }
            other => {
                self.add_keys(SymbolKind::Variable, tree, other, modules);
                if other.as_object().is_none_or(|object| object.len() != keys(other).count()) {
                    self.computed_inputs.get_or_insert(tree.span_of(other));
                }
            }
        }
    }
}

/// Returns the modules of the dependency of `unit` with this label, if its directory is known.
fn dependency_modules(unit: &Unit, label: &str, files: Files<'_>) -> Option<Vec<PathBuf>> {
    let has_label = |block: &Node<'_>| block.label().is_some_and(|own| own.text == label);
    let modules_at = |path: String| {
        Some(files.get::<Unit>(&files.directory(&unit.directory, path)?).modules.clone())
    };
    unit.configs.iter().find_map(|file| {
        let parsed = files.get::<ParsedFile>(file);
        let block = parsed.document()?.top_level().blocks("dependency", 1).find(has_label)?;
        let paths = Evaluator::new(files)
            .config(file, &unit.directory)
            .texts_of(block.attribute("config_path")?);
        Some(paths.into_iter().map(modules_at).collect::<Option<Vec<_>>>()?.concat())
    })
}

/// Returns the name of the output in `.outputs.NAME` or `.outputs["NAME"]` at the start of `tokens`.
fn selected_output(text: &str, tokens: &[Token]) -> Option<Token> {
    let words: Vec<&str> = tokens.iter().take(7).map(|token| token.text(text)).collect();
    match words[..] {
        [".", "outputs", ".", _, ..] => {
            Some(tokens[3]).filter(|name| name.kind == TokenKind::Identifier)
        }
        [".", "outputs", "[", "\"", _, "\"", "]"] => Some(tokens[4]),
        _ => None,
    }
}

/// Returns the names in `file`, which is one of the configurations of `unit`.
pub(super) fn module_names(unit: &Unit, file: &Path, files: Files<'_>) -> ModuleNames {
    let parsed = files.get::<ParsedFile>(file);
    let Some(document @ Document::Native { text, tokens, .. }) = parsed.document() else {
        return ModuleNames::default();
    };
    let mut names = ModuleNames::of_inputs(document, &unit.modules);
    for block in document.top_level().blocks("dependency", 1) {
        if let Some(mocks) = block.attribute("mock_outputs").and_then(tree_of)
            && let Some(modules) =
                block.label().and_then(|label| dependency_modules(unit, &label.text, files))
        {
            names.add_keys(SymbolKind::Output, &mocks, mocks.expression(), &modules);
        }
    }
    for index in (0..tokens.len()).filter(|index| tokens[*index].text(text) == "dependency") {
        let [root, dot, label, rest @ ..] = &tokens[index..] else { continue };
        if dot.kind != TokenKind::Dot {
            continue;
        }
        match (dependency_modules(unit, label.text(text), files), selected_output(text, rest)) {
            (Some(modules), Some(output)) => {
                names.add(SymbolKind::Output, output.text(text), output.span, &modules);
            }
            (Some(modules), None) => names
                .whole_outputs
                .extend(modules.into_iter().map(|module| WholeOutputs { module, span: root.span })),
            (None, output) => names.unresolved_outputs.extend(output.map(|output| output.span)),
        }
    }
    names.found.sort_by_key(|found| found.name);
    names
}
