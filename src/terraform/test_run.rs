//! The `run` blocks of test files such as `main.tftest.hcl`.

use super::address::Address;
use super::model::{Module, Role, Sources};
use crate::db::{AllEntries, Files, parent};
use crate::span::Span;
use crate::syntax::document::{Items, Node};
use std::path::PathBuf;

/// A `run` block, with the top level of its file.
#[derive(Clone, Copy)]
pub(super) struct TestRun<'a> {
    pub(super) block: Node<'a>,
    pub(super) top_level: Items<'a>,
}

impl<'a> TestRun<'a> {
    /// Returns the runs of a module. Those in JSON are left out, since their values are not inferred.
    pub(super) fn all(sources: &'a Sources<'a>) -> Vec<Self> {
        // Tests in a directory of their own belong to a module that is not known.
        if !sources.module.is_complete {
            return Vec::new();
        }

        let blocks = sources.blocks("run", |file| file.role == Role::Test && !file.is_json());
        let run = |block: Node<'a>| Self {
            block,
            top_level: block.document().top_level_of_file(block.file),
        };
        blocks.into_iter().map(run).collect()
    }

    /// Returns the directory of the module that it runs, if that is local. `owner` is the module of its file.
    pub(super) fn directory(self, owner: &Module, files: Files<'_>) -> Option<PathBuf> {
        let Some(module) = self.block.items().find("module") else {
            return Some(owner.directory.clone());
        };

        let source = module.attribute("source")?.literal()?.text;
        source.starts_with('.').then(|| files.directory(&owner.directory, &*source))?
    }

    /// Checks whether it has `command = plan`. Otherwise it applies the module.
    pub(super) fn is_plan(self) -> bool {
        self.block.attribute("command").is_some_and(|command| command.word() == "plan")
    }

    /// Returns the attributes in its own `variables` block.
    pub(super) fn own_values(self) -> impl Iterator<Item = Node<'a>> {
        values_in(self.block.items())
    }

    /// Returns the attributes that set variables: its own, and those of the file that these do not replace.
    pub(super) fn values(self) -> Vec<Node<'a>> {
        let mut values: Vec<Node<'a>> = self.own_values().collect();
        let shared = values_in(self.top_level);
        values.extend(shared.filter(|value| !self.own_values().any(|own| own.is(&value.name()))));
        values
    }

    /// Returns the addresses in `expect_failures`, such as `var.size`, without instance keys.
    pub(super) fn expected_failures(self) -> Vec<(String, Span)> {
        let text = self.block.document().text();
        let list = self.block.attribute("expect_failures");

        let mut expected = Vec::new();
        for element in list.and_then(Node::elements).unwrap_or_default() {
            if let Some(address) = Address::of(text, element)
                && let Some(object) = address.first_object()
            {
                expected.push((address.symbol_of(object), element.span()));
            }
        }
        expected
    }

    /// Checks whether something besides its [values](Self::values) and the files of `owner` may set variables:
    /// a `variable` block in its file, or a file of values in its directory of tests.
    pub(super) fn has_other_inputs(self, owner: &Module, files: Files<'_>) -> bool {
        let directory = parent(&owner.files[self.block.file].path);
        let has_value_files = || {
            let entries = files.get::<AllEntries>(directory);
            entries.0.keys().any(|name| Role::of_file(name.as_ref()) == Role::Values)
        };
        self.top_level.find("variable").is_some()
            || (directory != owner.directory && has_value_files())
    }
}

/// Checks whether a `run` block certainly runs the module that its file belongs to, and not one in a `module`
/// block.
pub(super) fn is_of_own_module(run: Node<'_>) -> bool {
    !run.is_json() && run.items().find("module").is_none()
}

fn values_in(body: Items<'_>) -> impl Iterator<Item = Node<'_>> {
    let items = body.blocks("variables", 0).flat_map(|block| block.items().iter());
    items.filter(|item| !item.is_block())
}
