//! Finds the references to Terraform variables and outputs in a configuration: the keys of `inputs` and
//! `mock_outputs`, and `dependency.NAME.outputs.X`.

use super::TerragruntUnit;
use super::evaluation::{UnitEvaluator, tree_of};
use super::objects::{has_only_literal_keys, merged_parts};
use crate::db::{Files, ParsedFile};
use crate::sort;
use crate::span::Span;
use crate::symbol::{Occurrence, Role, Symbol};
use crate::syntax::document::{Document, Node, ValueTree};
use crate::syntax::parse::keys;
use crate::syntax::selections::Selections;
use crate::terraform::model::SymbolKind;
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// Returns the references to variables and outputs in `file`, which is one of the configurations of `unit`.
pub(super) fn module_names(unit: &TerragruntUnit, file: &Path, files: Files<'_>) -> ModuleNames {
    let parsed = files.get::<ParsedFile>(file);
    let Some(document @ Document::Native { .. }) = parsed.document() else {
        return ModuleNames::default();
    };

    let mut names = ModuleNames::of_inputs(document, &unit.modules);
    names.add_mock_outputs(unit, document, files);
    names.add_used_outputs(unit, document, files);
    sort::by_key(&mut names.occurrences, |occurrence| occurrence.name);
    names
}

/// The references to variables and outputs in one configuration of a unit.
#[derive(Default)]
pub(super) struct ModuleNames {
    /// The owner of each symbol is the directory of its module.
    pub(super) occurrences: Vec<Occurrence>,
    /// The part of `inputs` whose keys are not written out, if there is one.
    pub(super) computed_inputs: Option<Span>,
    whole_outputs: Vec<WholeOutputs>,
    /// The outputs that are selected from dependencies whose directory is not known.
    pub(super) unresolved_outputs: Vec<Span>,
}

/// A use of all outputs of a dependency at once, such as `inputs = dependency.vpc.outputs`.
struct WholeOutputs {
    module: PathBuf,
    span: Span,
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

    /// Returns the span of the first key of `inputs` with this name.
    pub(super) fn input(&self, name: &str) -> Option<Span> {
        self.find(|symbol| symbol.kind == SymbolKind::Variable.noun() && symbol.name == name)
    }

    /// Returns the span of the first reference to a symbol of the module in the directory `module`.
    pub(super) fn reference_to(&self, target: &Symbol, module: &Path) -> Option<Span> {
        self.find(|symbol| {
            symbol.has_same_name(target) && symbol.owner.as_deref().map(Path::new) == Some(module)
        })
    }

    /// Returns the span of the first use of all outputs of the module in the directory `module`.
    pub(super) fn use_of_all_outputs(&self, module: &Path) -> Option<Span> {
        let outputs = self.whole_outputs.iter().find(|outputs| outputs.module == module)?;
        Some(outputs.span)
    }

    fn find(&self, is_wanted: impl Fn(&Symbol) -> bool) -> Option<Span> {
        let occurrence =
            self.occurrences.iter().find(|occurrence| is_wanted(&occurrence.symbol))?;
        Some(occurrence.name)
    }

    /// Adds a reference to the symbol with this name in each of `modules`.
    fn add(&mut self, kind: SymbolKind, name: &str, span: Span, modules: &[PathBuf]) {
        for module in modules {
            let owner = Some(module.to_string_lossy().into_owned());
            let symbol =
                Symbol { kind: kind.noun(), type_name: None, name: name.to_owned(), owner };
            self.occurrences.push(Occurrence { symbol, name: span, role: Role::Reference });
        }
    }

    /// Adds a reference for each literal key of an object.
    fn add_keys(
        &mut self,
        kind: SymbolKind,
        tree: &ValueTree<'_>,
        object: &Expression,
        modules: &[PathBuf],
    ) {
        for key in keys(object) {
            self.add(kind, key.name, tree.span_in_file(key.span), modules);
        }
    }

    /// Adds the keys of an object, also in the arguments of `merge` and the branches of a conditional.
    fn add_inputs(&mut self, tree: &ValueTree<'_>, inputs: &Expression, modules: &[PathBuf]) {
        for part in merged_parts(inputs) {
            if let Expression::Conditional(conditional) = part {
                self.add_inputs(tree, &conditional.true_expr, modules);
                self.add_inputs(tree, &conditional.false_expr, modules);
                continue;
            }

            self.add_keys(SymbolKind::Variable, tree, part, modules);
            if !has_only_literal_keys(part) {
                self.computed_inputs.get_or_insert(tree.span_of(part));
            }
        }
    }

    /// Adds the keys of each `mock_outputs`, as outputs of the modules of its dependency.
    fn add_mock_outputs(
        &mut self,
        unit: &TerragruntUnit,
        document: Document<'_>,
        files: Files<'_>,
    ) {
        for block in document.top_level().blocks("dependency", 1) {
            if let Some(mocks) = block.attribute("mock_outputs").and_then(tree_of)
                && let Some(label) = block.label()
                && let Some(modules) = dependency_modules(unit, &label.text, files)
            {
                self.add_keys(SymbolKind::Output, &mocks, mocks.expression(), &modules);
            }
        }
    }

    /// Adds the references that start with `dependency.LABEL`.
    fn add_used_outputs(
        &mut self,
        unit: &TerragruntUnit,
        document: Document<'_>,
        files: Files<'_>,
    ) {
        for selection in Selections::with_name(document, "dependency").chains {
            let Some(root) = selection.root_named("dependency") else { continue };
            let modules =
                selection.step(0).and_then(|label| dependency_modules(unit, &label.text, files));

            // `dependency.vpc.outputs.id`
            let output = if selection.has_step(1, "outputs") { selection.step(2) } else { None };

            match (modules, output) {
                (Some(modules), Some(output)) => {
                    self.add(SymbolKind::Output, &output.text, output.span, &modules);
                }
                (Some(modules), None) => {
                    for module in modules {
                        self.whole_outputs.push(WholeOutputs { module, span: root.span });
                    }
                }
                (None, Some(output)) => self.unresolved_outputs.push(output.span),
                (None, None) => {}
            }
        }
    }
}

/// Returns the modules of the dependency of `unit` with this label, if its directory is known.
fn dependency_modules(
    unit: &TerragruntUnit,
    label: &str,
    files: Files<'_>,
) -> Option<Vec<PathBuf>> {
    unit.configs.iter().find_map(|file| dependency_modules_in(file, unit, label, files))
}

/// Like [`dependency_modules`], for the block in one configuration of the unit.
fn dependency_modules_in(
    file: &Path,
    unit: &TerragruntUnit,
    label: &str,
    files: Files<'_>,
) -> Option<Vec<PathBuf>> {
    let parsed = files.get::<ParsedFile>(file);
    let has_label =
        |block: &Node<'_>| block.label().is_some_and(|block_label| block_label.text == label);
    let block = parsed.document()?.top_level().blocks("dependency", 1).find(has_label)?;

    let evaluator = UnitEvaluator::new(files);
    let paths = evaluator.config(file, &unit.directory).texts_of(block.attribute("config_path")?);

    let mut modules = Vec::new();
    for path in paths {
        let directory = files.directory(&unit.directory, path)?;
        modules.extend_from_slice(&files.get::<TerragruntUnit>(&directory).modules);
    }
    Some(modules)
}
