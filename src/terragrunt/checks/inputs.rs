//! The inputs of a unit, compared with the variables of its local module.

use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::messages::{missing_argument, unknown_argument};
use crate::table_checker::{Checker, Node, mismatches, object};
use crate::terraform::typing::Analysis;
use crate::terraform::{Module, ModuleFile, ModuleFiles, SymbolKind};
use crate::terragrunt::readers::{is_template, runs_in_place};
use crate::terragrunt::strings::blocks;
use crate::terragrunt::{Readers, UNKNOWN_NAME, Unit, inputs};
use crate::types::{Type, convert};
use foldhash::HashSet;
use std::collections::BTreeMap;
use std::path::Path;

/// The module of the unit in a directory, with the files that the unit adds to it.
#[derive(Default)]
pub(crate) struct Interface {
    /// The outputs as an object. `None` unless the whole module is known.
    pub(crate) outputs: Option<Type>,
    /// The variables, and whether each is required.
    variables: BTreeMap<String, bool>,
    /// The variables that `*.tfvars` files set.
    values: HashSet<String>,
}

impl Derived for Interface {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<Unit>(directory);
        let Some(source) = unit.module().filter(|_| !unit.is_partial) else {
            return Self::default();
        };
        let parts = [directory, source].map(|it| files.get::<ModuleFiles>(it));
        // Most generated files only configure providers.
        let relevant = unit.generated.iter().filter(|it| {
            ["variable", "output"].iter().any(|word| it.text.contains(word))
                || it.text.lines().any(|line| line.starts_with(UNKNOWN_NAME))
                || it.name.to_string_lossy().contains(".tfvars")
        });
        let generated: Vec<_> = relevant.map(|it| ModuleFile::generated(it, files).index).collect();
        let written = parts.iter().flat_map(|it| &it.files).map(|it| &*it.index);
        let module =
            Module::new(generated.iter().map(|it| &**it).chain(written).map(|it| &it.names));
        let names = |kind| module.symbols(kind).map(|it| (it.first.symbol.name(), it));
        let is_known = parts[1].files.iter().any(|it| it.index.names.role.is_configuration())
            && !parts[1].is_partial()
            && module.files.iter().all(|it| !it.incomplete)
            && names(SymbolKind::Variable)
                .chain(names(SymbolKind::Output))
                .all(|it| !it.0.contains(UNKNOWN_NAME));
        Self {
            outputs: is_known.then(|| {
                object(
                    &names(SymbolKind::Output).map(|it| it.0).collect::<Vec<_>>(),
                    &Type::UNKNOWN,
                )
            }),
            variables: names(SymbolKind::Variable)
                .map(|(name, it)| (name.to_owned(), !it.variable().has_default))
                .collect(),
            values: module
                .files
                .iter()
                .flat_map(|it| &it.values)
                .map(|it| it.name.to_string())
                .collect(),
        }
    }
}

/// Returns why the inputs of the unit with the configuration at `path` are not checked, if they are not.
pub(crate) fn unchecked_inputs(path: &Path, files: Files<'_>) -> Option<&'static str> {
    let unit = files.get::<Unit>(parent(path));
    let reason = if files.get::<ParsedFile>(path).file_type.is_json {
        "the content of `terragrunt.hcl.json` is not checked"
    } else if unit.module().is_none() {
        "the source of the unit is not one local module"
    } else if files.get::<Interface>(&unit.directory).outputs.is_none() {
        "a part of the module of the unit is not known"
    } else if is_template(path, files) {
        "the unit is copied to the place where it is run"
    } else {
        return None;
    };
    // A file that others include is not a unit.
    (!Readers::around(path, files).is_included(path)).then_some(reason)
}

pub(crate) fn check(checker: &mut Checker<'_>, unit: &Unit) {
    let (tree, files) = (checker.tree, checker.files);
    let (path, interface) = (&tree.paths[0], files.get::<Interface>(&unit.directory));
    let Some(module) = unit.module().filter(|_| interface.outputs.is_some()) else { return };
    let own = tree.select("inputs").pop();
    let own_type = own.map_or(Type::UNKNOWN, |it| checker.type_of(it));
    let (mut found, mut set, mut is_open, mut arguments) =
        (Vec::new(), interface.values.clone(), false, String::new());
    set.extend(own_type.names().into_iter().map(str::to_owned));
    for config in &unit.configs {
        let file = files.get::<ParsedFile>(config);
        let Some(document) = file.document() else { return };
        let names = inputs(document, &unit.modules);
        is_open |=
            names.computed_inputs.is_some() && (config != path || own_type.fields().is_none());
        arguments.extend(blocks(document, "terraform").map(|it| &file.text[it.span.range()]));
        for input in names.found {
            let name = input.symbol.name;
            if config == path
                && !interface.variables.contains_key(&name)
                && !is_read(path, &name, files)
            {
                let meant = checker
                    .budget
                    .similar_name(&name, interface.variables.keys().map(String::as_str));
                found.push(unknown_argument::ignored(input.name, &name, meant));
                set.extend(meant.map(str::to_owned));
            }
            set.insert(name);
        }
    }
    let has_files = ["var_files", "-var"].iter().any(|it| arguments.contains(it));
    let is_passed = |name: &str| {
        has_files
            || arguments.contains(&format!("TF_VAR_{name}"))
            || interface.values.contains(name)
    };
    is_open |= arguments.contains("TF_VAR_$")
        || arguments
            .split("env_vars")
            .skip(1)
            .any(|it| !it.trim_start_matches([' ', '=']).starts_with('{'));
    let missing = interface.variables.iter().filter(|(name, is_required)| {
        **is_required && !is_open && !set.contains(*name) && !is_passed(name)
    });
    let missing: Vec<&str> = missing.map(|it| &**it.0).collect();
    if let Some(at) = own.or(tree.top_level().next()).filter(|_| !missing.is_empty()) {
        found.push(missing_argument::missing(at.key().span, "input", &missing).mild());
    }
    if let Some(at) = own {
        // A deep merge can complete an object, and a file of the unit can replace one of the module.
        let is_replaced =
            module != unit.directory && !ModuleFiles::paths(&unit.directory, files).is_empty();
        if !at.document.may_hold("\"deep") {
            found.extend(types(at, &own_type, &files.get(module), |name| {
                is_replaced || is_passed(name)
            }));
        }
    }
    if !found.is_empty() && runs_in_place(path, files) {
        checker.found[0].extend(found);
    }
}

/// Checks whether another configuration may read an input of the one at `path`.
fn is_read(path: &Path, name: &str, files: Files<'_>) -> bool {
    Readers::around(path, files)
        .of(path)
        .iter()
        .any(|it| files.may_contain(it, ".inputs") && files.may_contain(it, name))
}

/// Checks the types of inputs. They reach the module as text: strings as they are, and the rest as JSON.
fn types(
    at: Node<'_>,
    inputs: &Type,
    module: &Analysis,
    may_differ: impl Fn(&str) -> bool,
) -> Vec<Diagnostic> {
    let Some(whole) = at.value() else { return Vec::new() };
    let written: foldhash::HashMap<_, _> = at
        .document
        .entries(whole)
        .into_iter()
        .flatten()
        .map(|(key, value)| (key.text, value))
        .collect();
    let mut all = Vec::new();
    for field in inputs.fields().unwrap_or_default() {
        let Some(target) = module.variable_type(&field.name) else { continue };
        let text = convert(&field.of, &Type::STRING).ok();
        let may_be_code =
            |it: &Type| it.as_str().is_none_or(|it| it.contains(['[', '{']) || it == "null");
        if !matches!(target.shape(), crate::types::Shape::String(_))
            && !text.as_ref().is_some_and(may_be_code)
        {
            let value = written.get(&*field.name).copied().unwrap_or(whole);
            let found = mismatches(
                at.document.text(),
                (&field.name, value),
                text.as_ref().filter(|_| target.is_primitive()).unwrap_or(&field.of),
                target,
            );
            all.extend(
                found.into_iter().map(|it| if may_differ(&field.name) { it.mild() } else { it }),
            );
        }
    }
    all
}
