//! The edits that rename, convert, move, copy or remove a setting inside of its block.

use super::error::{Attempt, MigrationError, OrRefuse};
use super::fragment::{Fragment, indented};
use super::rewriter::{Rewriter, Rule};
use super::setting::{Setting, Spacing, append, name_span, removals, replacement, selections_in};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::lint_files::migrations::{Change, Destination};
use crate::source::text::indent_at;
use crate::syntax::document::{Dynamic, Node};
use crate::syntax::selections::{Selection, loop_variables};
use crate::text::listed;

/// Returns the title of the fix for the setting `name`. It shows no value, which could be a secret.
pub(super) fn title(name: &str, change: &Change) -> String {
    match (change.sibling(name), &change.to) {
        (Some(new), _) if new == name => "convert the value".to_owned(),
        (Some(new), _) if change.keeps_value() => format!("rename it to `{new}`"),
        (_, Destination::Paths(paths)) => format!("replace it with {}", listed(paths, "and")),
        (_, Destination::Parent) => "move its contents out of the block".to_owned(),
        _ if change.adds.is_empty() => "remove it".to_owned(),
        _ => format!("write {}", listed(&change.adds, "and")),
    }
}

impl Rewriter<'_> {
    /// Returns the edits for a setting that stays in its block.
    pub(super) fn in_place(&self, setting: &Setting<'_>, rule: Rule<'_>) -> Attempt<Vec<Edit>> {
        let Some(new_name) = rule.change.sibling(&setting.name) else {
            return self.restructure(setting, rule);
        };
        if !rule.change.content.is_empty() {
            return self.to_blocks(setting, new_name, rule.change);
        }
        if new_name != setting.name {
            check_not_set(setting.parent, new_name)?;
        }

        let mut edits = Vec::new();
        for item in &setting.items {
            edits.extend(self.rename(*item, new_name, rule)?);
        }
        Ok(edits)
    }

    /// Returns the edits for an item that keeps its place.
    fn rename(&self, item: Node<'_>, new_name: &str, rule: Rule<'_>) -> Attempt<Vec<Edit>> {
        let mut edits = vec![Edit::replace(name_span(item), new_name)];
        if !item.is_block() {
            if rule.change.body.is_some() {
                return Err(MigrationError::form_of(item));
            }
            let value = self.value(item, rule)?;
            if value != item.text(item.value_span()) {
                edits.push(Edit::replace(item.value_span(), value));
            }
            return Ok(edits);
        }

        match (item.dynamic_blocks().next(), &rule.change.body) {
            _ if rule.change.value.is_some() => return Err(MigrationError::form_of(item)),
            (None, None) => {}
            (None, Some(_)) => {
                let code = Fragment::join(self.item(item, rule)?, self.line_break);
                edits = vec![replacement(item, &code).or_refuse(item)?];
            }
            (Some(dynamic), None) => edits.extend(rename_iterator(&dynamic, new_name)?),
            (Some(dynamic), Some(body)) => {
                let content = item.items().find("content").or_refuse(item)?;
                let fragments =
                    self.with_edits(rename_iterator(&dynamic, new_name)?).body(content, body)?;
                let code = Fragment::block("content", fragments, self.line_break).text;
                let indent = indent_at(item.document().text(), content.extent().start);
                edits.push(Edit::replace(
                    content.extent(),
                    indented(&code, indent).or_refuse(item)?,
                ));
            }
        }
        Ok(edits)
    }

    /// Returns the edits for a setting that becomes several items, nested ones or none.
    fn restructure(&self, setting: &Setting<'_>, rule: Rule<'_>) -> Attempt<Vec<Edit>> {
        let mut edits = Vec::new();
        let mut removed = Vec::new();
        let mut nested = Vec::new();
        for item in &setting.items {
            let mut fragments = self.item(*item, rule)?;
            nested.extend(fragments.extract_if(.., |fragment| fragment.parent().is_some()));
            for fragment in fragments.iter().filter(|fragment| fragment.path != [&*setting.name]) {
                check_room_for(setting.parent, fragment)?;
            }

            if fragments.is_empty() {
                removed.push(*item);
            } else {
                let code = Fragment::join(fragments, self.line_break);
                edits.push(replacement(*item, &code).or_refuse(*item)?);
            }
        }

        let has_other_items = setting.parent.items().iter().count() > removed.len();
        edits.extend(removals(&removed));
        edits.extend(self.insert(setting.parent, nested, has_other_items)?);
        Ok(edits)
    }

    /// Returns the edits that add fragments to a block. They go into the nested blocks that are already there.
    fn insert(
        &self,
        block: Node<'_>,
        mut fragments: Vec<Fragment>,
        has_items: bool,
    ) -> Attempt<Vec<Edit>> {
        let mut edits = Vec::new();
        let parents: Vec<String> =
            fragments.iter().filter_map(Fragment::parent).map(str::to_owned).collect();
        for parent in parents {
            match Setting::of(block, &parent).items[..] {
                [] => {}
                [only] if only.is_block() && !only.is("dynamic") => {
                    let children = Fragment::take_children(&mut fragments, &parent);
                    edits.extend(self.insert(
                        only,
                        children,
                        only.items().iter().next().is_some(),
                    )?);
                }
                [.., last] => {
                    return Err(MigrationError::of(last, ItemProblem::NotSingleBlock));
                }
            }
        }

        for fragment in &fragments {
            check_room_for(block, fragment)?;
        }
        if let Some(first) = fragments.first() {
            let is_block = first.is_block || first.parent().is_some();
            let spacing = if is_block && has_items { Spacing::BlankLine } else { Spacing::None };
            edits.push(
                append(block, &Fragment::join(fragments, self.line_break), spacing)
                    .or_refuse(block)?,
            );
        }
        Ok(edits)
    }
}

/// Refuses if a block already has an item with the name of a fragment.
fn check_room_for(block: Node<'_>, fragment: &Fragment) -> Attempt<()> {
    fragment.path.first().map_or(Ok(()), |name| check_not_set(block, name))
}

pub(super) fn check_not_set(block: Node<'_>, name: &str) -> Attempt<()> {
    match Setting::of(block, name).items.first() {
        Some(item) => Err(MigrationError::of(*item, ItemProblem::AlsoSet)),
        None => Ok(()),
    }
}

/// Returns the edits for an iterator that has the name of its block, which gets a new one.
fn rename_iterator(dynamic: &Dynamic<'_>, new_name: &str) -> Attempt<Vec<Edit>> {
    if dynamic.block.attribute("iterator").is_some() || dynamic.iterator == new_name {
        return Ok(Vec::new());
    }

    let uses = iterator_uses(dynamic).filter(|_| is_free_in(dynamic, new_name));
    let roots =
        uses.ok_or_else(|| iterator_refusal(dynamic))?.into_iter().filter_map(|found| found.root);
    Ok(roots.map(|root| Edit::replace(root.span, new_name)).collect())
}

pub(super) fn iterator_refusal(dynamic: &Dynamic<'_>) -> MigrationError {
    MigrationError::of(dynamic.block, ItemProblem::IteratorNotRenamable)
}

/// Returns the uses of the iterator in the content of a `dynamic` block, if it has no others.
pub(super) fn iterator_uses(dynamic: &Dynamic<'_>) -> Option<Vec<Selection>> {
    let content = dynamic.block.items().find("content")?;
    if dynamic.block.attribute("labels").is_some() || binds(content, &dynamic.iterator) {
        return None;
    }

    let mut uses = selections_in(content)?;
    uses.retain(|found| found.root_named(&dynamic.iterator).is_some());
    Some(uses)
}

/// Checks whether a name has no meaning yet in the content of a `dynamic` block.
pub(super) fn is_free_in(dynamic: &Dynamic<'_>, name: &str) -> bool {
    let Some(content) = dynamic.block.items().find("content") else { return false };
    let Some(all) = selections_in(content) else { return false };

    !binds(content, name) && all.iter().all(|found| found.root_named(name).is_none())
}

/// Checks whether an iterator or the variable of a loop in a block has this name.
fn binds(block: Node<'_>, name: &str) -> bool {
    block.items().iter().any(|item| match item.tree() {
        Some(tree) => loop_variables(&tree).iter().any(|variable| variable == name),
        None => item.dynamic_blocks().any(|dynamic| dynamic.iterator == name) || binds(item, name),
    })
}
