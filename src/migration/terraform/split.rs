//! Moves settings of a resource to a new resource, its *companion*. For example, the `versioning` block of
//! `aws_s3_bucket` moves to an `aws_s3_bucket_versioning`.

use super::patch::{Edits, Patch};
use super::{Fixer, Target};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::{ItemProblem, MigrationRefusal};
use crate::id::Id;
use crate::lint_files::migrations::{self, Companion, Destination, Migration};
use crate::migration::error::{Attempt, MigrationError, OrRefuse};
use crate::migration::fragment::{Fragment, indented};
use crate::migration::in_place::check_not_set;
use crate::migration::rewriter::{Rewriter, Rule};
use crate::migration::setting::{Setting, extent_with_comments, name_of, removals};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::ignore_changes::may_cover;
use crate::terraform::model::{Declaration, Repetition, SymbolKind};

/// The meta-arguments that a companion copies from the old resource.
const META_ARGUMENTS: [&str; 3] = ["count", "for_each", "provider"];

/// An old resource with the companion that it is to get.
#[derive(Clone, Copy)]
pub(super) struct Split<'a> {
    pub(super) resource: &'a Declaration,
    pub(super) block: Node<'a>,
    pub(super) companion: &'a Companion,
}

impl<'a> Fixer<'a> {
    pub(super) fn split(&self, target: &Target<'a>, migration: &'a Migration) -> Attempt<Patch> {
        let (Some(resource), Some(schema), Some(companion)) =
            (target.resource(), target.schema, &migration.companion)
        else {
            return Err(MigrationError::NoMigration);
        };
        let split = Split { resource, block: target.block, companion };
        let rewriter = Rewriter::new(split.block, Some(self.context));

        // All settings of one companion move together, since it would reset those that it lacks.
        let mut items = Vec::new();
        let mut fragments = Vec::new();
        let provider = migrations::of_provider(schema.schema_fit.provider.address());
        let siblings: Vec<_> = provider
            .iter()
            .filter(|other| split.is_goal_of(other) && other.blocks == migration.blocks)
            .collect();
        for item in split.block.items().iter() {
            let name = name_of(item).into_owned();
            let Some(sibling) = siblings.iter().find(|sibling| sibling.from.contains(&name)) else {
                continue;
            };
            fragments
                .extend(rewriter.item(item, Rule { change: &sibling.change, is_required: false })?);
            items.push(item);

            if item.is("dynamic") {
                return Err(MigrationError::of(item, ItemProblem::DynamicBlock));
            }
            self.check_unused(split, name, sibling)?;
        }
        self.check_conflicts(split)?;
        self.dependents().check_order(split)?;

        let mut all = Edits::new();
        // Only other values than the default would need the companion.
        if migration.change.to == Destination::Nowhere {
            let rule = Rule { change: &migration.change, is_required: false };
            self.add_edits(
                &mut all,
                split.block.file,
                rewriter.in_place(&Setting::of(split.block, target.name()), rule)?,
            )?;
            return self.together("remove it, since this is the default".to_owned(), all);
        }

        let new_resource = indented(&split.new_resource(fragments, rewriter.line_break), "")
            .or_refuse(split.block)?;
        let mut edits = removals(&items);
        edits.push(Edit::insert(
            self.end_of_companions(split).or_refuse(split.block)?,
            rewriter.line_break.repeat(2) + &new_resource,
        ));
        self.add_edits(&mut all, split.block.file, edits)?;
        self.together(format!("move it to the new resource `{}`", split.address()), all)
    }

    /// Refuses if an expression or `ignore_changes` may rely on the setting `name` in the old resource.
    fn check_unused(&self, split: Split<'a>, name: String, migration: &Migration) -> Attempt<()> {
        if let Some(list) = self.context.lifecycle(split.resource, "ignore_changes")
            && may_cover(list, &name)
        {
            return Err(MigrationError::of(list, ItemProblem::Covers { name: name.clone() }));
        }
        self.check_not_read(split.resource, &[name])?;
        let mut paths = migration.derived.chunks(1);
        paths.try_for_each(|derived| self.check_not_read(split.resource, derived))
    }

    /// Refuses if the companion could conflict with other code.
    fn check_conflicts(&self, split: Split<'a>) -> Attempt<()> {
        let Companion { resource_type, not_beside, not_with, needed_by, .. } = split.companion;
        not_beside.iter().try_for_each(|name| check_not_set(split.block, name))?;

        let address = split.address();
        if let Some(other) = self.context.module.symbol(&address) {
            return Err(MigrationError::at(
                (other.file, other.header),
                MigrationRefusal::AddressDefined { address },
            ));
        }
        if let Some((file, found)) =
            self.context.references().all().find(|(_, found)| *found.symbol.address == address)
        {
            return Err(MigrationError::at(
                (file, found.span),
                MigrationRefusal::AddressInUse { address },
            ));
        }

        // Unlike dependencies, links include those by name, such as `bucket = "logs"`.
        let mut linked_types = [resource_type].into_iter().chain(not_with).chain(needed_by);
        match linked_types.find(|linked| self.links.may_include(linked, split, self.context)) {
            Some(linked) => Err(MigrationError::new(MigrationRefusal::CompanionMayExist {
                resource_type: linked.clone(),
            })),
            None => Ok(()),
        }
    }

    /// Returns the offset after the old resource and the companions that follow it.
    fn end_of_companions(&self, split: Split<'a>) -> Option<usize> {
        let resource = split.resource;
        let type_name = resource.symbol.type_name()?;
        let is_same_or_companion = |other: &&Declaration| {
            other.file == resource.file
                && other.symbol.kind == SymbolKind::Resource
                && other.symbol.name() == resource.symbol.name()
                && other.symbol.address.starts_with(type_name)
        };

        let following = self.context.module.declarations[resource.id.index()..].iter();
        let last = following.take_while(is_same_or_companion).last()?;
        Some(extent_with_comments(self.context.sources().nodes(last).next()?).end as usize)
    }
}

impl Split<'_> {
    fn is_goal_of(self, migration: &Migration) -> bool {
        let companion = migration.companion.as_ref();
        companion.is_some_and(|other| other.resource_type == self.companion.resource_type)
    }

    /// Returns the address of the new resource, which has the name of the old one.
    fn address(self) -> String {
        format!("{}.{}", self.companion.resource_type, self.resource.symbol.name())
    }

    /// Returns the unformatted text of the new resource that contains `fragments`. It has one instance for
    /// each instance of the old resource.
    fn new_resource(self, fragments: Vec<Fragment>, line_break: &str) -> String {
        let Companion { resource_type, link, link_to, .. } = self.companion;
        let key = match self.resource.repetition {
            Some(Repetition::Count) => "[count.index]",
            Some(Repetition::ForEach) => "[each.key]",
            None => "",
        };
        let link =
            Fragment::item(link, &format!(" = {}{key}.{link_to}", self.resource.symbol.address));

        let mut body: Vec<_> = META_ARGUMENTS.iter().filter_map(|name| self.copy(name)).collect();
        body.push(Fragment { follows_blank_line: true, ..link });
        body.extend(self.copy("region"));
        body.extend(fragments);
        body.extend(self.copy("lifecycle.enabled"));

        let body = Fragment::join(body, line_break);
        format!(
            "resource \"{resource_type}\" \"{}\" {{{line_break}{body}{line_break}}}",
            self.resource.symbol.name()
        )
    }

    /// Returns the attribute at a path in the old resource, if it is set.
    fn copy(self, path: &str) -> Option<Fragment> {
        let attribute =
            path.split('.').try_fold(self.block, |block, name| block.items().find(name))?;
        let after_name = Span { start: attribute.name_span().end, end: attribute.extent().end };
        Some(Fragment::item(path, attribute.text(after_name)))
    }
}
