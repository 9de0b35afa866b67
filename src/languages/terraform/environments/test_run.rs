//! The `run` blocks of test files such as `main.tftest.hcl`.

use crate::db::{AllEntries, Files, ParsedFile, parent};
use crate::languages::terraform::constructs::address::ObjectAddress;
use crate::languages::terraform::deployment::ValueSource;
use crate::languages::terraform::model::{Module, ModuleSources};
use crate::languages::terraform::scripts::may_pass_to_tests;
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::{BodyItems, Node};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// A `run` block, with the top level of its file.
#[derive(Clone, Copy)]
pub(crate) struct TestRun<'a> {
    pub(crate) block: Node<'a>,
    pub(crate) top_level: BodyItems<'a>,
    /// The `variables` block at the top of the file, which applies to all runs.
    file_variables: Option<Node<'a>>,
}

impl<'a> TestRun<'a> {
    /// Returns the runs of a module. Runs in JSON are left out, since their values are not inferred.
    pub(crate) fn all(sources: &'a ModuleSources<'a>) -> Vec<Self> {
        // Tests in a directory of their own belong to a module that is not known.
        if !sources.module.has_primary_file() {
            return Vec::new();
        }

        let blocks = sources.blocks("run", |file| file.role == Role::Test && !file.is_json());
        let mut runs = Vec::new();
        for file_blocks in blocks.chunk_by(|a, b| a.file == b.file) {
            let first = file_blocks[0];
            let top_level = first.document().top_level_of_file(first.file);
            let file_variables = top_level.blocks("variables", 0).next();
            runs.extend(file_blocks.iter().map(|&block| Self { block, top_level, file_variables }));
        }
        runs
    }

    /// Returns the directory of the module that is run, if the module is local. `owner` is the module that the
    /// test file belongs to.
    pub(crate) fn directory(self, owner: &Module, files: Files<'_>) -> Option<PathBuf> {
        directory_of_run(self.block, owner, files)
    }

    /// Returns the name of the run for a report, such as `size.tftest.hcl: run.small`.
    pub(crate) fn name(self, owner: &Module) -> String {
        let label = self.block.label().map_or_default(|label| label.text);
        format!("{}: run.{label}", owner.files[self.block.file].name())
    }

    /// Checks whether the run has `command = plan`. Otherwise the run applies the module.
    pub(crate) fn is_plan(self) -> bool {
        self.block.attribute("command").is_some_and(|command| command.word() == "plan")
    }

    /// Returns the attributes in the `variables` block of the run.
    pub(crate) fn own_values(self) -> impl Iterator<Item = Node<'a>> {
        self.block.items().blocks("variables", 0).flat_map(direct_attributes)
    }

    /// Returns the attributes that set variables for all runs of the file.
    pub(crate) fn shared_values(self) -> impl Iterator<Item = Node<'a>> {
        self.file_variables.into_iter().flat_map(direct_attributes)
    }

    /// Returns the attributes that set variables for the run. Its own attributes replace shared attributes.
    pub(crate) fn values(self) -> Vec<Node<'a>> {
        let replaced_names: HashSet<_> = self.own_values().map(Node::name).collect();
        let inherited_values =
            self.shared_values().filter(|value| !replaced_names.contains(&value.name()));
        self.own_values().chain(inherited_values).collect()
    }

    /// Returns the addresses in `expect_failures`.
    pub(crate) fn expected_failures(self) -> Vec<(String, Span)> {
        self.block.attribute("expect_failures").map_or_default(addresses_in)
    }

    /// Returns the addresses to which `plan_options` limits the plan.
    pub(crate) fn targets(self) -> Vec<(String, Span)> {
        let options = self.block.items().find("plan_options");
        let target = options.and_then(|options| options.attribute("target"));
        target.map_or_default(addresses_in)
    }

    /// Checks whether something besides [`Self::values`] and the files of `owner` may set a variable.
    pub(crate) fn has_other_input(self, variable: &str, owner: &Module, files: Files<'_>) -> bool {
        // The test file can declare the variable itself.
        let mut declared_names = self.top_level.blocks("variable", 1).filter_map(Node::label);
        if declared_names.any(|name| name.text == variable) {
            return true;
        }

        // A directory of tests can have variable files of its own.
        let directory = parent(&owner.files[self.block.file].path);
        if directory != owner.directory && variable_file_may_set(directory, variable, files) {
            return true;
        }

        // A script that runs the tests can pass the variable.
        may_pass_to_tests(variable, &owner.directory, files)
    }
}

/// Like [`TestRun::directory`], for a `run` block.
pub(crate) fn directory_of_run(run: Node<'_>, owner: &Module, files: Files<'_>) -> Option<PathBuf> {
    let Some(module) = run.items().find("module") else { return Some(owner.directory.clone()) };
    files.directory(&owner.directory, &local_source(module)?)
}

/// Returns the local sources of the modules that a `test` file runs instead of its own module.
pub(crate) fn helper_sources(test: &ParsedFile) -> Vec<String> {
    let runs =
        test.document().into_iter().flat_map(|document| document.top_level().blocks("run", 1));
    runs.filter_map(|run| local_source(run.items().find("module")?)).collect()
}

fn local_source(module: Node<'_>) -> Option<String> {
    let source = module.attribute("source")?.literal()?.text;
    source.starts_with('.').then(|| source.into_owned())
}

/// Checks whether a variable file in `directory` may set a variable.
pub(crate) fn variable_file_may_set(directory: &Path, variable: &str, files: Files<'_>) -> bool {
    let entries = files.get::<AllEntries>(directory);
    entries
        .0
        .keys()
        .map(|name| directory.join(name))
        .filter(|path| Role::of_file(path) == Role::Values)
        .any(|path| ValueSource::File(path).may_set(variable, files))
}

/// Checks whether a `run` block certainly runs the module that its file belongs to, and not the module in a
/// `module` block.
pub(crate) fn runs_own_module(run: Node<'_>) -> bool {
    !run.is_json() && run.items().find("module").is_none()
}

fn direct_attributes(block: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    block.items().iter().filter(|item| !item.is_block())
}

/// Returns the addresses in a list, such as `var.size`, without instance keys.
fn addresses_in(list: Node<'_>) -> Vec<(String, Span)> {
    let mut addresses = Vec::new();
    for element in list.elements().unwrap_or_default() {
        if let Some(address) = ObjectAddress::of(list.document().text(), element)
            && let Some(object) = address.first_object()
        {
            addresses.push((address.object_symbol(object), element.span()));
        }
    }
    addresses
}
