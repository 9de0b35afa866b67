//! Searches a module for the selections that contain a name, and remembers the results.
//!
//! A *selection* is a chain of attributes and indexes. `aws_vpc.main.id` has the root `aws_vpc` and two steps.

use crate::diagnostic::refusal::MigrationRefusal;
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::model::{
    Declaration, Module, ModuleSources, ReferencedAddress, SymbolKind,
};
use crate::migration::error::{MigrationError, MigrationResult};
use crate::span::{Name, Span};
use crate::syntax::selections::{SelectionChain, Selections};
use foldhash::HashMap;
use std::cell::RefCell;
use std::rc::Rc;

/// The results of the searches in one module so far, by the names that were searched for.
#[derive(Default)]
pub(super) struct UseIndex {
    by_name: RefCell<HashMap<String, MigrationResult<Rc<NameUses>>>>,
}

impl UseIndex {
    /// Returns the uses of a name. Refuses if a file or a value that may contain the name cannot be read.
    pub(super) fn search(
        &self,
        name: &str,
        sources: &ModuleSources<'_>,
    ) -> MigrationResult<Rc<NameUses>> {
        let mut by_name = self.by_name.borrow_mut();
        let search = || NameUses::search(name, sources).map(Rc::new);
        by_name.entry(name.to_owned()).or_insert_with(search).clone()
    }
}

/// The selections in a module that may contain a name.
#[derive(Default)]
pub(super) struct NameUses {
    /// The selections that start with a resource.
    by_resource: HashMap<DeclarationId, Vec<(FileId, SelectionChain)>>,
    /// The places at which any other selection selects the name. Variables are left out, since they cannot hold a
    /// resource of their own module.
    pub(super) in_other_values: Vec<(FileId, Span)>,
}

impl NameUses {
    fn search(name: &str, sources: &ModuleSources<'_>) -> MigrationResult<Self> {
        let module = sources.module;
        check_module_readable(module)?;

        let mut uses = Self::default();
        for file in module.file_ids() {
            // This search only skips files that cannot matter.
            if !sources.text(file).contains(name) {
                continue;
            }

            let Some(selections) = selections_with_name(name, file, sources) else {
                let file_name = module.files[file].name();
                return Err(MigrationError::new(MigrationRefusal::UnreadableValue { file_name }));
            };
            for selection in selections {
                uses.add(selection, name, file, module);
            }
        }
        Ok(uses)
    }

    fn add(&mut self, selection: SelectionChain, name: &str, file: FileId, module: &Module) {
        if selection.root_named("var").is_some() {
            return;
        }

        if let Some(resource) = selected_resource(&selection, module) {
            self.by_resource.entry(resource.id).or_default().push((file, selection));
        } else {
            let steps = steps_after_symbol(&selection).filter(|step| step.text == name);
            self.in_other_values.extend(steps.map(|step| (file, step.span)));
        }
    }

    /// Returns the selections that start with a resource.
    pub(super) fn starting_with(&self, resource: &Declaration) -> &[(FileId, SelectionChain)] {
        self.by_resource.get(&resource.id).map_or(&[], Vec::as_slice)
    }
}

/// Returns the selections in a file that may contain a name, unless some of them cannot be read.
fn selections_with_name(
    name: &str,
    file: FileId,
    sources: &ModuleSources<'_>,
) -> Option<Vec<SelectionChain>> {
    let selections = Selections::with_name(sources.valid_document(file)?, name);
    selections.is_complete.then_some(selections.chains)
}

/// Refuses if a file of a module cannot be read, so that the uses in that file are not known.
pub(super) fn check_module_readable(module: &Module) -> MigrationResult<()> {
    match module.unreadable_file() {
        Some(gap) => Err(MigrationError::new(MigrationRefusal::Gap(gap.reason.clone()))),
        None => Ok(()),
    }
}

/// Returns the resource or the data source that a selection starts with.
pub(super) fn selected_resource<'m>(
    selection: &SelectionChain,
    module: &'m Module,
) -> Option<&'m Declaration> {
    let root = &selection.root.as_ref()?.text;
    let address = ReferencedAddress::read(root, |step| Some(&selection.step(step)?.text))?;
    module.referenced(address).filter(|declaration| declaration.resource().is_some())
}

/// Returns the names after the address and the instance key of a resource: `tags` and `Name` in
/// `aws_vpc.main[0].tags.Name`.
pub(super) fn attribute_names<'s>(
    selection: &'s SelectionChain,
    resource: &Declaration,
) -> Vec<&'s Name<'static>> {
    let address_steps = if resource.symbol.kind == SymbolKind::Data { 2 } else { 1 };
    let key_steps = usize::from(resource.repetition.is_some());
    selection.steps.iter().skip(address_steps + key_steps).flatten().collect()
}

/// Returns the steps of a selection, without the name of a variable or a local value: `id` in `local.vpc.id`.
pub(super) fn steps_after_symbol(
    selection: &SelectionChain,
) -> impl Iterator<Item = &Name<'static>> {
    let has_symbol_name = ["var", "local"].iter().any(|root| selection.root_named(root).is_some());
    selection.steps.iter().skip(usize::from(has_symbol_name)).flatten()
}
