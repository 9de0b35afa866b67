//! Types of the values of a module, and the rules of the language that depend on values or scopes.
//!
//! As in `terraform validate`, a module is analyzed once, whoever calls it: its variables are
//! unknown values of their types. Callers read its variables and outputs from its [`Analysis`].

mod bodies;
mod calls;
mod checker;
mod cycles;
mod declarations;
mod entry;
mod installed;
mod legacy;
mod nulls;
mod provided;
mod query;
mod references;
mod repetition;
mod resources;
mod variables;

use super::{Callers, ModuleFiles};
use crate::db::{Derived, Files};
use crate::diagnostic::FileDiagnostic;
use crate::messages::unknown_symbol;
use crate::omission::Omissions;
use crate::span::Span;
use crate::types::{Functions, Type};
use checker::Checker;
use cycles::Edge;
use declarations::Declarations;
use foldhash::HashSet;
pub(crate) use query::{type_at, type_of};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, LazyLock, OnceLock};
use variables::Variable;

/// Functions of Terraform and OpenTofu.
pub(crate) static FUNCTIONS: LazyLock<Functions> =
    LazyLock::new(|| Functions::new(&[include_str!("functions.txt")]));

/// Types of the symbols of a module, and the mistakes in its values.
pub(crate) struct Analysis {
    module: ModuleFiles,
    declarations: Arc<Declarations>,
    /// What is known about each declaration.
    symbols: Vec<Symbol>,
    /// Value of an instance of the module in its callers.
    outputs: OnceLock<Type>,
    diagnostics: Vec<FileDiagnostic>,
    /// Diagnostics that only apply if this is a root module.
    in_root: Vec<FileDiagnostic>,
    /// The values that Terraform may never look at, with their files, in order: those in `dynamic`
    /// blocks that may have no elements, and in unused providers.
    optional: Vec<(usize, Span)>,
    /// The values of arguments that providers mark as sensitive, with their files.
    pub(crate) sensitive: Vec<(usize, Span)>,
    lookups: Lookups,
    pub(crate) omissions: Omissions,
}

/// For each first argument of a `lookup` without a default, by its file and span, whether it is
/// always a map.
type Lookups = BTreeMap<(usize, Span), bool>;

/// What is known about a declaration.
#[derive(Default)]
struct Symbol {
    /// Type of the value, once it is inferred.
    value: Option<Type>,
    variable: Option<Box<Variable>>,
    /// The module that it calls.
    called: Option<Arc<Analysis>>,
    /// The symbols that it depends on.
    edges: Vec<Edge>,
    /// For an output, the variables that it depends on.
    inputs: OnceLock<Box<[usize]>>,
}

impl Derived for Analysis {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::new(&files.get::<ModuleFiles>(directory), files.get(directory), files)
    }
}

impl Analysis {
    fn new(module: &ModuleFiles, declarations: Arc<Declarations>, files: Files<'_>) -> Self {
        let mut checker = Checker::new(module, &declarations, files);
        checker.run();
        let Checker {
            symbols,
            mut diagnostics,
            in_root,
            mut optional,
            lookups,
            bindings,
            mut omissions,
            ..
        } = checker;
        optional.sort_unstable();
        diagnostics.extend(bindings.diagnostics);
        omissions.extend(&bindings.omissions);
        let sensitive = bindings.sensitive;
        let (module, outputs) = (module.clone(), OnceLock::new());
        let mut analysis = Self {
            module,
            declarations,
            symbols,
            outputs,
            diagnostics,
            in_root,
            optional,
            sensitive,
            lookups,
            omissions,
        };
        analysis.diagnostics.extend(analysis.cycles());
        analysis
    }

    /// Returns the files and spans of the maps in calls of `lookup` without a default, in order.
    pub(crate) fn looked_up_maps(&self) -> Vec<(usize, Span)> {
        self.lookups.iter().filter(|(_, is_map)| **is_map).map(|(place, _)| *place).collect()
    }

    /// Returns the analysis of a module, which is shared unless Terragrunt adds files to it.
    pub(crate) fn of(module: &ModuleFiles, files: Files<'_>) -> Arc<Self> {
        let own = files.get::<ModuleFiles>(&module.directory);
        let parsed = |file: &super::ModuleFile| Arc::as_ptr(&file.parsed);
        if own.files.iter().map(parsed).eq(module.files.iter().map(parsed)) {
            return files.get(&module.directory);
        }
        Arc::new(Self::new(module, Arc::new(Declarations::new(module, false)), files))
    }
}

/// Adds the diagnostics of the `analysis` of a module that are not in `out` yet.
pub(crate) fn report(
    analysis: &Analysis,
    module: &ModuleFiles,
    files: Files<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    // Terraform only resolves the names in values that it looks at.
    for FileDiagnostic { file, diagnostic } in
        out.iter_mut().filter(|it| it.diagnostic.lint == unknown_symbol::NAME)
    {
        let after = analysis
            .optional
            .partition_point(|(at, value)| (*at, value.start) <= (*file, diagnostic.span.start));
        diagnostic.mild |= analysis.optional[..after]
            .last()
            .is_some_and(|(at, value)| at == file && diagnostic.span.end <= value.end);
    }
    let mut found = analysis.diagnostics.clone();
    if !analysis.in_root.is_empty() && files.get::<Callers>(&module.directory).0.is_empty() {
        let has_backend = module.files.iter().any(|file| file.index.names.backend.is_some());
        let is_root = has_backend || module.has_terragrunt_unit;
        found.extend(analysis.in_root.iter().cloned().map(|mut found| {
            found.diagnostic.mild |= !is_root;
            found
        }));
    }
    let is_legacy = found.iter().any(|it| !it.diagnostic.mild) && analysis.is_legacy(files);
    found.retain_mut(|found| {
        found.diagnostic.mild |= is_legacy;
        let file = &module.files[found.file];
        !file.is_generated && file.parsed.valid_document().is_some()
    });
    analysis.remove_unknown_outputs(&mut found);
    if !found.is_empty() {
        // The body of a loop is visited for each element.
        let key = |it: &FileDiagnostic| (it.file, it.diagnostic.span, it.diagnostic.lint);
        let others: HashSet<_> = out.iter().map(key).collect();
        let mut seen = HashSet::default();
        found.retain(|it| {
            !others.contains(&key(it)) && seen.insert((key(it), it.diagnostic.message.clone()))
        });
        out.append(&mut found);
    }
}
