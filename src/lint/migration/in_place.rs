//! The edits that rename, convert, move, copy or remove a setting inside of its block.

use super::fragment::{Fragment, indented};
use super::rewriter::{Rewriter, Rule};
use super::setting::{Setting, Spacing, append, name_span, removals, replacement, selections_in};
use crate::analysis::migration::{Change, Destination};
use crate::edit::Edit;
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
    pub(super) fn in_place(&self, setting: &Setting<'_>, rule: Rule<'_>) -> Option<Vec<Edit>> {
        let Some(new_name) = rule.change.sibling(&setting.name) else {
            return self.restructure(setting, rule);
        };
        if new_name != setting.name && Setting::of(setting.parent, new_name).is_written() {
            return None;
        }

        let mut edits = Vec::new();
        for item in &setting.items {
            edits.extend(self.rename(*item, new_name, rule)?);
        }
        Some(edits)
    }

    /// Returns the edits for an item that keeps its place.
    fn rename(&self, item: Node<'_>, new_name: &str, rule: Rule<'_>) -> Option<Vec<Edit>> {
        let mut edits = vec![Edit::replace(name_span(item), new_name)];
        if !item.is_block() {
            let value = self.value(item, rule).filter(|_| rule.change.body.is_none())?;
            if value != item.text(item.value_span()) {
                edits.push(Edit::replace(item.value_span(), value));
            }
            return Some(edits);
        }

        match (item.dynamic_blocks().next(), &rule.change.body) {
            _ if rule.change.value.is_some() => return None,
            (None, None) => {}
            (None, Some(_)) => {
                edits = vec![replacement(
                    item,
                    &Fragment::join(self.item(item, rule)?, self.line_break),
                )?];
            }
            (Some(dynamic), None) => edits.extend(rename_iterator(&dynamic, new_name)?),
            (Some(dynamic), Some(body)) => {
                let content = item.items().find("content")?;
                let fragments =
                    self.with_edits(rename_iterator(&dynamic, new_name)?).body(content, body)?;
                let code = Fragment::block("content", fragments, self.line_break).text;
                let indent = indent_at(item.document().text(), content.extent().start);
                edits.push(Edit::replace(content.extent(), indented(&code, indent)?));
            }
        }
        Some(edits)
    }

    /// Returns the edits for a setting that becomes several items, nested ones or none.
    fn restructure(&self, setting: &Setting<'_>, rule: Rule<'_>) -> Option<Vec<Edit>> {
        let mut edits = Vec::new();
        let mut removed = Vec::new();
        let mut nested = Vec::new();
        for item in &setting.items {
            let mut fragments = self.item(*item, rule)?;
            nested.extend(fragments.extract_if(.., |fragment| fragment.parent().is_some()));
            if fragments.iter().any(|fragment| {
                fragment.path != [&*setting.name] && is_taken(setting.parent, fragment)
            }) {
                return None;
            }

            if fragments.is_empty() {
                removed.push(*item);
            } else {
                edits.push(replacement(*item, &Fragment::join(fragments, self.line_break))?);
            }
        }

        let has_other_items = setting.parent.items().iter().count() > removed.len();
        edits.extend(removals(&removed));
        edits.extend(self.insert(setting.parent, nested, has_other_items)?);
        Some(edits)
    }

    /// Returns the edits that add fragments to a block. They go into the nested blocks that are already there.
    fn insert(
        &self,
        block: Node<'_>,
        mut fragments: Vec<Fragment>,
        has_items: bool,
    ) -> Option<Vec<Edit>> {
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
                _ => return None,
            }
        }

        if fragments.iter().any(|fragment| is_taken(block, fragment)) {
            return None;
        }
        if let Some(first) = fragments.first() {
            let is_block = first.is_block || first.parent().is_some();
            let spacing = if is_block && has_items { Spacing::BlankLine } else { Spacing::None };
            edits.push(append(block, &Fragment::join(fragments, self.line_break), spacing)?);
        }
        Some(edits)
    }
}

/// Checks whether a block already has an item with the name of a fragment.
fn is_taken(block: Node<'_>, fragment: &Fragment) -> bool {
    fragment.path.first().is_some_and(|name| Setting::of(block, name).is_written())
}

/// Returns the edits for an iterator that has the name of its block, which gets a new one.
fn rename_iterator(dynamic: &Dynamic<'_>, new_name: &str) -> Option<Vec<Edit>> {
    if dynamic.block.attribute("iterator").is_some() || dynamic.iterator == new_name {
        return Some(Vec::new());
    }

    let uses = iterator_uses(dynamic).filter(|_| is_free_in(dynamic, new_name))?;
    uses.into_iter().map(|found| Some(Edit::replace(found.root?.span, new_name))).collect()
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
