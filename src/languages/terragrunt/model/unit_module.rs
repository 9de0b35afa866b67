//! The variables and outputs of the module that a unit runs, which are called its interface.
//!
//! The unit can add to the interface: it generates files, and copies its own Terraform files into the module.

use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{GapReason, OmissionReason, UncheckedCall};
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::environments::value_files::hidden_value_files;
use crate::languages::terraform::model::copies::ModuleLocation;
use crate::languages::terraform::model::{
    Declaration, FileDefinitions, GeneratedSource, Module, ModuleFile, ModuleSources, Symbol,
    SymbolKind, UNKNOWN_NAME,
};
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::typing::unit_inputs::DeclaredType;
use crate::languages::terragrunt::TerragruntUnit;
use crate::semantic::types::{ObjectField, Type, UNKNOWN_GAP, declared_type};
use crate::syntax::comments::without_comments;
use crate::text::find_word;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::Path;

/// The module of the unit in a directory, with the files that the unit adds to it.
#[derive(Default)]
pub(crate) struct UnitModule {
    /// Whether the source map has given the module, so that it may differ from the version that the unit runs.
    pub(crate) is_mapped: bool,
    /// The outputs as an object. `None` if the name of any variable or output may be unknown.
    pub(crate) outputs: Option<Type>,
    /// The reason why names may be unknown although the module and the files of the unit are found.
    pub(super) gap: Option<GapReason>,
    pub(crate) variables: BTreeSet<String>,
    /// The variables without a default.
    pub(crate) required_variables: BTreeSet<String>,
    /// The variables that `*.tfvars` files set.
    pub(crate) variables_in_tfvars: HashSet<String>,
    /// The variables that the files of the unit declare or override. The interface of the module lacks them.
    pub(crate) added_variables: HashMap<String, AddedVariable>,
}

/// A variable that a copied or generated file declares or overrides.
pub(crate) struct AddedVariable {
    /// `None` if the type is invalid, or if there are several possible declarations.
    pub(crate) declared_type: Option<DeclaredType>,
    pub(crate) has_validation: bool,
}

impl UnitModule {
    /// Checks whether the names of all variables and outputs are known.
    pub(crate) const fn is_known(&self) -> bool {
        self.outputs.is_some()
    }

    /// Checks whether the variable `name` reaches Terraform as the module itself declares it.
    pub(crate) fn keeps_variable(&self, name: &str) -> bool {
        self.variables.contains(name) && !self.added_variables.contains_key(name)
    }

    /// Returns a diagnostic that relies on this module, with the doubt that a mapped module needs.
    pub(crate) fn qualify(&self, diagnostic: Diagnostic) -> Diagnostic {
        if self.is_mapped { diagnostic.in_mapped_checkout() } else { diagnostic }
    }
}

impl Derived for UnitModule {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let Ok(ModuleLocation { directory: source_directory, is_mapped }) =
            unit.locate_module(files)
        else {
            return Self::default();
        };
        if unit.unknown_files.is_some() {
            return Self::default();
        }

        let source = files.get::<Module>(&source_directory);
        let extended_module =
            module_in_copy(&source, UnitFiles { unit: &unit, module: &source_directory, files });
        let module = extended_module.as_ref().unwrap_or(&source);

        let gap = source.gap_hiding(&["variable", "output"]).or_else(|| gap_in_interface(module));
        let outputs = if gap.is_some() {
            None
        } else if extended_module.is_some() || is_mapped {
            // A file that the unit adds can replace an output, and another version can give it another type. So only
            // the names are known.
            Some(untyped_outputs(module))
        } else {
            Some(typed_outputs(module, &ModuleInterface::of(&source.directory, files)))
        };

        let mut variables = BTreeSet::new();
        let mut required_variables = BTreeSet::new();
        for declaration in module.symbols(SymbolKind::Variable) {
            let name = declaration.symbol.name();
            variables.insert(name.to_owned());
            if declaration.variable().is_some_and(|variable| !variable.has_default) {
                required_variables.insert(name.to_owned());
            }
        }

        let variables_in_tfvars = find_tfvars_names(module, unit.home(), files);
        let added_variables = find_added_variables(module, files);
        Self {
            is_mapped,
            outputs,
            gap,
            variables,
            required_variables,
            variables_in_tfvars,
            added_variables,
        }
    }
}

fn find_added_variables(module: &Module, files: Files<'_>) -> HashMap<String, AddedVariable> {
    let added_files = module.files.iter().filter(|file| !file.is_own());
    let symbols: HashSet<&Symbol> = added_files
        .flat_map(|file| &file.definitions)
        .map(|definition| &definition.symbol)
        .filter(|symbol| symbol.kind == SymbolKind::Variable)
        .collect();
    if symbols.is_empty() {
        return HashMap::default();
    }

    // The other files of the module need not be parsed.
    let declares_any = |file: &&ModuleFile| {
        file.definitions.iter().any(|definition| symbols.contains(&definition.symbol))
    };
    let module = module.with_files(module.files.iter().filter(declares_any).cloned().collect());
    let sources = ModuleSources::new(&module, files);

    let read_type = |variable: &Declaration| {
        let Some(attribute) = sources.argument(variable, "type") else {
            return Some(DeclaredType::Missing);
        };
        let mut errors = Vec::new();
        let constraint = declared_type(&attribute.tree()?, &mut errors);
        errors.is_empty().then_some(DeclaredType::Written(constraint))
    };

    let mut variables = HashMap::default();
    for variable in symbols.iter().filter_map(|symbol| module.symbol(&symbol.address)) {
        let added = AddedVariable {
            declared_type: read_type(variable).filter(|_| variable.alternatives.is_empty()),
            has_validation: sources.items(variable).iter().any(|item| item.is("validation")),
        };
        variables.insert(variable.symbol.name().to_owned(), added);
    }
    variables
}

/// Returns the module with the files in its `copy`, or `None` if these have the same variables and outputs.
fn module_in_copy(source: &Module, copy: UnitFiles<'_>) -> Option<Module> {
    let candidates = copy.generated_in_module().filter(|file| may_affect_interface(file));
    let mut added_files: Vec<_> =
        candidates.map(|file| ModuleFile::generated(&file, copy.files)).collect();
    added_files.retain(|file| affects_interface(file));
    added_files.extend(copy.copied_files());

    let is_replaced = |file: &ModuleFile| affects_interface(file) && copy.lacks(&file.path);
    if added_files.is_empty() && !source.files.iter().any(is_replaced) {
        return None;
    }
    Some(source.with_files(copy.kept_files(source).cloned().chain(added_files).collect()))
}

/// Checks whether a file may define or set a variable, or define an output.
fn affects_interface(file: &FileDefinitions) -> bool {
    let is_in_interface = |kind| matches!(kind, SymbolKind::Variable | SymbolKind::Output);
    file.is_broken()
        || !file.values.is_empty()
        || file.definitions.iter().any(|definition| is_in_interface(definition.symbol.kind))
}

/// Like [`affects_interface`], without parsing the file. Most generated files only configure providers.
fn may_affect_interface(file: &GeneratedSource) -> bool {
    let has_keyword =
        |text: &str| ["variable", "output"].iter().any(|word| find_word(text, word).is_some());

    // A word in a comment must not count. Otherwise, a syntax error in that file would make the whole module
    // unknown. The first search only saves the removal of the comments.
    if has_keyword(&file.text) && has_keyword(&without_comments(&file.text)) {
        return true;
    }

    // An unknown part at the start of a line can be any block.
    if file.text.lines().any(|line| line.starts_with(UNKNOWN_NAME)) {
        return true;
    }
    file.name.to_string_lossy().contains(".tfvars")
}

/// Returns why the names of some variables or outputs in the files of a module are not known.
fn gap_in_interface(module: &Module) -> Option<GapReason> {
    if let Some(gap) = module.files.iter().find_map(ModuleFile::gap_reason) {
        return Some(gap);
    }

    let mut declarations =
        module.symbols(SymbolKind::Variable).chain(module.symbols(SymbolKind::Output));
    declarations
        .any(|declaration| declaration.symbol.name().contains(UNKNOWN_NAME))
        .then_some(GapReason::UnknownGeneratedNames)
}

/// Returns an object with a field of unknown type for each output.
fn untyped_outputs(module: &Module) -> Type {
    let outputs = module.symbols(SymbolKind::Output);
    Type::object(outputs.map(|output| ObjectField::new(output.symbol.name(), Type::UNKNOWN)))
}

/// Returns an object with a field for each output, which has the type of the output in the state.
fn typed_outputs(module: &Module, interface: &ModuleInterface) -> Type {
    Type::object(module.symbols(SymbolKind::Output).map(|output| {
        let name = output.symbol.name();
        match interface.output_type(name) {
            Some(output_type) => ObjectField::new(name, type_in_state(output_type)),
            None => ObjectField::new(name, Type::UNKNOWN),
        }
    }))
}

/// Returns the type of an output in the state. The value is dropped, since the state can be older than the
/// code.
pub(crate) fn type_in_state(output: &Type) -> Type {
    // The first letter of a string is kept, since it shows that the text is not JSON.
    match output.text().and_then(|text| text.chars().next()) {
        Some(letter) if letter.is_alphabetic() => {
            Type::partial(&format!("{letter}{UNKNOWN_GAP}")).hidden()
        }
        _ => output.erased(),
    }
}

/// Returns the names of the variables that are set in the `*.tfvars` files of a module or of its unit.
fn find_tfvars_names(module: &Module, unit_directory: &Path, files: Files<'_>) -> HashSet<String> {
    let mut names = HashSet::default();
    let mut add_names = |file: &FileDefinitions| {
        names.extend(file.values.iter().map(|value| value.name.name.to_string()));
    };

    for file in &module.files {
        add_names(file);
    }
    for directory in [unit_directory, &module.directory] {
        for path in hidden_value_files(directory, files) {
            add_names(&files.get(&path));
        }
    }
    names
}

/// Returns the reason why the variables of the module of a unit are not known.
pub(crate) fn reason_for_unknown_module(
    unit: &TerragruntUnit,
    files: Files<'_>,
) -> Option<OmissionReason> {
    if let Err(reason) = unit.locate_module(files) {
        return Some(reason);
    }
    if let Some(cause) = unit.unknown_files.clone() {
        return Some(UncheckedCall::UnknownFilesOfUnit { cause }.into());
    }
    let gap = files.get::<UnitModule>(&unit.directory).gap.clone()?;
    Some(UncheckedCall::IncompleteModuleOfUnit { gap }.into())
}
