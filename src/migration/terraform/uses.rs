//! Finds the expressions that name a resource or one of its attributes.

use super::Fixer;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::refusal::MigrationRefusal;
use crate::id::{DeclarationId, FileId};
use crate::languages::FileType;
use crate::migration::error::{Attempt, MigrationError, OrRefuse};
use crate::migration::setting::selections_in;
use crate::span::{Name, Span};
use crate::syntax::document::Node;
use crate::syntax::selections::{Selection, Selections, selections};
use crate::terraform::model::{Declaration, Module, SymbolKind, callers, local_calls, reachable};
use crate::text::find_word;
use foldhash::HashMap;
use std::cell::RefCell;
use std::rc::Rc;

/// The arguments in which a reference to a whole resource reads none of its attributes.
const ADDRESS_ARGUMENTS: [&str; 2] = ["depends_on", "replace_triggered_by"];

/// The selections in a module that may contain a name.
#[derive(Default)]
struct Found {
    /// Those that start with a resource, by its id.
    of_resources: HashMap<DeclarationId, Vec<(FileId, Selection)>>,
    /// The places in all others at which the name is selected. Variables are left out, since they cannot hold a
    /// resource of their own module.
    of_other_values: Vec<(FileId, Span)>,
}

/// The results of searches in a module, by the names.
#[derive(Default)]
pub(super) struct Uses(RefCell<HashMap<String, Attempt<Rc<Found>>>>);

impl Fixer<'_> {
    /// Returns the places at which references select the attribute at `path`. Refuses if it may also be
    /// read where the resource is not named, as in `[for r in a.b : r.name]`.
    pub(super) fn references(
        &self,
        resource: &Declaration,
        path: &[String],
    ) -> Attempt<Vec<(FileId, Span)>> {
        let mut places = Vec::new();
        let mut passed_on = None;
        let found = self.search(resource.symbol.type_name().unwrap_or_default())?;
        for (file, selection) in found.of_resources.get(&resource.id).into_iter().flatten() {
            let names = attribute_names(selection, resource);
            places.extend(end_of_path(&names, path).map(|span| (*file, span)));

            let is_above = names.len() < path.len()
                && names.iter().zip(path).all(|(name, step)| name.text == *step);
            if let Some(root) = selection.root.as_ref().filter(|_| is_above)
                && !self.is_only_address(*file, root.span)
            {
                passed_on.get_or_insert((*file, root.span));
            }
        }

        // Inside of its own block, the resource is called `self`.
        if let Some(block) = self.context.sources().nodes(resource).next()
            && block.has_name_in_code("self")
        {
            for selection in selections_in(block)
                .or_refuse(block)?
                .iter()
                .filter(|found| found.root_named("self").is_some())
            {
                let names: Vec<_> = selection.steps.iter().flatten().collect();
                places.extend(end_of_path(&names, path).map(|span| (block.file, span)));
            }
        }

        if let (Some(place), Some(name)) = (passed_on, path.last())
            && self.may_select_indirectly(resource, name)
        {
            let address = &resource.symbol.address;
            return Err(MigrationError::at(
                place,
                MigrationRefusal::PassedAsWhole {
                    address: address.to_string(),
                    name: name.clone(),
                },
            ));
        }
        self.in_own_module(places)
    }

    /// Returns the spans of the references to an attribute, from the address on. Refuses if one has a splat.
    pub(super) fn whole_references(
        &self,
        resource: &Declaration,
        name: &str,
    ) -> Attempt<Vec<(FileId, Span)>> {
        let ends = self.references(resource, &[name.to_owned()])?;
        let found = self.search(resource.symbol.type_name().unwrap_or_default())?;

        let mut spans = Vec::new();
        for (file, selection) in found.of_resources.get(&resource.id).into_iter().flatten() {
            let Some((root, last)) =
                selection.root.as_ref().zip(attribute_names(selection, resource).first().copied())
            else {
                continue;
            };
            if ends.contains(&(*file, last.span)) {
                let span = root.span.to(last.span);
                let written = &self.context.sources().text(*file)[span.range()];
                if written.contains(['*', '(']) || !written.ends_with(&format!(".{name}")) {
                    return Err(MigrationError::at(
                        (*file, span),
                        MigrationRefusal::ReadInUnusualForm { name: name.to_owned() },
                    ));
                }
                spans.push((*file, span));
            }
        }
        Ok(spans)
    }

    /// Refuses if the attribute at `path` may be read.
    pub(super) fn check_not_read(&self, resource: &Declaration, path: &[String]) -> Attempt<()> {
        match self.references(resource, path)?.first() {
            Some(place) => Err(MigrationError::at(
                *place,
                MigrationRefusal::WouldLoseValue { path: path.join(".") },
            )),
            None => Ok(()),
        }
    }

    /// Refuses if the uses in a file of the module are not known.
    pub(super) fn check_readable(&self) -> Attempt<()> {
        match self.context.module.unreadable_file() {
            Some(gap) => Err(MigrationError::new(MigrationRefusal::Gap(gap.reason.clone()))),
            None => Ok(()),
        }
    }

    /// Returns the places at which `ignore_changes` names the attribute at `path`.
    pub(super) fn ignored_changes(
        &self,
        resource: &Declaration,
        path: &[String],
    ) -> Vec<(FileId, Span)> {
        let Some(list) = self.context.lifecycle(resource, "ignore_changes") else {
            return Vec::new();
        };
        let entries = entries_of(list);
        let ends = entries.iter().filter_map(|entry| end_of_path(&relative_names(entry), path));
        ends.map(|end| (list.file, end)).collect()
    }

    /// Returns the places of the type in all references to a data source.
    pub(super) fn type_names(&self, source: &Declaration) -> Attempt<Vec<(FileId, Span)>> {
        let found = self.search(source.symbol.type_name().unwrap_or_default())?;
        let references = found.of_resources.get(&source.id).into_iter().flatten();
        self.in_own_module(
            references
                .filter_map(|(file, selection)| Some((*file, selection.step(0)?.span)))
                .collect(),
        )
    }

    /// Returns `places`, unless one is in a test that runs other modules, where its address may be of these.
    fn in_own_module(&self, places: Vec<(FileId, Span)>) -> Attempt<Vec<(FileId, Span)>> {
        let files = &self.context.references().files;
        match places.iter().find(|(file, _)| !files[*file].runs.is_empty()) {
            Some(place) => Err(MigrationError::at(*place, MigrationRefusal::InTestOfOtherModules)),
            None => Ok(places),
        }
    }

    /// Checks whether a reference only names a resource, as in `depends_on` or in a `moved` block.
    fn is_only_address(&self, file: FileId, span: Span) -> bool {
        let Some(owner) = self.context.declaration_at(file, span) else { return true };
        let mut blocks = self.context.sources().nodes(owner).filter(|block| block.file == file);
        let around = blocks.find_map(|block| block.items().attribute_around(span));
        around.is_some_and(|(attribute, _)| ADDRESS_ARGUMENTS.contains(&&*attribute.name()))
    }

    /// Checks whether anything that depends on a resource selects `name` from a value that may be the resource.
    fn may_select_indirectly(&self, resource: &Declaration, name: &str) -> bool {
        let (module, files) = (self.context.module, self.context.files());
        let dependents = self.dependents().of(resource);
        let Ok(found) = self.search(name) else { return true };

        // The dependencies of `provider` blocks and of tests are not known.
        let is_selected_here = found.of_other_values.iter().any(|(file, span)| {
            self.context.declaration_at(*file, *span).is_none_or(|user| {
                user.provider().is_some()
                    || dependents.iter().any(|dependent| dependent.id == user.id)
            })
        });

        let reaches = |kind| dependents.iter().any(|dependent| dependent.symbol.kind == kind);
        let mut above = reachable(&module.directory, |called| callers(called, files)).skip(1);
        let mut below = reachable(&module.directory, |caller| local_calls(caller, files)).skip(1);
        is_selected_here
            || (reaches(SymbolKind::Output)
                && above.any(|caller| selects(&files.get(&caller), name, Side::Caller, files)))
            || (reaches(SymbolKind::Module)
                && below.any(|called| selects(&files.get(&called), name, Side::Called, files)))
    }

    fn search(&self, name: &str) -> Attempt<Rc<Found>> {
        let mut known = self.uses.0.borrow_mut();
        known.entry(name.to_owned()).or_insert_with(|| self.search_files(name).map(Rc::new)).clone()
    }

    fn search_files(&self, name: &str) -> Attempt<Found> {
        let (module, sources) = (self.context.module, self.context.sources());
        self.check_readable()?;

        let mut found = Found::default();
        for file in module.file_ids().filter(|file| sources.text(*file).contains(name)) {
            let all =
                sources.valid_document(file).map(|document| Selections::with_name(document, name));
            let Some(all) = all.filter(|all| all.is_complete) else {
                return Err(MigrationError::new(MigrationRefusal::UnreadableValue {
                    file_name: module.files[file].name(),
                }));
            };

            for selection in all.found.into_iter().filter(|found| found.root_named("var").is_none())
            {
                if let Some(resource) = resource_of(&selection, module) {
                    found.of_resources.entry(resource.id).or_default().push((file, selection));
                } else {
                    let steps = selected_from_values(&selection).filter(|step| step.text == name);
                    found.of_other_values.extend(steps.map(|step| (file, step.span)));
                }
            }
        }
        Ok(found)
    }
}

/// Returns the resource or the data source that a selection starts with.
fn resource_of<'m>(selection: &Selection, module: &'m Module) -> Option<&'m Declaration> {
    let first = &selection.step(0)?.text;
    let found = match &*selection.root.as_ref()?.text {
        "data" => module.named(SymbolKind::Data, &[first, &selection.step(1)?.text]),
        type_name => module.named(SymbolKind::Resource, &[type_name, first]),
    };
    found.filter(|found| found.resource().is_some())
}

/// Returns the names that a selection has after the address and the instance key of its resource.
fn attribute_names<'s>(selection: &'s Selection, resource: &Declaration) -> Vec<&'s Name<'static>> {
    let address_steps = if resource.symbol.kind == SymbolKind::Data { 2 } else { 1 };
    let key_steps = usize::from(resource.repetition.is_some());
    selection.steps.iter().skip(address_steps + key_steps).flatten().collect()
}

/// Returns the steps of a selection, without the name of a variable or a local value.
fn selected_from_values(selection: &Selection) -> impl Iterator<Item = &Name<'static>> {
    let is_symbol = ["var", "local"].iter().any(|root| selection.root_named(root).is_some());
    selection.steps.iter().skip(usize::from(is_symbol)).flatten()
}

/// Returns the entries of `ignore_changes`, which can be quoted.
fn entries_of(list: Node<'_>) -> Vec<Selection> {
    let entries = list.elements().unwrap_or_default().into_iter();
    let trees = entries.filter_map(|entry| list.document().unquoted_tree(entry));
    trees.flat_map(|tree| selections(&tree)).collect()
}

/// Returns the names in an entry of `ignore_changes`.
fn relative_names(entry: &Selection) -> Vec<&Name<'static>> {
    entry.root.iter().chain(entry.steps.iter().flatten()).collect()
}

/// Returns the span of the last step of `path`, if `names` start with it.
fn end_of_path(names: &[&Name<'_>], path: &[String]) -> Option<Span> {
    let start = names.get(..path.len())?;
    start.iter().zip(path).all(|(name, step)| name.text == *step).then_some(start.last()?.span)
}

/// The relation of another module to the one with a resource.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Caller,
    Called,
}

/// Checks whether another module may select an attribute `name` from a value that it gets from this one.
fn selects(module: &Module, name: &str, side: Side, files: Files<'_>) -> bool {
    module.unreadable_file().is_some()
        || module.files.iter().any(|file| {
            let text = file.text(files);
            if find_word(&text, name).is_none() {
                return false;
            }

            let parsed =
                ParsedFile::new(text, FileType { is_json: file.is_json(), ..FileType::TERRAFORM });
            let Some(document) = parsed.valid_document() else { return true };
            Selections::with_name(document, name).may_have(|found| {
                let is_own_input = side == Side::Caller && found.root_named("var").is_some();
                !is_own_input
                    && resource_of(found, module).is_none()
                    && selected_from_values(found).any(|step| step.text == name)
            })
        })
}
