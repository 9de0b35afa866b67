//! Rewrites blocks as the attribute that a schema has in their place: an object, or a list of objects. A
//! `dynamic` block becomes a `for` expression.

use super::error::{Attempt, MigrationError, OrRefuse};
use super::in_place::{is_free_in, iterator_refusal, iterator_uses};
use super::rewriter::Rewriter;
use super::setting::{
    Setting, comments_in, extent_with_comments, heading_of, inside_of, name_of,
    removals_with_headings, replacement,
};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::providers::{Member, flag};
use crate::span::Span;
use crate::syntax::document::{Dynamic, Node};
use crate::syntax::parse::unwrapped;
use crate::types::Collection;
use hcl_edit::expr::Expression;
use std::collections::BTreeMap;

/// The form of the value that a block becomes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Object,
    List,
}

/// Checks whether a member takes objects, which cannot be written as blocks.
pub(super) fn takes_objects(member: &Member) -> bool {
    member.body().is_some() && !member.is(flag::BLOCK | flag::READ_ONLY)
}

impl Rewriter<'_> {
    /// Returns the edits that replace the blocks of a setting with the attribute `member`.
    pub(super) fn to_attribute(
        &self,
        setting: &Setting<'_>,
        member: &Member,
    ) -> Attempt<Vec<Edit>> {
        let (first, others) = setting.items.split_first().ok_or(MigrationError::NoMigration)?;
        let name = &member.name;
        if !takes_objects(member) || !setting.items.iter().any(|item| item.is_block()) {
            return Err(MigrationError::NoMigration);
        }
        let as_attribute = setting.items.iter().copied().find(|item| !item.is_block());
        if let Some(attribute) = as_attribute.or(setting.parent.attribute(name)) {
            return Err(MigrationError::of(attribute, ItemProblem::AlsoSetAsAttribute));
        }

        let form = match (&*member.layers, others) {
            ([], []) => Form::Object,
            ([], [second, ..]) => {
                return Err(MigrationError::of(*second, ItemProblem::RepeatedBlock));
            }
            ([Collection::List | Collection::Set], _) => Form::List,
            _ => return Err(MigrationError::of(*first, ItemProblem::NotObjects)),
        };
        let code = if others.is_empty() && (form == Form::Object || first.is("dynamic")) {
            self.with_comments(
                *first,
                &format!("{name} = {}", self.expression(*first, member, form)?),
            )
        } else {
            format!("{name} = {}", self.list(&setting.items, member)?)
        };

        let mut edits = removals_with_headings(others);
        edits.push(replacement(*first, &code).or_refuse(*first)?);
        Ok(edits)
    }

    /// Returns the list of several blocks, in their order.
    fn list(&self, blocks: &[Node<'_>], member: &Member) -> Attempt<String> {
        let line_break = self.line_break;
        let has_dynamic = blocks.iter().any(|block| block.is("dynamic"));

        let mut lists = Vec::new();
        for run in blocks.chunk_by(|a, b| a.is("dynamic") == b.is("dynamic")) {
            let mut lines = String::new();
            for block in run {
                // The heading of the first block stays above the list.
                if block.extent() != blocks[0].extent() && !heading_of(*block).is_empty() {
                    lines += line_break;
                    lines += heading_of(*block);
                }

                let element = self.expression(*block, member, Form::List)? + ",";
                lines += &self.with_comments(*block, &element);
                lines += line_break;
            }

            if !has_dynamic {
                return Ok(format!("[{line_break}{lines}]"));
            }
            lists.push(if run[0].is("dynamic") {
                lines
            } else {
                format!("[{line_break}{lines}],{line_break}")
            });
        }
        Ok(format!("concat({line_break}{})", lists.concat()))
    }

    /// Returns `code` with the comments of a block that are not in its object or its collection.
    fn with_comments(&self, block: Node<'_>, code: &str) -> String {
        let whole = extent_with_comments(block);
        let mut copied = vec![block.extent()];
        if block.is("dynamic") {
            let parts = block.items().iter().filter(|item| !item.is("iterator"));
            copied = parts
                .map(|item| if item.is_block() { item.extent() } else { item.value_span() })
                .collect();
        }

        let mut lines = Vec::new();
        let mut start = whole.start;
        for span in copied.into_iter().chain([Span::at(block.extent().end as usize)]) {
            lines.extend(comments_in(block, Span { start, end: span.start }));
            start = span.end;
        }
        lines.push(code);
        lines.join(self.line_break) + block.text(Span { start, end: whole.end })
    }

    /// Returns the object for a block. For a `dynamic` one, returns a value of the `form`.
    fn expression(&self, block: Node<'_>, member: &Member, form: Form) -> Attempt<String> {
        let Some(dynamic) = block.dynamic_blocks().next() else {
            return self.object(block, member);
        };
        let line_break = self.line_break;

        let variables = LoopVariables::of(&dynamic).ok_or_else(|| iterator_refusal(&dynamic))?;
        let is_unused = variables.edits.is_empty();
        let object = self
            .with_edits(variables.edits)
            .object(block.items().find("content").or_refuse(block)?, member)?;

        let for_each = dynamic.for_each().or_refuse(block)?;
        if is_unused && let Some(condition) = switch_condition(for_each) {
            let condition = self.source(condition)?;
            return Ok(match form {
                Form::Object => format!("{condition} ? {object} : null"),
                Form::List => format!("{condition} ? [{line_break}{object},{line_break}] : []"),
            });
        }

        let mut collection = self.source(for_each.value_span())?;
        if for_each.tree().or_refuse(for_each)?.expression().is_conditional() {
            collection = format!("({collection})");
        }
        let list =
            format!("[{line_break}for {} in {collection} : {object}{line_break}]", variables.names);
        Ok(if form == Form::Object { format!("one({list})") } else { list })
    }

    /// Returns the body of a block, with attributes in place of its nested blocks.
    fn object(&self, block: Node<'_>, member: &Member) -> Attempt<String> {
        // In an object, an unknown name is no error and would be dropped.
        let definition = |item| {
            member
                .get(&name_of(item))
                .ok_or_else(|| MigrationError::of(item, ItemProblem::NoNewPlace))
        };
        let mut nested = BTreeMap::new();
        for item in block.items().iter() {
            let inner = definition(item)?;
            if item.is_block() {
                nested.insert(name_of(item), inner);
            }
        }

        let mut edits = Vec::new();
        for (name, inner) in nested {
            edits.extend(self.to_attribute(&Setting::of(block, &name), inner)?);
        }
        Ok(format!("{{{}}}", self.with_edits(edits).source(inside_of(block).or_refuse(block)?)?))
    }
}

/// The variables of a `for` expression that replace the iterator of a `dynamic` block.
struct LoopVariables {
    /// The text between `for` and `in`.
    names: String,
    /// The edits that write them in place of `ITERATOR.key` and `ITERATOR.value`.
    edits: Vec<Edit>,
}

impl LoopVariables {
    fn of(dynamic: &Dynamic<'_>) -> Option<Self> {
        let uses = iterator_uses(dynamic)?;
        let has_key = uses.iter().any(|found| found.has_step(0, "key"));

        // In nested loops, only the names of the iterators are known to differ.
        let content = dynamic.block.items().find("content")?;
        let has_blocks = content.items().iter().any(Node::is_block);
        let choose = |short: &str| {
            let long = format!("{}_{short}", dynamic.iterator);
            let mut names = [short.to_owned(), long].into_iter().skip(usize::from(has_blocks));
            names.find(|name| *name == dynamic.iterator || is_free_in(dynamic, name))
        };
        let key = choose("key")?;
        let value = choose(if has_key { "value" } else { "item" })?;

        let mut edits = Vec::new();
        for found in &uses {
            let step = found.step(0)?;
            let span = found.root.as_ref()?.span.to(step.span);
            // Other spellings, such as `set["key"]`, have delimiters outside of the span.
            let variable = match dynamic.block.text(span).strip_prefix(&*dynamic.iterator)? {
                ".key" => &key,
                ".value" => &value,
                _ => return None,
            };
            edits.push(Edit::replace(span, variable));
        }

        Some(Self { names: if has_key { format!("{key}, {value}") } else { value }, edits })
    }
}

/// Returns the span of the condition in `CONDITION ? [1] : []`, which only turns a block on or off.
fn switch_condition(for_each: Node<'_>) -> Option<Span> {
    let tree =
        for_each.tree().filter(|_| comments_in(for_each, for_each.value_span()).is_empty())?;
    let Expression::Conditional(choice) = unwrapped(tree.expression()) else { return None };

    let is_switch =
        choice.true_expr.as_array()?.len() == 1 && choice.false_expr.as_array()?.is_empty();
    let condition = tree.span_of(&choice.cond_expr);
    (is_switch && !for_each.text(condition).contains('\n')).then_some(condition)
}
