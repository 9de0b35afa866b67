//! Answers the questions of the Terraform code about the units that run a module. Most of this file
//! refuses to rename a symbol of a module if a unit may use it in a place that the rename cannot change.

use super::symbols::{ModuleNames, module_names};
use super::{Terragrunt, Unit, Units, known_inputs};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::{FileType, Semantics};
use crate::span::Span;
use crate::symbol::Symbol;
use crate::terraform::deployment::{Deployment, Generated, Inputs, Orchestrator};
use crate::terraform::editor::{UseSearch, Verdict};
use crate::terraform::model::{Role, SymbolKind, module_paths};
use crate::text::find_word;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Orchestrator for Terragrunt {
    fn deployment_in(&self, directory: &Path, files: Files<'_>) -> Arc<Deployment> {
        Arc::clone(&files.get::<Unit>(directory).deployment)
    }

    fn deployments_of(&self, module: &Path, files: Files<'_>) -> Vec<Arc<Deployment>> {
        Units::around(module, files)
            .running(module)
            .map(|unit| Arc::clone(&unit.deployment))
            .collect()
    }

    fn is_template(&self, path: &Path, files: Files<'_>) -> bool {
        Units::around(parent(path), files).templates.contains(path)
    }

    fn texts_with_inputs(&self, module: &Path, files: Files<'_>) -> Option<Vec<Arc<str>>> {
        let units = Units::around(module, files);
        let calls = units.generated_calls.iter().filter(|text| mentions_directory(text, module));
        let mut texts: Vec<_> = calls.cloned().collect();

        for unit in units.running(module) {
            let is_computed = |path: &PathBuf| files.get::<InputKeys>(path).are_computed;
            if unit.has_unknown_include || unit.configs.iter().any(is_computed) {
                return None;
            }

            texts.extend(unit.configs.iter().filter_map(|path| files.text(path)));
            texts.extend(unit.generated.iter().map(|file| Arc::clone(&file.text)));
        }
        Some(texts)
    }

    fn inputs_of(
        &self,
        deployment: &Deployment,
        files: Files<'_>,
    ) -> Result<Arc<[Inputs]>, &'static str> {
        known_inputs::unit_inputs(deployment, files)
    }

    fn check_rename(&self, search: &UseSearch<'_>) -> Verdict {
        let units = Units::around(search.home, search.files);
        for unit in units.running(search.home) {
            check_added_files(search, unit)?;
        }

        // Only variables and outputs can be used from outside of the module.
        if !search.is_in_interface() {
            return Ok(());
        }

        for generated in units.all.iter().flat_map(|unit| &unit.generated) {
            check_generated_call(search, generated)?;
        }

        for path in search.candidates() {
            if FileType::of(path).semantics() != Semantics::Terraform {
                for unit in units.running(search.home) {
                    check_reader(search, path, unit)?;
                }
            }
        }

        if search.is(SymbolKind::Variable) {
            for unit in units.running(search.home) {
                check_inputs(search, unit)?;
            }
        } else if units.running(search.home).next().is_some() {
            // Any unit may read the output, through a dependency on one that runs the module.
            for unit in &units.all {
                check_dependent(search, unit)?;
            }
        }
        Ok(())
    }
}

/// The keys of the `inputs` of a configuration.
struct InputKeys {
    /// Whether there may be keys that are not written in the file.
    are_computed: bool,
}

impl Derived for InputKeys {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let are_computed = match files.get::<ParsedFile>(path).valid_document() {
            Some(document) => ModuleNames::of_inputs(document, &[]).computed_inputs.is_some(),
            None => true,
        };
        Self { are_computed }
    }
}

/// Checks whether a text contains the name of a directory.
fn mentions_directory(text: &str, directory: &Path) -> bool {
    directory.file_name().is_some_and(|name| find_word(text, &name.to_string_lossy()).is_some())
}

/// Returns whether a generated file may use or define `name`, which is the old or the new name of the
/// symbol.
fn may_use_name(search: &UseSearch<'_>, generated: &Generated, name: &str) -> bool {
    let text = &generated.text;
    if find_word(text, name).is_none() {
        return false;
    }

    // In `locals` and `*.tfvars` it is written `name = …`; elsewhere `var.name` or `variable "name"`.
    let can_be_bare =
        search.is(SymbolKind::Local) || Role::of_file(&generated.name) == Role::Values;
    can_be_bare || text.contains(&format!(".{name}")) || text.contains(&format!("\"{name}\""))
}

/// Refuses the rename if a file that a unit generates or copies into the module may use the symbol.
fn check_added_files(search: &UseSearch<'_>, unit: &Unit) -> Verdict {
    for path in &unit.configs {
        search.rename.check_syntax(path, search.files)?;
    }

    for generated in &unit.generated {
        if may_use_name(search, generated, search.name())
            || may_use_name(search, generated, search.rename.name)
        {
            search.refuse_word(
                "the name occurs in a file that Terragrunt generates",
                &generated.origin,
                "generate",
            )?;
        }
    }

    if unit.directory != search.home {
        let copied = module_paths(&unit.directory, search.files);
        for path in copied.iter().filter(|path| Role::of_file(path).is_configuration()) {
            search.refuse_word(
                "a file that Terragrunt copies into the module may use it",
                path,
                search.name(),
            )?;
        }
    }

    let reason = "unknown files that may use it are generated by the Terragrunt unit";
    search.refuse(reason, &unit.configs[0], unit.is_partial.then(Span::default))
}

/// Refuses the rename if a generated file may call the module and use the symbol.
fn check_generated_call(search: &UseSearch<'_>, generated: &Generated) -> Verdict {
    let Generated { origin, text, .. } = generated;
    if [search.name(), "module"].iter().all(|word| find_word(text, word).is_some())
        && mentions_directory(text, search.home)
    {
        search.refuse_word("a call that Terragrunt generates may use it", origin, "generate")?;
    }
    Ok(())
}

/// Refuses the rename if the file at `path` may read the symbol as an input or an output of `unit`, which
/// runs or may run the module.
fn check_reader(search: &UseSearch<'_>, path: &Path, unit: &Unit) -> Verdict {
    if !mentions_directory(&search.files.text(path).unwrap_or_default(), &unit.directory) {
        return Ok(());
    }

    if search.is(SymbolKind::Variable) {
        search.refuse_word(
            "another configuration reads its input",
            path,
            &format!("inputs.{}", search.name()),
        )
    } else if !unit.certainly_runs(search.home) && !search.rename.uses.found.contains_key(path) {
        search.refuse_word(
            "it is used from a Terragrunt unit that may run this module",
            path,
            search.name(),
        )
    } else {
        Ok(())
    }
}

/// Refuses the rename if a unit may set the variable other than by a literal key of its own `inputs`.
fn check_inputs(search: &UseSearch<'_>, unit: &Unit) -> Verdict {
    let name = search.name();

    // The unit's own configuration comes first, so the flag is set before the included files are visited.
    let mut is_set_by_unit = false;
    for path in &unit.configs {
        search.refuse_word("an environment variable sets it", path, &format!("TF_VAR_{name}"))?;

        // The argument is written `"-var", "name=…"` or `"-var=name=…"`.
        let text = search.files.text(path).unwrap_or_default();
        let flag = ["\"", "-var="].iter().find_map(|start| text.find(&format!("{start}{name}=")));
        search.refuse("an argument sets it", path, flag.map(Span::at))?;

        if !unit.certainly_runs(search.home) {
            search.refuse_word("a Terragrunt unit that may run this module sets it", path, name)?;
        }

        let names = module_names(unit, path, search.files);
        if unit.is_configured_by(path) {
            is_set_by_unit = names.input(name).is_some();
            search.refuse("computed `inputs` may set it", path, names.computed_inputs)?;
        } else {
            search.refuse("its input comes from a shared parent", path, names.input(name))?;
            search.refuse(
                "a shared parent sets an input with the new name",
                path,
                names.input(search.rename.name),
            )?;
            // An input of the unit itself overrides any computed input of an included file.
            if !is_set_by_unit {
                let reason = "its input may come from a shared parent";
                search.refuse(reason, path, names.computed_inputs)?;
            }
        }
    }
    Ok(())
}

/// Refuses the rename if a unit may read the output from a dependency in a way that cannot be changed.
fn check_dependent(search: &UseSearch<'_>, unit: &Unit) -> Verdict {
    for path in &unit.configs {
        let text = search.files.text(path).unwrap_or_default();
        if text.contains(search.name()) {
            search.rename.check_syntax(path, search.files)?;
        }

        let names = module_names(unit, path, search.files);
        let whole_use = names.whole_outputs.iter().find(|used| used.module == search.home);
        search.refuse(
            "any output of the dependency may be used",
            path,
            whole_use.map(|used| used.span),
        )?;

        let unresolved =
            names.unresolved_outputs.iter().find(|span| text[span.range()] == *search.name());
        search.refuse("a dependency with an unknown path may use it", path, unresolved.copied())?;

        if !unit.is_configured_by(path) {
            let is_renamed = |symbol: &Symbol| {
                symbol.has_same_name(search.rename.symbol)
                    && symbol.owner.as_deref().map(Path::new) == Some(search.home)
            };
            let inherited = names.found.iter().find(|found| is_renamed(&found.symbol));
            search.refuse("a shared parent uses it", path, inherited.map(|found| found.name))?;
        }
    }
    Ok(())
}
