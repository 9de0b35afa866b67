//! Finds the references to Terraform variables and outputs in a configuration: the keys of `inputs` and
//! `mock_outputs`, and `dependency.NAME.outputs.X`.

use super::TerragruntUnit;
use super::input_keys::InputKeys;
use super::model::evaluation::{UnitEvaluator, native_tree};
use super::model::unit::{UnitPlace, resolve_unit};
use crate::db::{Files, ParsedFile};
use crate::languages::interface::symbols::{Occurrence, Role, Symbol};
use crate::languages::terraform::editor::kind_of;
use crate::languages::terraform::model::SymbolKind;
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::parse::keys;
use crate::syntax::selections::Selections;
use std::path::{Path, PathBuf};

/// Returns the references to variables and outputs in `file`, which is one of the configurations of `unit`.
pub(super) fn find_interface_uses(
    unit: &TerragruntUnit,
    file: &Path,
    files: Files<'_>,
) -> InterfaceUses {
    collect_uses(unit, file, |unit, _| unit.modules.clone(), files)
}

/// Like [`find_interface_uses`], but also for the copies of remote modules, which a rename must not change.
pub(super) fn find_uses_with_copies(
    unit: &TerragruntUnit,
    file: &Path,
    files: Files<'_>,
) -> InterfaceUses {
    let located_module: ModulesOfUnit = |unit, files| {
        unit.locate_module(files).into_iter().map(|module| module.directory).collect()
    };
    collect_uses(unit, file, located_module, files)
}

/// A function that returns the directories of the modules that a unit may run.
type ModulesOfUnit = fn(&TerragruntUnit, Files<'_>) -> Vec<PathBuf>;

fn collect_uses(
    unit: &TerragruntUnit,
    file: &Path,
    modules_of: ModulesOfUnit,
    files: Files<'_>,
) -> InterfaceUses {
    let parsed = files.get::<ParsedFile>(file);
    let Some(document @ Document::Native { .. }) = parsed.document() else {
        return InterfaceUses::default();
    };

    let dependency_modules = |label: &str| {
        let units =
            unit.merged.iter().find_map(|file| dependency_units(&file.path, unit, label, files))?;
        Some(units.iter().flat_map(|directory| modules_of(&files.get(directory), files)).collect())
    };

    let mut uses = InterfaceUses::default();
    uses.add_inputs(document, &modules_of(unit, files));
    uses.add_mock_outputs(document, dependency_modules);
    uses.add_used_outputs(document, dependency_modules);
    uses.occurrences.sort_by_key(|occurrence| occurrence.name);
    uses
}

/// The references to variables and outputs in one configuration of a unit.
#[derive(Default)]
pub(super) struct InterfaceUses {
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

impl InterfaceUses {
    /// Returns the span of the first key of `inputs` with this name.
    pub(super) fn input_key(&self, name: &str) -> Option<Span> {
        self.find(|symbol| kind_of(symbol) == Some(SymbolKind::Variable) && symbol.name == name)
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
            let symbol = Symbol {
                kind: kind.noun(),
                type_name: None,
                name: name.to_owned(),
                owner,
                call_path: Vec::new(),
            };
            self.occurrences.push(Occurrence { symbol, name: span, role: Role::Reference });
        }
    }

    /// Adds the keys of `inputs`, as variables of `modules`.
    fn add_inputs(&mut self, document: Document<'_>, modules: &[PathBuf]) {
        let input_keys = InputKeys::collect(document);
        for key in &input_keys.literal_keys {
            self.add(SymbolKind::Variable, &key.name, key.span, modules);
        }
        self.computed_inputs = input_keys.computed_part;
    }

    /// Adds the keys of each `mock_outputs`, as outputs of the modules of its dependency.
    fn add_mock_outputs(
        &mut self,
        document: Document<'_>,
        dependency_modules: impl Fn(&str) -> Option<Vec<PathBuf>>,
    ) {
        for block in document.top_level().blocks("dependency", 1) {
            if let Some(mocks) = block.attribute("mock_outputs").and_then(native_tree)
                && let Some(label) = block.label()
                && let Some(modules) = dependency_modules(&label.text)
            {
                for key in keys(mocks.expression()) {
                    self.add(SymbolKind::Output, key.name, mocks.span_in_file(key.span), &modules);
                }
            }
        }
    }

    /// Adds the references that start with `dependency.LABEL`.
    fn add_used_outputs(
        &mut self,
        document: Document<'_>,
        dependency_modules: impl Fn(&str) -> Option<Vec<PathBuf>>,
    ) {
        for selection in Selections::with_name(document, "dependency").chains {
            let Some(root) = selection.root_named("dependency") else { continue };
            let modules = selection.step(0).and_then(|label| dependency_modules(&label.text));

            // `dependency.vpc.outputs.id`
            let output = if selection.has_step(1, "outputs") { selection.step(2) } else { None };

            let Some(modules) = modules else {
                self.unresolved_outputs.extend(output.map(|output| output.span));
                continue;
            };

            if let Some(output) = output {
                self.add(SymbolKind::Output, &output.text, output.span, &modules);
            } else {
                for module in modules {
                    self.whole_outputs.push(WholeOutputs { module, span: root.span });
                }
            }
        }
    }
}

/// Returns the possible directories of the dependency with this label in a `file` of `unit`, if they are all known.
fn dependency_units(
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
    let paths = evaluator
        .config(file, UnitPlace::of(unit))
        .attribute_texts(block.attribute("config_path")?);

    paths
        .into_iter()
        .map(|path| {
            resolve_unit(UnitPlace::of(unit), &path, files)
                .or_else(|| UnitPlace::of(unit).directory_at(&path, files))
        })
        .collect()
}
