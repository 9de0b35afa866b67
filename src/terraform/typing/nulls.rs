//! Whether the repository shows that a variable can be `null`.

use super::Analysis;
use super::declarations::Declarations;
use super::entry::{Entries, Entry};
use crate::db::Files;
use crate::terraform::{Callers, ModuleFiles, Role, SymbolKind as Kind};

impl Analysis {
    /// Checks whether the variable `name` may be `null`: it is by default, the module tests it for
    /// that, or it is given something that is not a written list or object.
    pub(crate) fn may_be_null(&self, name: &str, files: Files<'_>) -> bool {
        let Some(input) = self.find(Kind::Variable, name).and_then(|id| self.input(id)) else {
            return true;
        };
        let entries = input.entries;
        if entries.flag(input.body, "nullable", true) == Some(false) {
            return false;
        }
        let module = &self.module;
        let tests = ["==", "!="].map(|operator| format!("var.{name} {operator} null"));
        let is_tested = module
            .files
            .iter()
            .any(|file| tests.iter().any(|test| file.parsed.text.contains(test)));
        let is_null_in_values = (0..module.files.len()).any(|file| {
            module.files[file].index.names.role == Role::Values
                && sets_nullable(entries, &entries.top_level(file), name)
        });
        is_tested
            || is_null_in_values
            || sets_nullable(entries, input.body, "default")
            || files.get::<Callers>(&module.directory).0.iter().any(|caller| {
                let caller_files = files.get::<ModuleFiles>(caller);
                let declarations = files.get::<Declarations>(caller);
                let mut calls = declarations.of_kind(Kind::Module);
                calls.any(|(_, call)| sets_nullable(Entries(&caller_files), &call.body, name))
            })
    }
}

/// Checks whether a body sets the attribute `name` to something that can be `null`.
fn sets_nullable(entries: Entries<'_>, body: &[Entry], name: &str) -> bool {
    entries.find(body, name).is_some_and(|entry| !entries.word(entry).starts_with(['[', '{']))
}
