//! Calls of modules: the called module, its arguments and its outputs.

use super::checker::{Checker, Evaluation};
use super::declarations::{Declaration, Declarations};
use super::entry::{Entries, Entry};
use super::resources::open_object;
use super::{Analysis, installed};
use crate::db::{Derived, Files};
use crate::diagnostic::FileDiagnostic;
use crate::messages::{exposed_value, invalid_index, unknown_attribute};
use crate::omission::OmissionKind;
use crate::terraform::{ModuleFiles, SymbolKind as Kind};
use crate::types::{Certainty, Field, Marks, Type};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum depth of nested module calls through which types flow.
const MAX_DEPTH: usize = 32;

/// Returns the directory of the module that `call` calls, or why it is not known.
fn called_directory(
    entries: Entries<'_>,
    call: &Declaration,
    files: Files<'_>,
) -> Result<PathBuf, &'static str> {
    let constant = |name| entries.find(&call.body, name).map(|entry| entries.constant(entry).of);
    let (directory, source) = (&entries.0.directory, constant("source"));
    let source = source.as_ref().and_then(Type::as_str).filter(|source| !source.contains("${"));
    let source = source.ok_or("the source is not a constant")?;
    if source.starts_with("./") || source.starts_with("../") {
        return files
            .directory(directory, source)
            .ok_or("the source is not a directory of the repository");
    }
    let version = constant("version").unwrap_or_else(|| Type::string(""));
    let version = version.as_str().ok_or("the version is not a constant")?;
    installed::find(directory, call.names(entries).1, source, version, files)
        .ok_or("the module is not installed; run `terraform get`")
}

/// Directories of the modules that a module calls.
#[derive(PartialEq, Eq)]
struct Children(BTreeSet<PathBuf>);

impl Derived for Children {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<ModuleFiles>(directory);
        let declarations = files.get::<Declarations>(directory);
        let calls = declarations.of_kind(Kind::Module);
        Self(
            calls
                .filter_map(|(_, call)| called_directory(Entries(&module), call, files).ok())
                .collect(),
        )
    }
}

/// Whether the calls below a module end. Otherwise, its analysis could wait for itself.
#[derive(PartialEq, Eq)]
struct IsFinite(bool);

impl Derived for IsFinite {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut level = BTreeSet::from([directory.to_owned()]);
        for _ in 0..MAX_DEPTH {
            level = level.iter().flat_map(|it| files.get::<Children>(it).0.clone()).collect();
        }
        Self(level.is_empty())
    }
}

impl Analysis {
    /// Returns the index of a variable, an output or a module call.
    pub(super) fn find(&self, kind: Kind, name: &str) -> Option<usize> {
        self.declarations.find(Entries(&self.module), kind, ("", name))
    }

    fn outputs(&self) -> Type {
        if self.declarations.is_partial {
            return open_object();
        }
        let fields = self.declarations.of_kind(Kind::Output).map(|(id, output)| {
            let value = self.symbols[id].value.as_ref().filter(|_| !output.is_ambiguous);
            let of = value.map_or(Type::UNKNOWN, |value| value.erased().marked(value.marks()));
            Field::new(output.names(Entries(&self.module)).1, of.marked(Marks::DEFERRED))
        });
        // OpenTofu can disable a call, whose value is then `null`.
        Type::object(fields).or_null()
    }

    /// Removes the diagnostics about outputs of local modules, which are reported as unknown symbols.
    pub(super) fn remove_unknown_outputs(&self, found: &mut Vec<FileDiagnostic>) {
        let is_access = |it: &FileDiagnostic| {
            [unknown_attribute::NAME, invalid_index::NAME].contains(&it.diagnostic.lint)
        };
        if !found.iter().any(is_access) {
            return;
        }
        let module = self.module.module();
        let is_local = |call| {
            module
                .symbol(&format!("module.{call}"))
                .and_then(crate::terraform::Defined::path)
                .is_some()
        };
        let outputs =
            module.required_outputs().into_iter().filter(|required| is_local(required.call));
        let starts: BTreeSet<_> =
            outputs.map(|required| (required.file, required.output.span.start)).collect();
        found.retain(|it| {
            let span = it.diagnostic.span;
            !is_access(it)
                || starts.range((it.file, span.start)..(it.file, span.end)).next().is_none()
        });
    }
}

impl Checker<'_> {
    pub(super) fn declare_call(&mut self, id: usize) {
        let call = &self.declarations.all[id];
        let reason = match called_directory(self.entries, call, self.files) {
            Ok(directory) if self.files.get::<IsFinite>(&directory).0 => {
                self.symbols[id].called = Some(self.files.get(&directory));
                return;
            }
            Ok(_) => "the calls below the module do not end",
            Err(reason) => reason,
        };
        self.omissions.add(OmissionKind::ModuleCall, reason, [call.address(self.entries)]);
    }

    /// Returns the type of one instance of a module call.
    pub(super) fn call_type(&self, id: usize) -> Type {
        let called = self.symbols[id].called.as_deref();
        called.map_or_else(open_object, |it| it.outputs.get_or_init(|| it.outputs()).clone())
    }

    pub(super) fn call(&mut self, id: usize) {
        let (body, called) = (&self.declarations.all[id].body, self.symbols[id].called.clone());
        self.repetition(body);
        self.lifecycle(body);
        for &entry in body {
            match self.entries.name(entry) {
                "source" | "version" | "providers" | "count" | "for_each" | "lifecycle" => {}
                "depends_on" => self.addresses(entry),
                name => {
                    self.context.argument = Some(entry);
                    match called.as_ref().and_then(|it| Some((it, it.find(Kind::Variable, name)?)))
                    {
                        Some((called, variable)) => self.call_argument(entry, called, variable),
                        None => drop(self.computed_value(entry)),
                    }
                    self.context.argument = None;
                }
            }
        }
    }

    fn call_argument(&mut self, entry: Entry, called: &Arc<Analysis>, id: usize) {
        let (value, reported) = (self.value(entry), self.diagnostics.len());
        let Some(input) = called.input(id) else { return };
        if value.all_marks().has(Marks::EPHEMERAL)
            && input.entries.flag(input.body, "ephemeral", false) == Some(false)
        {
            let (span, place) = (self.entries.span(entry), "a variable without `ephemeral = true`");
            self.fail(Certainty::of(&value), exposed_value::ephemeral(span, place));
        }
        self.pass(entry, &value, input);
        let source = self.entries.word(entry).trim_start_matches("${").trim_end_matches('}');
        if self.context.evaluation == Evaluation::Always
            && self.diagnostics.len() == reported
            && let Some(name) = source.strip_prefix("var.")
            && let Some(own) = self.declarations.find(self.entries, Kind::Variable, ("", name))
            && let Some(variable) = &mut self.symbols[own].variable
        {
            variable.forwards.push((Arc::clone(called), id));
        }
    }
}
