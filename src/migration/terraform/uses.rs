//! Finds the expressions that name a resource or one of its attributes.
//!
//! A *selection* is a chain of attributes and indexes, such as `aws_vpc.main[0].tags`.
//!
//! A fix can only rename an attribute if it finds all places that read it. For the `path` `["name"]`:
//!
//! ```hcl
//! locals {
//!   direct   = aws_db_instance.main.name # a reference, which is found
//!   database = aws_db_instance.main      # passes the resource on as a whole
//!   indirect = local.database.name       # may read the attribute, so the fix is refused
//! }
//! ```

use super::MigrationFixer;
use super::use_index::{NameUses, attribute_names, selected_resource, steps_after_symbol};
use crate::db::{Files, ParsedFile};
use crate::diagnostic::refusal::MigrationRefusal;
use crate::id::FileId;
use crate::languages::terraform::model::{
    Declaration, Module, SymbolKind, callers, local_calls, reachable_directories,
};
use crate::migration::error::{MigrationError, MigrationResult, OrUnusualForm};
use crate::migration::item::selections_in;
use crate::source::file_types::FileType;
use crate::span::{Name, Span};
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::selections::{SelectionChain, Selections, selections};
use crate::text::find_word;
use hcl_edit::expr::TraversalOperator;
use std::rc::Rc;

/// The arguments in which a reference to a whole resource reads none of its attributes.
const ADDRESS_ARGUMENTS: [&str; 2] = ["depends_on", "replace_triggered_by"];

impl MigrationFixer<'_> {
    /// Returns the places at which references select the attribute at `path`. Refuses if the attribute may also be
    /// read where the resource is not named, as in `[for r in a.b : r.name]`.
    pub(super) fn attribute_references(
        &self,
        resource: &Declaration,
        path: &[String],
    ) -> MigrationResult<Vec<(FileId, Span)>> {
        let uses = self.uses_of_type(resource)?;

        let mut places = Vec::new();
        for &(file, ref selection) in uses.starting_with(resource) {
            if let Some(span) = end_of_path(&attribute_names(selection, resource), path) {
                places.push((file, span));
            }
        }
        places.extend(self.self_references(resource, path)?);

        self.check_not_read_indirectly(resource, path, &uses)?;
        self.check_not_in_tests_of_other_modules(&places)?;
        Ok(places)
    }

    /// Checks whether other code may see the argument `name` of a resource, on its own or in the whole object.
    pub(super) fn may_expose_argument(&self, resource: &Declaration, name: &str) -> bool {
        let Ok(uses) = self.uses_of_type(resource) else { return true };
        let path = [name.to_owned()];

        self.first_use_as_whole(resource, &path, &uses).is_some()
            || self.check_not_read(resource, &path).is_err()
    }

    /// Refuses if an object with the attribute at `path` is passed on, and the attribute may be selected from it.
    fn check_not_read_indirectly(
        &self,
        resource: &Declaration,
        path: &[String],
        uses: &NameUses,
    ) -> MigrationResult<()> {
        if let Some((file, span)) = self.first_use_as_whole(resource, path, uses)
            && let Some(name) = path.last()
            && self.may_select_indirectly(resource, name)
        {
            let address = resource.symbol.address.to_string();
            let refusal = MigrationRefusal::PassedAsWhole { address, name: name.clone() };
            return Err(MigrationError::at(file, span, refusal));
        }
        Ok(())
    }

    /// Returns the place of the first reference whose value is an object that contains the attribute at `path`.
    fn first_use_as_whole(
        &self,
        resource: &Declaration,
        path: &[String],
        uses: &NameUses,
    ) -> Option<(FileId, Span)> {
        for &(file, ref selection) in uses.starting_with(resource) {
            let names = attribute_names(selection, resource);
            let ends_above_attribute = names.len() < path.len() && is_on_path(&names, path);
            if ends_above_attribute
                && let Some(root) = &selection.root
                && !self.is_only_address(file, root.span)
            {
                return Some((file, root.span));
            }
        }
        None
    }

    /// Returns the places at which the block of a resource selects the attribute at `path` from `self`.
    fn self_references(
        &self,
        resource: &Declaration,
        path: &[String],
    ) -> MigrationResult<Vec<(FileId, Span)>> {
        let mut places = Vec::new();
        let Some(block) = self.context.sources().nodes(resource).next() else { return Ok(places) };
        if !block.has_name_in_code("self") {
            return Ok(places);
        }

        for selection in selections_in(block).or_unusual_form(block)? {
            if selection.root_named("self").is_none() {
                continue;
            }
            let names: Vec<_> = selection.steps.iter().flatten().collect();
            if let Some(span) = end_of_path(&names, path) {
                places.push((block.file, span));
            }
        }
        Ok(places)
    }

    /// Returns the spans of the references to an attribute, from the address on: all of `data.a.b.ids`. Refuses if
    /// such a span cannot become the argument of a call.
    pub(super) fn whole_references(
        &self,
        resource: &Declaration,
        name: &str,
    ) -> MigrationResult<Vec<(FileId, Span)>> {
        let attribute_places = self.attribute_references(resource, &[name.to_owned()])?;
        let uses = self.uses_of_type(resource)?;

        let mut places = Vec::new();
        for &(file, ref selection) in uses.starting_with(resource) {
            let Some(root) = &selection.root else { continue };
            let Some(&attribute) = attribute_names(selection, resource).first() else { continue };
            if !attribute_places.contains(&(file, attribute.span)) {
                continue;
            }

            let span = root.span.to(attribute.span);
            if !is_plain_traversal(&self.context.sources().text(file)[span.range()]) {
                let refusal = MigrationRefusal::ReadInUnusualForm { name: name.to_owned() };
                return Err(MigrationError::at(file, span, refusal));
            }
            places.push((file, span));
        }
        Ok(places)
    }

    /// Refuses if the attribute at `path` may be read.
    pub(super) fn check_not_read(
        &self,
        resource: &Declaration,
        path: &[String],
    ) -> MigrationResult<()> {
        let Some(&(file, span)) = self.attribute_references(resource, path)?.first() else {
            return Ok(());
        };

        let refusal = MigrationRefusal::WouldLoseValue { path: path.join(".") };
        Err(MigrationError::at(file, span, refusal))
    }

    /// Like [`Self::check_not_read`], for an attribute that is not in a nested block.
    pub(super) fn check_attribute_not_read(
        &self,
        resource: &Declaration,
        name: &str,
    ) -> MigrationResult<()> {
        self.check_not_read(resource, &[name.to_owned()])
    }

    /// Returns the places at which `ignore_changes` names the attribute at `path`.
    pub(super) fn ignore_changes_entries(
        &self,
        resource: &Declaration,
        path: &[String],
    ) -> Vec<(FileId, Span)> {
        let mut places = Vec::new();
        let Some(list) = self.context.lifecycle(resource, "ignore_changes") else { return places };

        for entry in list.elements().unwrap_or_default() {
            // An entry can be quoted: `ignore_changes = ["tags"]`.
            let Some(tree) = list.document().unquoted_tree(entry) else { continue };

            for SelectionChain { root, steps } in selections(&tree) {
                let names: Vec<_> = root.iter().chain(steps.iter().flatten()).collect();
                if let Some(span) = end_of_path(&names, path) {
                    places.push((list.file, span));
                }
            }
        }
        places
    }

    /// Returns the places of the type in all references to a data source.
    pub(super) fn type_references(
        &self,
        data_source: &Declaration,
    ) -> MigrationResult<Vec<(FileId, Span)>> {
        let places: Vec<_> = self
            .uses_of_type(data_source)?
            .starting_with(data_source)
            .iter()
            .filter_map(|(file, selection)| Some((*file, selection.step(0)?.span)))
            .collect();

        self.check_not_in_tests_of_other_modules(&places)?;
        Ok(places)
    }

    /// Returns the selections that may contain the type of a resource.
    pub(super) fn uses_of_type(&self, resource: &Declaration) -> MigrationResult<Rc<NameUses>> {
        let type_name = resource.symbol.type_name().unwrap_or_default();
        self.uses.search(type_name, self.context.sources())
    }

    /// Refuses if a place is in a test that runs other modules, where an address may belong to those modules.
    pub(super) fn check_not_in_tests_of_other_modules(
        &self,
        places: &[(FileId, Span)],
    ) -> MigrationResult<()> {
        let references = self.context.references();
        for &(file, span) in places {
            if !references.files[file].runs.is_empty() {
                return Err(MigrationError::at(file, span, MigrationRefusal::InTestOfOtherModules));
            }
        }
        Ok(())
    }

    /// Checks whether a reference only names a resource, as in `depends_on` or in a `moved` block.
    fn is_only_address(&self, file: FileId, span: Span) -> bool {
        // A block such as `moved` declares nothing.
        let Some(owner) = self.context.declaration_at(file, span) else { return true };

        let enclosing = self
            .context
            .sources()
            .nodes(owner)
            .filter(|block| block.file == file)
            .find_map(|block| block.items().attribute_around(span));
        enclosing.is_some_and(|(attribute, _)| ADDRESS_ARGUMENTS.contains(&&*attribute.name()))
    }

    /// Checks whether anything that depends on a resource selects `name` from a value that may be the resource.
    fn may_select_indirectly(&self, resource: &Declaration, name: &str) -> bool {
        // Code that cannot be read may select any name.
        let Ok(uses) = self.uses.search(name, self.context.sources()) else { return true };
        let dependents = self.dependents().transitive_dependents(resource);

        for &(file, span) in &uses.in_other_values {
            // The dependencies of tests and of `provider` blocks are not known.
            let Some(reader) = self.context.declaration_at(file, span) else { return true };
            if reader.provider().is_some() {
                return true;
            }

            if dependents.iter().any(|dependent| dependent.id == reader.id) {
                return true;
            }
        }

        // The resource can leave the module through an output, or through an argument of a call.
        let has_dependent = |kind| dependents.iter().any(|dependent| dependent.symbol.kind == kind);
        if has_dependent(SymbolKind::Output)
            && self.may_be_selected_by(ModuleRelation::Caller, name)
        {
            return true;
        }
        has_dependent(SymbolKind::Module) && self.may_be_selected_by(ModuleRelation::Child, name)
    }

    /// Checks whether any direct or indirect caller, or any child module, may select an attribute `name`.
    fn may_be_selected_by(&self, relation: ModuleRelation, name: &str) -> bool {
        let files = self.context.files();
        let directories =
            reachable_directories(&self.context.module.directory, |directory| match relation {
                ModuleRelation::Caller => callers(directory, files),
                ModuleRelation::Child => local_calls(directory, files),
            });

        // The first directory is the directory of the module itself.
        directories
            .skip(1)
            .any(|directory| may_select(&files.get(&directory), name, relation, files))
    }
}

/// The relation of another module to the module with a resource.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ModuleRelation {
    Caller,
    Child,
}

/// Checks whether another `module` may select an attribute `name` from a value that it gets from this module.
fn may_select(module: &Module, name: &str, relation: ModuleRelation, files: Files<'_>) -> bool {
    if module.unreadable_file().is_some() {
        return true;
    }

    let selects_name = |selection: &SelectionChain| {
        // A caller gets the resource from an output, and not from its own variables.
        let is_input_of_caller =
            relation == ModuleRelation::Caller && selection.root_named("var").is_some();
        !is_input_of_caller
            && selected_resource(selection, module).is_none()
            && steps_after_symbol(selection).any(|step| step.text == name)
    };

    for file in &module.files {
        // This search only skips files that cannot matter.
        let text = file.text(files);
        if find_word(&text, name).is_none() {
            continue;
        }

        let file_type = FileType { is_json: file.is_json(), ..FileType::TERRAFORM };
        let parsed = ParsedFile::new(text, file_type);
        let Some(document) = parsed.valid_document() else { return true };
        if Selections::with_name(document, name).may_have(selects_name) {
            return true;
        }
    }
    false
}

/// Checks whether the `source` of a reference is a whole expression without a splat, such as `data.a.b[0].ids`.
///
/// The span of a reference is not a whole expression in `(data.a.b).ids` and in `data.a.b["ids"]`.
fn is_plain_traversal(source: &str) -> bool {
    // A line break in the reference is only valid in parentheses.
    let source = format!("({source})");
    let Some(tree) = ValueTree::of_text(&source) else { return false };
    let Some(traversal) = unwrapped(tree.expression()).as_traversal() else { return false };

    !traversal.operators.iter().any(|operator| {
        matches!(
            operator.value(),
            TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_)
        )
    })
}

/// Returns the span of the last step of `path`, if `names` start with the path.
fn end_of_path(names: &[&Name<'_>], path: &[String]) -> Option<Span> {
    let names = names.get(..path.len())?;
    if !is_on_path(names, path) {
        return None;
    }
    Some(names.last()?.span)
}

/// Checks whether `names` and `path` agree, up to the end of the shorter list.
fn is_on_path(names: &[&Name<'_>], path: &[String]) -> bool {
    names.iter().zip(path).all(|(name, step)| name.text == *step)
}
