//! Files that are part of several modules, through symlinks or because Terragrunt copies them.

use super::CheckedModule;
use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::languages::{FileType, Semantics};
use crate::messages::{unknown_argument, unknown_symbol, unused_definition};
use crate::omission::{OmissionKind, Omissions};
use crate::span::Span;
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{ModuleFile, Role, module_directory};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Removes the diagnostics of a file of `module` that other modules with this file refute.
pub(super) fn reconcile(
    checked: &CheckedModule,
    file: &ModuleFile,
    found: &mut Vec<Diagnostic>,
    omissions: &mut Omissions,
    files: Files<'_>,
) {
    let module = &checked.module;
    let aliases = files.aliases(&file.path);
    let is_template = |file: &ModuleFile| orchestrator(files).is_template(&file.path, files);
    let is_copied = is_template(file);
    if aliases.len() == 1 && !is_copied {
        return;
    }
    // A directory that only holds files for others is not run itself.
    let makes_root = |other: &ModuleFile| {
        other.backend.is_some() && files.aliases(&other.path).len() == 1 && !is_template(other)
    };
    let is_storage =
        aliases[0] == file.path && !module.is_deployed && !module.files.iter().any(makes_root);
    if is_copied && is_storage {
        add_open_names(found, &file.text(files), omissions);
    }
    let sharing = files.get::<Sharing>(&aliases[0]);
    found.retain_mut(|diagnostic| {
        let common = sharing.common.get(&Identity::of(diagnostic));
        // A fix has to be right in all modules.
        if common.is_none_or(|common| common.fix != diagnostic.fix) {
            diagnostic.fix_in_words();
        }
        match diagnostic.lint {
            _ if is_storage && common.is_none() && checked.is_refutable(diagnostic) => false,
            unused_definition::NAME => !is_copied && sharing.unused.contains(&diagnostic.span),
            // A shared value only has to be for one of the modules.
            unknown_argument::NAME if file.role == Role::Values => common.is_some(),
            _ => true,
        }
    });
}

/// Lists the unknown names in a file that Terragrunt copies as not checked.
fn add_open_names(found: &[Diagnostic], text: &str, omissions: &mut Omissions) {
    let unknown = found.iter().filter(|diagnostic| diagnostic.lint == unknown_symbol::NAME);
    let names: BTreeSet<_> =
        unknown.map(|diagnostic| text[diagnostic.span.range()].to_owned()).collect();
    if !names.is_empty() {
        omissions.add(OmissionKind::Names, "Terragrunt copies its files into other modules", names);
    }
}

/// What makes diagnostics of a file in different modules the same.
#[derive(PartialEq, Eq, Hash)]
struct Identity {
    lint: &'static str,
    span: Span,
}

impl Identity {
    fn of(diagnostic: &Diagnostic) -> Self {
        Self { lint: diagnostic.lint, span: diagnostic.span }
    }
}

/// What the modules that contain a file have in common.
#[derive(Default)]
struct Sharing {
    /// The diagnostics that the file has in every module that links it.
    common: HashMap<Identity, Diagnostic>,
    /// The headers of the definitions that no module uses, not even that of the file itself.
    unused: HashSet<Span>,
}

impl Derived for Sharing {
    fn derive(target: &Path, files: Files<'_>) -> Self {
        let mut common: Option<HashMap<Identity, Diagnostic>> = None;
        let mut unused: Option<HashSet<Span>> = None;
        let is_terraform = |path: &PathBuf| FileType::of(path).semantics() == Semantics::Terraform;
        for path in files.aliases(target).into_iter().filter(is_terraform) {
            let checked = files.get::<CheckedModule>(module_directory(&path));
            let index = checked.module.files.iter().position(|file| file.path == path);
            let found = index.map_or(&[][..], |index| &checked.members[index].diagnostics);
            let unused_here = found
                .iter()
                .filter(|found| found.lint == unused_definition::NAME)
                .map(|found| found.span);
            unused = Some(
                unused_here
                    .filter(|span| unused.as_ref().is_none_or(|before| before.contains(span)))
                    .collect(),
            );
            if path != target {
                common = Some(intersection(common, found));
            }
        }
        Self { common: common.unwrap_or_default(), unused: unused.unwrap_or_default() }
    }
}

/// Returns the diagnostics that are in `found`, and in `before` if there was a module before. They only
/// keep a fix that is the same in both.
fn intersection(
    mut before: Option<HashMap<Identity, Diagnostic>>,
    found: &[Diagnostic],
) -> HashMap<Identity, Diagnostic> {
    let shared = found.iter().filter_map(|found| {
        let mut common = match &mut before {
            Some(before) => before.remove(&Identity::of(found))?,
            None => found.clone(),
        };
        common.fix.take_if(|fix| Some(&*fix) != found.fix.as_ref());
        Some((Identity::of(found), common))
    });
    shared.collect()
}
