//! Custom lints: conditions on blocks, which a team writes in `*.lint.hcl`.
//!
//! A language hands each block to a [`CustomCheck`], with what it knows about the [`Values`] in it.

mod block;
mod condition;

pub(crate) use block::{BlockSchema, KnownBlock};
pub(crate) use condition::Condition;

use crate::diagnostic::{Diagnostic, FileDiagnostic, Level};
use crate::omission::{OmissionKind, Omissions};
use crate::schema::{BodyId, Item, Labels, Schema};
use crate::span::Name;
use crate::syntax::document::{Items, Node};
use crate::types::{NoScope, StepBudget, Type, infer_attribute, may_equal};
use condition::Violation;
use std::rc::Rc;
use std::sync::Arc;

pub(crate) struct CustomLint {
    pub(crate) name: &'static str,
    /// The level unless a configuration or the command line sets another.
    pub(crate) level: Level,
    pub(crate) blocks: Vec<BlockPattern>,
    /// The names of the languages whose files it checks; `None` for all.
    pub(crate) languages: Option<Vec<String>>,
    pub(crate) condition: Condition,
    pub(crate) message: String,
    pub(crate) help: Option<String>,
    /// Its definition, as it is written, unless its file must not be quoted.
    pub(crate) source: Option<String>,
}

/// A path of block types and labels, such as `job.*.group`.
pub(crate) struct BlockPattern {
    /// Each is a text with a [gap](may_equal) for each `*`.
    parts: Vec<String>,
}

impl BlockPattern {
    /// Returns `None` if a part is empty.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let parts: Vec<String> = text.split('.').map(|part| part.replace('*', "\0")).collect();
        parts.iter().all(|part| !part.is_empty()).then_some(Self { parts })
    }
}

/// Checks whether a body declares a block that the `parts` of a pattern match.
fn declares_match(parts: &[String], schema: &Schema, body: BodyId) -> bool {
    let Some((block_type, rest)) = parts.split_first() else { return true };

    schema.body(body).items.iter().any(|item| {
        let Item::Block(block) = item else { return false };
        if !part_matches(block_type, &block.block_type) {
            return false;
        }

        // Providers and plugins define the blocks in an open body.
        let inside = schema.body(block.body);
        if inside.open || !inside.variants.is_empty() {
            return true;
        }

        let mut label_counts = match block.labels {
            Labels::Exactly(count) => count..=count,
            Labels::Optional => 0..=1,
        };
        label_counts
            .any(|count| declares_match(rest.get(count..).unwrap_or_default(), schema, block.body))
    })
}

fn part_matches(part: &str, name: &str) -> bool {
    if part.contains('\0') { may_equal(part, name) } else { part == name }
}

impl CustomLint {
    /// The name of their group.
    pub(crate) const GROUP: &str = "custom";

    pub(crate) fn applies_to(&self, language: &str) -> bool {
        self.languages.as_ref().is_none_or(|names| names.iter().any(|name| name == language))
    }

    /// Checks whether a file of a language with this grammar can have a block that the lint is for.
    pub(crate) fn can_match(&self, language: &str, (schema, top_level): (&Schema, BodyId)) -> bool {
        self.applies_to(language)
            && self.blocks.iter().any(|pattern| declares_match(&pattern.parts, schema, top_level))
    }

    /// Returns the documentation in Markdown.
    pub(crate) fn page(&self) -> String {
        let Self { name, source, .. } = self;
        let about = self.help.as_ref().unwrap_or(&self.message).trim_end();
        let definition = match source {
            Some(source) => format!("This is a custom lint:\n\n```hcl\n{source}\n```"),
            None => "This is a custom lint from outside of the repository.".to_owned(),
        };
        format!("# {name}\n\n{about}\n\n{definition}\n")
    }
}

/// What a language knows about the values in blocks.
pub(crate) trait Values<'a> {
    fn value_of(&mut self, attribute: Node<'a>) -> Type;

    /// Checks whether a condition that reads these items has to be evaluated.
    fn are_new(&mut self, _items: &mut dyn Iterator<Item = Node<'a>>) -> bool {
        true
    }
}

/// The values that inference has recorded, if any. Of the others, only literals are known.
pub(crate) struct Recorded<F>(pub(crate) F);

impl<'a, F: Fn(Node<'a>) -> Option<Type>> Values<'a> for Recorded<F> {
    fn value_of(&mut self, attribute: Node<'a>) -> Type {
        let written = || Some(infer_attribute(&mut NoScope, attribute)?.of);
        self.0(attribute).or_else(written).unwrap_or(Type::UNKNOWN)
    }
}

/// A lint with what is left of one of its patterns at some depth.
#[derive(Clone, Copy)]
struct Candidate<'l> {
    lint: &'l CustomLint,
    parts: &'l [String],
}

impl Candidate<'_> {
    fn has_type(self, block_type: &str) -> bool {
        part_matches(&self.parts[0], block_type)
    }

    /// Returns it for the inside of a block that matches. No part is left if it is for that block.
    fn inside(self, block_type: &str, labels: &[Name<'_>]) -> Option<Self> {
        let mut pairs = self.parts[1..].iter().zip(labels);
        let is_match =
            self.has_type(block_type) && pairs.all(|(part, label)| part_matches(part, &label.text));
        let parts = self.parts.get(1 + labels.len()..).unwrap_or_default();
        is_match.then_some(Self { parts, ..self })
    }
}

/// The custom lints for the files of one language.
pub(crate) struct CustomCheck<'l> {
    candidates: Vec<Candidate<'l>>,
    budget: Rc<StepBudget>,
}

impl<'l> CustomCheck<'l> {
    /// Returns `None` if no lint applies to the language with this name. The conditions are evaluated at the
    /// cost of the `budget`.
    pub(crate) fn new(
        lints: &'l [Arc<CustomLint>],
        language: &str,
        budget: impl FnOnce() -> Rc<StepBudget>,
    ) -> Option<Self> {
        let mut candidates = Vec::new();
        for lint in lints.iter().filter(|lint| lint.applies_to(language)) {
            let patterns = lint.blocks.iter();
            candidates.extend(patterns.map(|pattern| Candidate { lint, parts: &pattern.parts }));
        }
        (!candidates.is_empty()).then(|| Self { candidates, budget: budget() })
    }

    /// Adds an omission if conditions were left out because they cost too much.
    pub(crate) fn add_omission(&self, omissions: &mut Omissions) {
        if self.budget.is_exhausted() {
            let reason = "custom lints need more steps than their budget has";
            omissions.add(OmissionKind::Values, reason, None);
        }
    }

    /// Returns the blocks at the top level of a file at which a pattern can start.
    pub(crate) fn blocks<'a>(
        &self,
        top_level: Items<'a>,
        schema: BlockSchema<'a>,
    ) -> Vec<KnownBlock<'a>> {
        let is_wanted = |name: &str| self.candidates.iter().any(|known| known.has_type(name));
        block::nested(top_level.iter(), schema, &is_wanted)
    }

    /// Checks a block at the top level, and those inside of it.
    pub(crate) fn check<'a>(
        &self,
        block: &KnownBlock<'a>,
        values: &mut dyn Values<'a>,
        report: &mut dyn FnMut(FileDiagnostic),
    ) {
        check(block, &self.candidates, values, &self.budget, report);
    }

    /// Checks all blocks of a file.
    pub(crate) fn check_file<'a>(
        &self,
        top_level: Items<'a>,
        schema: BlockSchema<'a>,
        values: &mut dyn Values<'a>,
    ) -> Vec<FileDiagnostic> {
        let mut all = Vec::new();
        for block in self.blocks(top_level, schema) {
            self.check(&block, values, &mut |found| all.push(found));
        }
        all
    }
}

fn check<'a>(
    block: &KnownBlock<'a>,
    candidates: &[Candidate<'_>],
    values: &mut dyn Values<'a>,
    budget: &Rc<StepBudget>,
    report: &mut dyn FnMut(FileDiagnostic),
) {
    if budget.is_exhausted() {
        return;
    }

    let block_type = block.node.name();
    let labels = block.node.labels();
    let inside = candidates.iter().filter_map(|candidate| candidate.inside(&block_type, &labels));
    let (mut here, deeper): (Vec<_>, Vec<_>) = inside.partition(|known| known.parts.is_empty());
    here.dedup_by_key(|candidate| candidate.lint.name);
    for Candidate { lint, .. } in here {
        let mut read = block.items.iter().copied().filter(|item| lint.condition.reads(*item));
        if values.are_new(&mut read)
            && let Some(violation) = lint.condition.violation(block, &labels, values, budget)
        {
            let mut diagnostic = Diagnostic::new(lint.name, block.node.header(), &lint.message);
            diagnostic.help.clone_from(&lint.help);
            if let Violation::Fails(reason) = violation {
                diagnostic.label = format!("the condition fails: {reason}");
            }
            report(FileDiagnostic { file: block.node.file, diagnostic });
        }
    }
    if !deeper.is_empty() {
        let is_wanted = |name: &str| deeper.iter().any(|candidate| candidate.has_type(name));
        for nested in block::nested(block.items.iter().copied(), block.schema, &is_wanted) {
            check(&nested, &deeper, values, budget, report);
        }
    }
}
