//! Which configurations include or read which others.

use super::strings::{Scope, State, UNKNOWN, attribute, blocks};
use super::unit::config_in;
use super::{STACK_FILE, Stacks, Unit, Units};
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::syntax::document::Item;
use foldhash::{HashMap, HashSet};
use hcl_edit::expr::FuncCall;
use hcl_edit::visit::{Visit, visit_func_call};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

pub(crate) const READ: &str = "read_terragrunt_config";

/// The files whose values the unit or stack in a directory can see, each with the file that reads it.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Reads {
    pub(crate) known: Vec<(PathBuf, PathBuf)>,
    /// The ends of the names of files that were not found.
    vague: Vec<(String, PathBuf)>,
}

/// Collects the paths in calls of [`READ`].
struct Calls<'a>(Scope<'a>, Vec<String>);

impl Visit for Calls<'_> {
    fn visit_func_call(&mut self, call: &FuncCall) {
        if let Some(path) = call.args.get(0).filter(|_| call.name.name.as_str() == READ) {
            let texts = self.0.texts(path);
            // A search that fails here can succeed where the unit is copied to.
            let name =
                path.as_func_call().filter(|it| it.name.name.as_str() == "find_in_parent_folders");
            match name.and_then(|it| it.args.get(0)?.as_str()).filter(|_| texts == [UNKNOWN]) {
                Some(name) => self.1.push(format!("{UNKNOWN}{name}")),
                None => self.1.extend(texts),
            }
        }
        visit_func_call(self, call);
    }
}

impl Derived for Reads {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let own = files
            .get::<Unit>(directory)
            .configs
            .clone()
            .into_iter()
            .chain(files.file(directory, STACK_FILE));
        let mut left: Vec<_> = own.map(|file| (file, directory.to_owned())).collect();
        let (mut reads, mut seen, state) = (Self::default(), HashSet::default(), &State::default());
        while let Some((file, unit)) = left.pop() {
            let parsed = files.get::<ParsedFile>(&file);
            let Some(document) = parsed.document() else { continue };
            let mut calls =
                Calls(Scope { files, unit: &unit, file: &file, state, depth: 0 }, Vec::new());
            let mut items = if document.may_hold(READ) {
                document.plain_items(document.root())
            } else {
                Vec::new()
            };
            while let Some(item) = items.pop() {
                match item {
                    Item::Block(block) => items.extend(document.plain_items(block.body)),
                    Item::Attribute(it) if !parsed.text[it.span.range()].contains(READ) => {}
                    Item::Attribute(it) => match document.expression(it.value) {
                        Some(expr) => calls.visit_expr(expr),
                        None => calls.1.push(UNKNOWN.to_owned()),
                    },
                }
            }
            let read = calls.1.len();
            for block in blocks(document, "include")
                .filter(|it| parsed.text[it.span.range()].contains("expose"))
            {
                let path = attribute(document, Some(&block), "path");
                calls.1.extend(path.map_or(vec![UNKNOWN.to_owned()], |it| calls.0.texts(it.0)));
            }
            for (at, path) in calls.1.iter().enumerate() {
                if let Some(found) = config_at(&unit, path, files) {
                    if at < read && seen.insert(found.clone()) {
                        left.push((found.clone(), parent(&found).to_owned()));
                    }
                    reads.known.push((found, file.clone()));
                } else {
                    reads.vague.extend(
                        path.rsplit(['/', '\0']).next().map(|end| (end.to_owned(), file.clone())),
                    );
                }
            }
        }
        reads
    }
}

/// Returns the configuration that a path names, which can be that of its directory.
pub(crate) fn config_at(from: &Path, path: &str, files: Files<'_>) -> Option<PathBuf> {
    let path = Some(path).filter(|path| !path.contains(UNKNOWN))?;
    files.file(from, path).or_else(|| config_in(&files.directory(from, path)?, files))
}

/// The uses of the configurations of a repository.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Readers {
    /// The directories of the units that include a file.
    includers: HashMap<PathBuf, Vec<PathBuf>>,
    known: HashMap<PathBuf, BTreeSet<PathBuf>>,
    vague: HashMap<String, BTreeSet<PathBuf>>,
}

impl Derived for Readers {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let (units, tree) = (files.get::<Units>(root), files.tree(root));
        let stacks = tree.files().filter(|entry| entry.path.ends_with(STACK_FILE));
        let mut all = Self::default();
        for unit in &units.all {
            for file in &unit.configs[1..] {
                all.includers.entry(file.clone()).or_default().push(unit.directory.clone());
            }
        }
        for directory in
            units.all.iter().map(|it| &*it.directory).chain(stacks.map(|entry| parent(&entry.path)))
        {
            let reads = files.get::<Reads>(directory);
            for (file, reader) in reads.known.iter().cloned() {
                all.known.entry(file).or_default().insert(reader);
            }
            for (end, reader) in reads.vague.iter().cloned() {
                all.vague.entry(end).or_default().insert(reader);
            }
        }
        all
    }
}

impl Readers {
    /// Searches the repository of the file at `path`.
    pub(crate) fn around(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(parent(path)))
    }

    pub(crate) fn is_included(&self, path: &Path) -> bool {
        self.includers.contains_key(path)
    }

    pub(crate) fn is_used(&self, path: &Path) -> bool {
        self.is_included(path) || self.known.contains_key(path)
    }

    /// Returns the units as a part of which the file at `path` is evaluated.
    pub(crate) fn units(&self, path: &Path, files: Files<'_>) -> Vec<Arc<Unit>> {
        match self.includers.get(path) {
            Some(all) => all.iter().map(|directory| files.get(directory)).collect(),
            None => Vec::from_iter(own_unit(path, files)),
        }
    }

    /// Returns the files that may see the values of the file at `path`, also through others.
    pub(crate) fn of<'a>(&'a self, path: &'a Path) -> BTreeSet<&'a Path> {
        let (mut all, mut left) = (BTreeSet::new(), vec![path]);
        while let Some(path) = left.pop() {
            let vague = self
                .vague
                .iter()
                .filter(|(end, _)| path.as_os_str().as_encoded_bytes().ends_with(end.as_bytes()));
            let direct = vague.map(|it| it.1).chain(self.known.get(path)).flatten();
            left.extend(direct.map(PathBuf::as_path).filter(|reader| all.insert(*reader)));
        }
        all
    }
}

/// Returns the unit whose own configuration is at `path`.
pub(crate) fn own_unit(path: &Path, files: Files<'_>) -> Option<Arc<Unit>> {
    path.ends_with("terragrunt.hcl").then(|| files.get(parent(path)))
}

/// Checks whether the file at `path` is copied or linked to the directory in which it is run.
pub(crate) fn is_template(path: &Path, files: Files<'_>) -> bool {
    let (file, directory) = (files.get::<ParsedFile>(path), parent(path));
    let mut tokens = file.native.iter().flat_map(|it| it.tokens.windows(3));
    let uses_values = tokens.any(|it| {
        [0, 2].map(|at| it[at].text(&file.text) == ".") == [false, true]
            && it[1].text(&file.text) == "values"
    });
    (uses_values && files.file(directory, "terragrunt.values.hcl").is_none())
        || ["terragrunt.autoinclude.hcl", "boilerplate.yml"]
            .iter()
            .any(|name| files.file(directory, name).is_some())
        || Stacks::may_copy(directory, files)
        || matches!(&files.aliases(path)[..], [real, _, ..] if real == path)
}

/// Checks whether the configuration of a unit is run where it is. Searches the repository.
pub(crate) fn runs_in_place(path: &Path, files: Files<'_>) -> bool {
    !Readers::around(path, files).is_included(path) && !is_template(path, files)
}
