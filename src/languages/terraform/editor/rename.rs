//! Refuses renames that could miss a use of the symbol.
//!
//! A use can be hidden by a syntax error, by a computed `source`, or in a file whose module is not known.
//! Any place that may be such a use prevents the rename. For example, this call prevents the rename of any output of
//! `./db`, since the code that reads `local.db` is not followed:
//!
//! ```hcl
//! module "db" { source = "./db" }
//! locals { db = module.db }
//! ```
//!
//! The *home* of a symbol is the module that defines it. The *owner* of a file is the module that the file belongs to.

use super::module_symbol::kind_of;
use crate::db::{Files, ParsedFile};
use crate::languages::interface::symbols::{RenameError, SymbolRename};
use crate::languages::terraform::deployment::{ValueSource, orchestrator};
use crate::languages::terraform::environments::declared::{
    DeclaredEnvironments, find_all_file_users,
};
use crate::languages::terraform::environments::owner::owning_module;
use crate::languages::terraform::environments::value_files::hidden_value_files;
use crate::languages::terraform::model::{
    CallSelector, FileDefinitions, FileReferences, Module, ModuleReferences, SymbolKind, callers,
    follow_module_step, has_callers, module_directory, module_paths,
};
use crate::languages::terraform::purpose::{is_initialized_root, may_be_root, may_be_run_by_unit};
use crate::languages::terraform::scripts::find_passing_script;
use crate::source::file_types::{FileType, Language, Role, Semantics};
use crate::span::Span;
use crate::syntax::selections::Selections;
use crate::text::find_word;
use std::path::{Path, PathBuf};

/// The result of a check. The error is the message that refuses the rename, with reason and place.
pub(crate) type RenameVerdict = Result<(), RenameError>;

/// Refuses a rename if a use may have been missed, or if the rename would change other modules or
/// values.
pub(super) fn check_uses(rename: &SymbolRename<'_>, files: Files<'_>) -> RenameVerdict {
    for home in &rename.uses.homes {
        UseSearch { rename, home, files }.check()?;
    }

    for (path, occurrence) in rename.uses.all() {
        if orchestrator(files).is_template(path, files) {
            let reason = "Terragrunt copies it into other modules from the file";
            return Err(rename.refusal(reason, path, occurrence.name, files));
        }
    }

    // A value that is set for the new name is ignored now, and would take effect after the rename.
    for (path, occurrence) in rename.uses_of_new_name(files).all() {
        if !Role::of_file(path).is_configuration() {
            let reason = format!("`{}` is already used", rename.name);
            return Err(rename.refusal(&reason, path, occurrence.name, files));
        }
    }
    Ok(())
}

/// The search for the uses of a symbol, for one of the modules that define it.
pub(crate) struct UseSearch<'a> {
    pub(crate) rename: &'a SymbolRename<'a>,
    /// The directory of the module that defines the symbol.
    pub(crate) home: &'a Path,
    pub(crate) files: Files<'a>,
}

impl UseSearch<'_> {
    /// Checks whether the renamed symbol is of this kind.
    pub(crate) fn renames_kind(&self, kind: SymbolKind) -> bool {
        kind_of(self.rename.symbol) == Some(kind)
    }

    /// Checks whether callers use the symbol by its name.
    pub(crate) fn is_in_interface(&self) -> bool {
        self.renames_kind(SymbolKind::Variable) || self.renames_kind(SymbolKind::Output)
    }

    /// Returns the name of the symbol before the rename.
    pub(crate) fn name_before_rename(&self) -> &str {
        &self.rename.symbol.name
    }

    /// Returns the searched files that may contain the old name.
    pub(crate) fn candidate_files(&self) -> impl Iterator<Item = &Path> {
        let paths = self.rename.searched.iter().map(PathBuf::as_path);
        paths.filter(|path| self.files.may_contain(path, self.name_before_rename()))
    }

    /// Refuses the rename at `span` in the file at `path`. Without a span, nothing was found and the rename can go on.
    pub(crate) fn refuse_if_found(
        &self,
        reason: &str,
        path: &Path,
        span: Option<Span>,
    ) -> RenameVerdict {
        match span {
            Some(span) => Err(self.rename.refusal(reason, path, span, self.files)),
            None => Ok(()),
        }
    }

    /// Refuses the rename if the file at `path` contains `word`.
    pub(crate) fn refuse_if_mentioned(
        &self,
        reason: &str,
        path: &Path,
        word: &str,
    ) -> RenameVerdict {
        let Some(text) = self.files.text(path) else { return Ok(()) };
        self.refuse_if_found(reason, path, find_word(&text, word).map(Span::from))
    }

    /// Refuses the rename if the file at `path` contains the old name.
    fn refuse_if_name_is_in(&self, path: &Path, reason: &str) -> RenameVerdict {
        self.refuse_if_mentioned(reason, path, self.name_before_rename())
    }

    /// Refuses the rename if the module, a Terragrunt unit, a caller or any other file may hide a use.
    fn check(&self) -> RenameVerdict {
        self.check_module_is_readable(self.home)?;
        orchestrator(self.files).check_rename(self.rename, self.home, self.files)?;

        // Nothing outside of its module can refer to a local value.
        if self.renames_kind(SymbolKind::Local) {
            return Ok(());
        }

        for caller in callers(self.home, self.files).iter() {
            self.check_caller(caller)?;
        }

        for path in self.candidate_files() {
            self.check_candidate_file(path)?;
        }

        if self.renames_kind(SymbolKind::Variable) {
            for path in hidden_value_files(self.home, self.files) {
                self.refuse_if_name_is_in(&path, "a hidden file may set it")?;
            }
            self.check_declared_environments()?;
            self.check_scripts()?;
        }
        Ok(())
    }

    /// Checks a file of any language, anywhere in the repository, that may contain the old name.
    fn check_candidate_file(&self, path: &Path) -> RenameVerdict {
        let file_type = FileType::of(path);
        if file_type.semantics() == Semantics::Terraform {
            return self.check_terraform_file(path);
        }

        // The files of stacks count as Terraform, but are not analyzed, so any mention may be a use.
        let is_stack_file = file_type.language() == Language::Terraform;
        if is_stack_file && self.is_in_interface() {
            return self.refuse_if_name_is_in(path, "a stack may use it");
        }
        Ok(())
    }

    /// Refuses to rename a variable that an environment sets in a place that the rename does not change.
    fn check_declared_environments(&self) -> RenameVerdict {
        let Some(environments) = DeclaredEnvironments::from_configuration(self.home, self.files)
        else {
            return Ok(());
        };

        for source in environments.sources() {
            match source {
                ValueSource::Variable(inline) if inline.name == self.name_before_rename() => {
                    return Err(RenameError::SetInConfig(inline.name.clone()));
                }
                ValueSource::File(path) if !self.changes_file(path) => {
                    self.refuse_if_name_is_in(path, "an environment may set it")?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Refuses to rename a variable that a script may set. The plan would silently use the default instead. With the new
    /// name, the value of the script would replace that default.
    fn check_scripts(&self) -> RenameVerdict {
        let Self { home, files, .. } = *self;
        let module = files.get::<Module>(home);
        if !may_be_root(&module, files)
            && !is_initialized_root(&module, files)
            && !may_be_run_by_unit(home, files)
        {
            return Ok(());
        }

        for name in [self.name_before_rename(), self.rename.name] {
            let Some(script) = find_passing_script(name, home, files) else { continue };
            for word in [&format!("TF_VAR_{name}"), name] {
                self.refuse_if_mentioned(&format!("a script sets `{word}`"), &script, word)?;
            }
        }
        Ok(())
    }

    /// Checks whether the rename edits the file at `path`.
    fn changes_file(&self, path: &Path) -> bool {
        self.rename.uses.all().any(|(edited_path, _)| edited_path == path)
    }

    /// Refuses the rename if any file of the module in `directory` may hide a use.
    fn check_module_is_readable(&self, directory: &Path) -> RenameVerdict {
        for path in module_paths(directory, self.files) {
            self.check_file_is_readable(&path)?;
        }
        Ok(())
    }

    /// Refuses the rename if a syntax error, or a value that cannot be parsed, may hide a use in a file.
    fn check_file_is_readable(&self, path: &Path) -> RenameVerdict {
        self.rename.check_syntax(path, self.files)?;

        let text = self.files.text(path).unwrap_or_default();
        for value in &self.files.get::<FileReferences>(path).unparsed_values {
            if let Some(range) = find_word(&text[value.range()], self.name_before_rename()) {
                let span = Span::from(range).shifted(value.start);
                let reason = "an expression that cannot be analyzed may use it";
                return self.refuse_if_found(reason, path, Some(span));
            }
        }
        Ok(())
    }

    /// Checks a caller of the module with the symbol. It may use an output without naming it, for
    /// example by passing on the whole `module.NAME`.
    fn check_caller(&self, caller: &Path) -> RenameVerdict {
        self.check_module_is_readable(caller)?;
        if !self.renames_kind(SymbolKind::Output) {
            return Ok(());
        }

        let module = self.files.get::<Module>(caller);
        for (file, call_use) in ModuleReferences::of(&module, self.files).call_uses() {
            let may_use_any_output = match call_use.output(&module) {
                // module.db.host
                Some(CallSelector::Name(_)) => false,
                // module.db[var.output]
                Some(CallSelector::Element | CallSelector::Splat) => true,
                // module.db
                None => call_use.is_value_passed_on,
            };
            if !may_use_any_output {
                continue;
            }

            let child_module = follow_module_step(caller, &call_use.call.name, self.files);
            if child_module.as_deref() == Some(self.home) {
                let reason = format!("any output of `module.{}` may be used", call_use.call.name);
                self.refuse_if_found(&reason, &module.files[file].path, Some(call_use.call.span))?;
            }
        }
        Ok(())
    }

    /// Checks whether the module in `directory` has a variable with the old name.
    fn declares_variable(&self, directory: &Path) -> bool {
        self.files
            .get::<Module>(directory)
            .find_by_names(SymbolKind::Variable, &[self.name_before_rename()])
            .is_some()
    }

    /// Checks whether another module loads the variable file at `path`, and has a variable with the old name.
    fn is_loaded_for_other_variable(&self, path: &Path) -> bool {
        let users = find_all_file_users(path, self.files);
        users.iter().any(|user| user != self.home && self.declares_variable(user))
    }

    /// Checks a Terraform file anywhere in the repository that contains the name.
    fn check_terraform_file(&self, path: &Path) -> RenameVerdict {
        let owner = owning_module(path, self.files);
        if owner.as_deref() == Some(self.home) {
            self.check_file_is_readable(path)?;
            if self.renames_kind(SymbolKind::Variable) && self.is_loaded_for_other_variable(path) {
                self.refuse_if_name_is_in(path, "an environment sets it for another module")?;
            }
        } else {
            self.check_file_of_other_module(path, owner.as_deref())?;
        }

        if self.renames_kind(SymbolKind::Variable) {
            self.check_shared_test_variable(path, owner.as_deref())?;
        }
        Ok(())
    }

    /// Checks a file that belongs to another module, or to none.
    fn check_file_of_other_module(&self, path: &Path, owner: Option<&Path>) -> RenameVerdict {
        let file = self.files.get::<FileDefinitions>(path);
        let directory_name = self.home.file_name().unwrap_or_default().to_string_lossy();

        // A syntax error can hide a call of the module. Its `source` would contain the name of the directory.
        if file.is_broken() && self.files.may_contain(path, &format!("/{directory_name}")) {
            self.check_file_is_readable(path)?;
        }

        let module = self.files.get::<Module>(module_directory(path, self.files));
        if self.is_in_interface()
            && module.symbols(SymbolKind::Module).any(|call| call.source().is_none())
        {
            self.refuse_if_name_is_in(path, "a module with a computed `source` may use it")?;
        }

        let is_uncalled = !has_callers(self.home, self.files);
        if is_uncalled && self.renames_kind(SymbolKind::Output) {
            self.check_remote_state(path)?;
        }
        if is_uncalled && self.renames_kind(SymbolKind::Variable) {
            self.check_values_outside_module(path, &file, owner)?;
        }
        Ok(())
    }

    /// Refuses to rename an output of a root module if a file may read it from the state of that module.
    fn check_remote_state(&self, path: &Path) -> RenameVerdict {
        const REASON: &str = "it may be read from the remote state";

        let file = self.files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else {
            return self.refuse_if_name_is_in(path, REASON);
        };
        let selections = Selections::with_name(document, "outputs");
        if !selections.is_complete {
            return self.refuse_if_name_is_in(path, REASON);
        }

        // data.terraform_remote_state.network.outputs.NAME
        let output = selections
            .chains
            .iter()
            .flat_map(|selection| selection.steps_after("outputs"))
            .flatten()
            .find(|output| output.text == self.name_before_rename());
        self.refuse_if_found(REASON, path, output.map(|output| output.span))
    }

    /// Refuses to rename a variable of a root module if a file elsewhere sets it, since any file can be
    /// passed with `-var-file`.
    fn check_values_outside_module(
        &self,
        path: &Path,
        file: &FileDefinitions,
        owner: Option<&Path>,
    ) -> RenameVerdict {
        // The value is meant for the module that owns the file, if that module has such a variable.
        if owner.is_some_and(|owner| self.declares_variable(owner)) {
            return Ok(());
        }

        let value = file.values.iter().find(|value| *value.name.name == *self.name_before_rename());
        let span = value.map(|value| value.name.span);
        self.refuse_if_found("a file outside of the module may set it", path, span)
    }

    /// Refuses to rename a variable at the top of a test if it is also set for another module. Such
    /// variables apply to the modules of all `run` blocks.
    ///
    /// ```hcl
    /// variables { stage = "dev" }
    ///
    /// run "setup" {
    ///   module { source = "./setup" } # gets `stage` too
    /// }
    /// ```
    fn check_shared_test_variable(&self, path: &Path, owner: Option<&Path>) -> RenameVerdict {
        let references = self.files.get::<FileReferences>(path);
        let assignments = self.find_test_assignments(&references);

        for run in &references.runs {
            let module = owner.and_then(|owner| follow_module_step(owner, &run.source, self.files));
            if self.is_set_for_both_modules(&assignments, owner, module.as_deref()) {
                return self.refuse_if_found(
                    "a test sets it for several modules",
                    path,
                    assignments.shared,
                );
            }
        }
        Ok(())
    }

    /// Finds the old name in the `variables` blocks of a test.
    fn find_test_assignments(&self, test: &FileReferences) -> TestAssignments {
        let mut assignments = TestAssignments { shared: None, is_set_for_other_module: false };
        for mention in &test.mentions {
            if mention.symbol.kind != SymbolKind::Variable
                || mention.symbol.name() != self.name_before_rename()
            {
                continue;
            }

            // A mention has a source if its `run` block has a `module` block.
            if mention.source.is_some() {
                assignments.is_set_for_other_module = true;
            } else if assignments.shared.is_none() {
                assignments.shared = Some(mention.name);
            }
        }
        assignments
    }

    /// Checks whether a test of the module `owner` may set the variable both for `owner` and for the module that
    /// one of its `run` blocks names. A module that cannot be found is `None`.
    fn is_set_for_both_modules(
        &self,
        assignments: &TestAssignments,
        owner: Option<&Path>,
        run_module: Option<&Path>,
    ) -> bool {
        if run_module == owner {
            return false;
        }

        let is_own_test = owner == Some(self.home);
        match run_module {
            // The test belongs to the module with the variable. The other module may use the value too.
            Some(module) if is_own_test => {
                self.declares_variable(module) || assignments.is_set_for_other_module
            }
            // The test belongs to a different module, and runs the module with the variable.
            Some(module) => module == self.home,
            // A module that cannot be found may have any variable.
            None => is_own_test,
        }
    }
}

/// The places in which a test sets the renamed variable.
struct TestAssignments {
    /// The name in the first assignment that is not in a `run` block with a `module` block.
    shared: Option<Span>,
    /// Whether a `run` block with a `module` block sets the variable.
    is_set_for_other_module: bool,
}
