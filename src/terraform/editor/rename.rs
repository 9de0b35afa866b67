//! Possible uses of a symbol that cannot be resolved. Any of them prevents a rename.

use crate::analysis::symbols::Rename;
use crate::db::Files;
use crate::languages::{FileType, Semantics};
use crate::span::Span;
use crate::terraform::editor::symbols::{follow, owning_module};
use crate::terraform::{Callers, Index, ModuleFiles, Role, Selector, SymbolKind, module_directory};
use crate::terragrunt::{Unit, Units, occurrences};
use std::path::Path;

type Verdict = Result<(), String>;

/// Returns an error with the reason and the place if a use may be missing from `rename`.
pub(crate) fn check_uses(rename: &Rename<'_>, files: Files<'_>) -> Verdict {
    for home in &rename.uses.homes {
        let search = Search { rename, home, files };
        for file in &files.get::<ModuleFiles>(home).files {
            search.check_readable(&file.path)?;
        }
        let units = Units::around(home, files);
        units.running(home).try_for_each(|unit| search.check_generated(unit))?;
        if search.is(SymbolKind::Local) {
            continue;
        }
        search.check_callers()?;
        if search.is(SymbolKind::Variable) || search.is(SymbolKind::Output) {
            search.check_other_callers(&units)?;
        }
        let paths = rename
            .searched
            .iter()
            .filter(|path| FileType::of(path).semantics() == Semantics::Terraform);
        paths
            .filter(|path| files.may_contain(path, &rename.symbol.name))
            .try_for_each(|path| search.check_file(path))?;
        if search.is(SymbolKind::Variable) {
            let hidden = files.file(home, ".auto.tfvars");
            hidden.iter().try_for_each(|path| {
                search.refuse_word("a hidden file may set it", path, &rename.symbol.name)
            })?;
            units.running(home).try_for_each(|unit| search.check_inputs(unit))?;
        } else if search.is(SymbolKind::Output) && units.running(home).next().is_some() {
            units.all.iter().try_for_each(|unit| search.check_dependent(unit))?;
        }
    }
    for (path, found) in rename.uses.all() {
        if Units::around(module_directory(path), files).templates.contains(path) {
            return Err(rename.refusal(
                "Terragrunt copies it into other modules from the file",
                path,
                found.name,
                files,
            ));
        }
    }
    // A value for the new name has no effect today.
    let taken = rename.uses_of_new_name(files);
    match taken.all().find(|(path, _)| !Role::of(path).0.is_configuration()) {
        Some((path, found)) => Err(rename.refusal(
            &format!("`{}` is already used", rename.name),
            path,
            found.name,
            files,
        )),
        None => Ok(()),
    }
}

/// Returns the first occurrence of `word` that is not a part of a longer name.
fn find_word(text: &str, word: &str) -> Option<Span> {
    let is_name = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
    let mut spans = text.match_indices(word).map(|(at, _)| at..at + word.len());
    spans
        .find(|span| {
            !text[..span.start].ends_with(is_name) && !text[span.end..].starts_with(is_name)
        })
        .map(Span::from)
}

/// The search for one of the modules that define the symbol.
struct Search<'a> {
    rename: &'a Rename<'a>,
    home: &'a Path,
    files: Files<'a>,
}

impl Search<'_> {
    fn is(&self, kind: SymbolKind) -> bool {
        self.rename.symbol.kind == kind.noun()
    }

    fn name(&self) -> &str {
        &self.rename.symbol.name
    }

    /// Refuses the rename if there is a `span`.
    fn refuse(&self, reason: &str, path: &Path, span: Option<Span>) -> Verdict {
        span.map_or(Ok(()), |span| Err(self.rename.refusal(reason, path, span, self.files)))
    }

    /// Refuses the rename if the file at `path` contains `word`.
    fn refuse_word(&self, reason: &str, path: &Path, word: &str) -> Verdict {
        self.refuse(reason, path, self.files.text(path).and_then(|text| find_word(&text, word)))
    }

    fn check_readable(&self, path: &Path) -> Verdict {
        self.rename.check_syntax(path, self.files)?;
        let text = self.files.text(path).unwrap_or_default();
        for value in &self.files.get::<Index>(path).connections.unread {
            let found =
                find_word(&text[value.range()], self.name()).map(|span| span.shifted(value.start));
            self.refuse("an expression that cannot be analyzed may use it", path, found)?;
        }
        Ok(())
    }

    fn check_callers(&self) -> Verdict {
        for caller in &self.files.get::<Callers>(self.home).0 {
            let unit = self.files.get::<ModuleFiles>(caller);
            unit.files.iter().try_for_each(|file| self.check_readable(&file.path))?;
            for (file, used, output) in unit.module().call_uses() {
                let is_unresolved =
                    output.map_or(used.escapes, |output| !matches!(output, Selector::Name(_)));
                if is_unresolved
                    && self.is(SymbolKind::Output)
                    && follow(caller, &used.call.name, self.files).as_deref() == Some(self.home)
                {
                    let reason = format!("any output of `module.{}` may be used", used.call.name);
                    self.refuse(&reason, &unit.files[file].path, Some(used.call.span))?;
                }
            }
        }
        Ok(())
    }

    /// Checks the uses of the module in files whose references are not analyzed.
    fn check_other_callers(&self, units: &Units) -> Verdict {
        let (files, name) = (self.files, self.name());
        let mentions = |text: &str, directory: &Path| {
            directory
                .file_name()
                .is_some_and(|own| find_word(text, &own.to_string_lossy()).is_some())
        };
        for generated in units.all.iter().flat_map(|unit| &unit.generated) {
            if [name, "module"].iter().all(|word| find_word(&generated.text, word).is_some())
                && mentions(&generated.text, self.home)
            {
                self.refuse_word(
                    "a call that Terragrunt generates may use it",
                    &generated.origin,
                    "generate",
                )?;
            }
        }
        for path in self.rename.searched.iter().filter(|path| files.may_contain(path, name)) {
            let (text, file_type) = (files.text(path).unwrap_or_default(), FileType::of(path));
            if file_type.semantics() == Semantics::Terraform {
                continue;
            }
            if file_type.language.name == FileType::TERRAFORM.language.name {
                self.refuse_word("a stack may use it", path, name)?;
            }
            for unit in units.running(self.home).filter(|unit| mentions(&text, &unit.directory)) {
                if self.is(SymbolKind::Variable) {
                    self.refuse_word(
                        "another configuration reads its input",
                        path,
                        &format!("inputs.{name}"),
                    )?;
                } else if unit.modules.iter().all(|module| module != self.home)
                    && !self.rename.uses.found.contains_key(path)
                {
                    self.refuse_word(
                        "it is used from a Terragrunt unit that may run this module",
                        path,
                        name,
                    )?;
                }
            }
        }
        Ok(())
    }

    fn has_variable(&self, directory: &Path) -> bool {
        self.files
            .get::<ModuleFiles>(directory)
            .module()
            .symbol(&format!("var.{}", self.name()))
            .is_some()
    }

    /// Checks a Terraform file anywhere in the repository that contains the name.
    fn check_file(&self, path: &Path) -> Verdict {
        let (files, name) = (self.files, self.name());
        let Index { names, connections } = &*files.get(path);
        let owner = owning_module(path, files);
        let is_own = owner.as_deref() == Some(self.home);
        let is_root = files.get::<Callers>(self.home).0.is_empty();
        let directory_name = self.home.file_name().unwrap_or_default().to_string_lossy();
        // A syntax error can hide the call.
        if is_own || (names.incomplete && files.may_contain(path, &format!("/{directory_name}"))) {
            self.check_readable(path)?;
        }
        let unit = files.get::<ModuleFiles>(module_directory(path));
        let has_unknown_call = || {
            unit.module()
                .merged_calls()
                .any(|(_, _, merged)| merged.calls().all(|call| call.source.is_none()))
        };
        if (self.is(SymbolKind::Variable) || self.is(SymbolKind::Output))
            && !is_own
            && has_unknown_call()
        {
            self.refuse_word("a module with a computed `source` may use it", path, name)?;
        }
        if self.is(SymbolKind::Output) && is_root && !is_own {
            for selection in [format!("outputs.{name}"), format!("outputs[\"{name}\"]")] {
                self.refuse_word("it may be read from the remote state", path, &selection)?;
            }
        }
        if !self.is(SymbolKind::Variable) {
            return Ok(());
        }
        if is_root && !is_own && !owner.as_ref().is_some_and(|owner| self.has_variable(owner)) {
            let value = names.values.iter().find(|value| *value.name == *name);
            self.refuse(
                "a file outside of the module may set it",
                path,
                value.map(|value| value.span),
            )?;
        }
        // The variables at the top of a test apply to the modules of all runs.
        let mentions = || {
            connections.mentions.iter().filter(|found| {
                found.symbol.kind == SymbolKind::Variable && found.symbol.name() == name
            })
        };
        let mut others = connections
            .runs
            .iter()
            .map(|run| follow(owner.as_ref()?, &run.1, files))
            .filter(|run| *run != owner);
        let is_mixed = others.any(|run| match run {
            Some(run) if is_own => {
                self.has_variable(&run) || mentions().any(|found| found.source.is_some())
            }
            Some(run) => run == self.home,
            None => is_own,
        });
        let shared = mentions().find(|found| is_mixed && found.source.is_none());
        self.refuse("a test sets it for several modules", path, shared.map(|found| found.name))
    }

    /// Checks the files that a Terragrunt unit adds to the module.
    fn check_generated(&self, unit: &Unit) -> Verdict {
        unit.configs.iter().try_for_each(|path| self.rename.check_syntax(path, self.files))?;
        let names = [self.name(), self.rename.name];
        let is_used = |text: &str, is_values: bool| {
            let is_named = |name: &&str| {
                text.contains(&format!(".{name}"))
                    || text.contains(&format!("\"{name}\""))
                    || is_values
            };
            names.iter().any(|name| {
                find_word(text, name).is_some() && (is_named(name) || self.is(SymbolKind::Local))
            })
        };
        for generated in &unit.generated {
            if is_used(&generated.text, Role::of(&generated.name).0 == Role::Values) {
                self.refuse_word(
                    "the name occurs in a file that Terragrunt generates",
                    &generated.origin,
                    "generate",
                )?;
            }
        }
        if unit.directory != self.home {
            for path in ModuleFiles::paths(&unit.directory, self.files)
                .iter()
                .filter(|path| Role::of(path).0.is_configuration())
            {
                self.refuse_word(
                    "a file that Terragrunt copies into the module may use it",
                    path,
                    self.name(),
                )?;
            }
        }
        let reason = "unknown files that may use it are generated by the Terragrunt unit";
        self.refuse(reason, &unit.configs[0], unit.is_partial.then(Span::default))
    }

    /// Checks that a Terragrunt unit sets the variable only in its own `inputs`, if at all.
    fn check_inputs(&self, unit: &Unit) -> Verdict {
        let is_certain = unit.modules.iter().any(|module| module == self.home);
        let mut is_set = false;
        for (at, path) in unit.configs.iter().enumerate() {
            self.refuse_word(
                "an environment variable sets it",
                path,
                &format!("TF_VAR_{}", self.name()),
            )?;
            let flag = self.files.text(path).and_then(|text| {
                ["\"", "-var="]
                    .iter()
                    .find_map(|start| text.find(&format!("{start}{}=", self.name())))
            });
            self.refuse("an argument sets it", path, flag.map(Span::at))?;
            if !is_certain {
                self.refuse_word(
                    "a Terragrunt unit that may run this module sets it",
                    path,
                    self.name(),
                )?;
            }
            let names = occurrences(unit, path, self.files);
            let input = |name: &str| {
                names
                    .found
                    .iter()
                    .find(|found| {
                        found.symbol.kind == SymbolKind::Variable.noun()
                            && found.symbol.name == name
                    })
                    .map(|found| found.name)
            };
            if at == 0 {
                is_set = input(self.name()).is_some();
                self.refuse("computed `inputs` may set it", path, names.computed_inputs)?;
            } else {
                self.refuse("its input comes from a shared parent", path, input(self.name()))?;
                self.refuse(
                    "a shared parent sets an input with the new name",
                    path,
                    input(self.rename.name),
                )?;
                self.refuse(
                    "its input may come from a shared parent",
                    path,
                    names.computed_inputs.filter(|_| !is_set),
                )?;
            }
        }
        Ok(())
    }

    /// Checks how a Terragrunt unit uses the outputs of its dependencies.
    fn check_dependent(&self, unit: &Unit) -> Verdict {
        for (at, path) in unit.configs.iter().enumerate() {
            let text = self.files.text(path).unwrap_or_default();
            if text.contains(self.name()) {
                self.rename.check_syntax(path, self.files)?;
            }
            let names = occurrences(unit, path, self.files);
            let whole = names.whole_outputs.iter().find(|(module, _)| module == self.home);
            self.refuse(
                "any output of the dependency may be used",
                path,
                whole.map(|found| found.1),
            )?;
            let unresolved =
                names.unresolved_outputs.iter().find(|span| text[span.range()] == *self.name());
            self.refuse("a dependency with an unknown path may use it", path, unresolved.copied())?;
            let mut inherited = names
                .found
                .iter()
                .filter(|found| at > 0 && found.symbol.has_same_name(self.rename.symbol));
            let inherited = inherited
                .find(|found| found.symbol.owner.as_deref().map(Path::new) == Some(self.home));
            self.refuse("a shared parent uses it", path, inherited.map(|found| found.name))?;
        }
        Ok(())
    }
}
