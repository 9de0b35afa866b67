//! Files that are part of several modules, through symlinks or because Terragrunt copies them.

use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::languages::{FileType, Semantics};
use crate::lints::{unknown_argument, unknown_symbol, unused_definition};
use crate::omission::{OmissionKind, Omissions};
use crate::span::Span;
use crate::terraform::analyzer::CheckedModule;
use crate::terraform::{Index, ModuleFile, ModuleFiles, Role, Symbol, module_directory};
use crate::terragrunt::Units;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Removes the diagnostics of a file of `module` that other modules with this file refute.
pub(crate) fn reconcile(
    module: &ModuleFiles,
    file: &ModuleFile,
    found: &mut Vec<Diagnostic>,
    omissions: &mut Omissions,
    files: Files<'_>,
) {
    let aliases = files.aliases(&file.path);
    let units = Units::around(&module.directory, files);
    let is_template = units.templates.contains(&file.path);
    if aliases.len() == 1 && !is_template {
        return;
    }
    // A directory that only holds files for others is not run itself.
    let is_storage = aliases[0] == file.path && {
        let is_own = |other: &&ModuleFile| {
            files.aliases(&other.path).len() == 1 && !units.templates.contains(&other.path)
        };
        !module.has_terragrunt_unit
            && !module.files.iter().filter(is_own).any(|own| own.index.names.backend.is_some())
    };
    if is_template && is_storage {
        let unknown = found.iter().filter(|diagnostic| diagnostic.lint == unknown_symbol::NAME);
        let names: BTreeSet<_> = unknown
            .map(|diagnostic| file.parsed.text[diagnostic.span.range()].to_owned())
            .collect();
        if !names.is_empty() {
            omissions.add(
                OmissionKind::Names,
                "Terragrunt copies its files into other modules",
                names,
            );
        }
    }
    let sharing = files.get::<Sharing>(&aliases[0]);
    let is_values = file.index.names.role == Role::Values;
    found.retain_mut(|diagnostic| {
        let common = sharing.common.get(&(diagnostic.lint, diagnostic.span));
        // A fix has to be right in all modules.
        if common.is_none_or(|common| common.fix != diagnostic.fix) {
            diagnostic.fix_in_words();
        }
        if is_storage && common.is_none() {
            false
        } else if diagnostic.lint == unused_definition::NAME {
            !is_template && !sharing.used.contains(&diagnostic.span)
        } else {
            // A shared value only has to be for one of the modules.
            !(is_values && diagnostic.lint == unknown_argument::NAME) || common.is_some()
        }
    });
}

/// What the modules that contain a file have in common.
#[derive(Default)]
struct Sharing {
    /// The diagnostics that the file has in every module that links it.
    common: HashMap<(&'static str, Span), Diagnostic>,
    /// The headers of the definitions that one of the modules may use.
    used: HashSet<Span>,
}

impl Derived for Sharing {
    fn derive(target: &Path, files: Files<'_>) -> Self {
        let mut paths: Vec<PathBuf> = files.aliases(target);
        paths.retain(|path| FileType::of(path).semantics() == Semantics::Terraform);
        let (mut sharing, mut is_first) = (Self::default(), true);
        for path in &paths {
            let CheckedModule { module, found, .. } = &*files.get(module_directory(path));
            let names = || module.files.iter().map(|file| &file.index.names);
            let is_partial = module.is_partial()
                || names().any(|file| file.incomplete || file.has_unread_values);
            let used: HashSet<&Symbol> =
                names().flat_map(|file| &file.references).map(|found| &found.symbol).collect();
            let index = files.get::<Index>(path);
            let definitions = index.names.definitions.iter();
            sharing.used.extend(
                definitions
                    .filter(|found| is_partial || used.contains(&found.symbol))
                    .map(|found| found.header),
            );
            if path == target {
                continue;
            }
            let at = module.files.iter().position(|file| file.path == *path);
            let mut before = std::mem::take(&mut sharing.common);
            for found in
                found.iter().filter(|found| Some(found.file) == at).map(|found| &found.diagnostic)
            {
                let key = (found.lint, found.span);
                let Some(mut common) =
                    before.remove(&key).or_else(|| is_first.then(|| found.clone()))
                else {
                    continue;
                };
                common.fix.take_if(|fix| Some(&*fix) != found.fix.as_ref());
                sharing.common.insert(key, common);
            }
            is_first = false;
        }
        sharing
    }
}
