//! Custom lints: conditions on blocks, which a team writes in `*.lint.hcl`.
//!
//! ```hcl
//! lint "untagged-queue" {
//!   blocks    = ["resource.aws_sqs_queue"]
//!   condition = self.tags != null
//!   message   = "the queue has no tags"
//! }
//! ```
//!
//! A language hands each block to a [`CustomCheck`], with what it knows about the [`AttributeValues`] in it.

mod block;
mod condition;
mod pattern;
mod reader;

pub(crate) use block::{BlockSchema, BlockWithSchema, blocks_of_types};
pub(crate) use condition::BlockCondition;
pub(crate) use pattern::{BlockHeader, BlockPattern};
pub(crate) use reader::{LintFileReader, normalize_text};

use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedValues, UndecidedCondition};
use crate::diagnostic::verdict::Verdict;
use crate::diagnostic::{Diagnostic, Level, UnitDiagnostic};
use crate::id::FileId;
use crate::quoting::code_block;
use crate::semantic::types::{NoScope, StepBudget, Type, infer_attribute};
use crate::source::file_types::Language;
use crate::span::Span;
use crate::syntax::document::{BodyItems, Node};
use condition::Violation;
use pattern::PatternPart;
use std::rc::Rc;
use std::sync::Arc;

/// A lint that a `lint` block defines.
pub(crate) struct CustomLint {
    pub(crate) name: &'static str,
    /// The level unless a configuration or the command line sets another.
    pub(crate) level: Level,
    /// The patterns of the blocks that it checks.
    pub(crate) blocks: Vec<BlockPattern>,
    /// The names of the languages whose files it checks; `None` for all.
    pub(crate) languages: Option<Vec<Language>>,
    pub(crate) condition: BlockCondition,
    pub(crate) message: String,
    pub(crate) help: Option<String>,
    /// The text of its `lint` block; `None` if the file is outside of the repository.
    pub(crate) source: Option<String>,
}

impl CustomLint {
    /// The name of the group of all custom lints.
    pub(crate) const GROUP: &str = "custom";

    /// Checks whether it is for the files of the language with this name.
    pub(crate) fn applies_to(&self, language: Language) -> bool {
        self.languages.as_ref().is_none_or(|languages| languages.contains(&language))
    }

    /// Returns the documentation in Markdown.
    pub(crate) fn page(&self) -> String {
        let Self { name, source, .. } = self;
        let description = self.help.as_ref().unwrap_or(&self.message).trim_end();
        let definition = match source {
            Some(source) => format!("This is a custom lint:\n\n{}", code_block(source)),
            None => "This is a custom lint from outside of the repository.".to_owned(),
        };
        format!("# {name}\n\n{description}\n\n{definition}\n")
    }
}

/// The source of the values of attributes, which each language provides.
pub(crate) trait AttributeValues<'a> {
    fn value_of(&mut self, attribute: Node<'a>) -> Type;

    /// Checks whether the items that a condition reads can have values that have not been checked yet. This
    /// lets a language that checks a block for several inputs skip the conditions that they do not affect.
    fn may_have_new_values(&mut self, _items: &mut dyn Iterator<Item = Node<'a>>) -> bool {
        true
    }
}

/// The [`AttributeValues`] that inference has recorded, which the function `F` looks up. An attribute without a
/// recorded value is inferred without a scope, so that its references are unknown.
pub(crate) struct RecordedValues<F>(pub(crate) F);

impl<'a, F: Fn(Node<'a>) -> Option<Type>> AttributeValues<'a> for RecordedValues<F> {
    fn value_of(&mut self, attribute: Node<'a>) -> Type {
        if let Some(recorded) = self.0(attribute) {
            return recorded;
        }

        match infer_attribute(&mut NoScope, attribute) {
            Some(inferred) => inferred.value,
            None => Type::UNKNOWN,
        }
    }
}

/// A custom lint together with a block that it checks.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct CheckSite {
    pub(crate) lint: &'static str,
    pub(crate) file: FileId,
    /// The span of the type and the labels of the block.
    pub(crate) header: Span,
}

/// The verdict of a custom lint on a block.
pub(crate) type CustomVerdict = Verdict<UnitDiagnostic, UndecidedCondition>;

/// A lint with the rest of one of its patterns: the parts that the enclosing blocks have not matched. Inside
/// of `job "web" { … }`, the rest of `job.*.group` is `group`.
#[derive(Clone, Copy)]
struct PartialMatch<'l> {
    lint: &'l CustomLint,
    parts: &'l [PatternPart],
}

impl PartialMatch<'_> {
    /// Checks whether the next part of the pattern matches `block_type`.
    fn matches_type(self, block_type: &str) -> bool {
        self.parts[0].matches(block_type)
    }

    /// Matches the type and the labels of a block, and returns the match without these parts. If no part
    /// is left, the lint applies to that block.
    fn enter(self, header: &BlockHeader<'_>) -> Option<Self> {
        Some(Self { parts: header.strip_from(self.parts)?, ..self })
    }
}

/// The custom lints for the files of one language.
pub(crate) struct CustomCheck<'l> {
    /// The whole patterns of all lints, with which the search starts at the top level.
    candidates: Vec<PartialMatch<'l>>,
    budget: Rc<StepBudget>,
}

impl<'l> CustomCheck<'l> {
    /// Selects the lints for the language with this name. Returns `None` if there are none. Evaluating their
    /// conditions spends the `budget`.
    pub(crate) fn new(
        lints: &'l [Arc<CustomLint>],
        language: Language,
        budget: impl FnOnce() -> Rc<StepBudget>,
    ) -> Option<Self> {
        let mut candidates = Vec::new();
        for lint in lints.iter().filter(|lint| lint.applies_to(language)) {
            for pattern in &lint.blocks {
                candidates.push(PartialMatch { lint, parts: &pattern.parts });
            }
        }

        if candidates.is_empty() {
            return None;
        }
        Some(Self { candidates, budget: budget() })
    }

    /// Checks whether any condition selects `tags_all`.
    pub(crate) fn reads_all_tags(&self) -> bool {
        self.candidates.iter().any(|candidate| candidate.lint.condition.selects(block::ALL_TAGS))
    }

    /// Adds an omission if conditions were left out because they cost too much.
    pub(crate) fn add_omission(&self, omissions: &mut Omissions) {
        if self.budget.is_exhausted() {
            omissions.add(OmissionKind::Values, UncheckedValues::TooManySteps, None);
        }
    }

    /// Returns the blocks at the top level of a file at which a pattern can start.
    pub(crate) fn blocks<'a>(
        &self,
        top_level: BodyItems<'a>,
        schema: BlockSchema<'a>,
    ) -> Vec<BlockWithSchema<'a>> {
        let is_wanted =
            |name: &str| self.candidates.iter().any(|candidate| candidate.matches_type(name));
        blocks_of_types(top_level.iter(), schema, &is_wanted)
    }

    /// Checks a block at the top level, and the blocks inside of it.
    pub(crate) fn check<'a>(
        &self,
        block: &BlockWithSchema<'a>,
        values: &mut dyn AttributeValues<'a>,
        report: &mut dyn FnMut(CheckSite, CustomVerdict),
    ) {
        check_block(block, &self.candidates, values, &self.budget, report);
    }

    /// Checks all blocks of a file. The conditions that cannot be decided are added to `omissions`.
    pub(crate) fn check_file<'a>(
        &self,
        top_level: BodyItems<'a>,
        schema: BlockSchema<'a>,
        values: &mut dyn AttributeValues<'a>,
        omissions: &mut Omissions,
    ) -> Vec<UnitDiagnostic> {
        let mut diagnostics = Vec::new();
        for block in self.blocks(top_level, schema) {
            self.check(&block, values, &mut |_, verdict| match verdict {
                Verdict::Passed => {}
                Verdict::Failed(diagnostic) => diagnostics.push(diagnostic),
                Verdict::Undecided(reason) => omissions.add_undecided(reason, block.name()),
            });
        }
        diagnostics
    }
}

/// Runs the lints whose patterns end at a block, and searches its nested blocks for the other `candidates`.
fn check_block<'a>(
    block: &BlockWithSchema<'a>,
    candidates: &[PartialMatch<'_>],
    values: &mut dyn AttributeValues<'a>,
    budget: &Rc<StepBudget>,
    report: &mut dyn FnMut(CheckSite, CustomVerdict),
) {
    if budget.is_exhausted() {
        return;
    }

    let header = BlockHeader::of(block.node);
    let (mut complete, incomplete): (Vec<_>, Vec<_>) = candidates
        .iter()
        .filter_map(|candidate| candidate.enter(&header))
        .partition(|candidate| candidate.parts.is_empty());

    // Several patterns of one lint can match the same block.
    complete.dedup_by_key(|candidate| candidate.lint.name);

    for PartialMatch { lint, .. } in complete {
        let mut read_items = block.items.iter().copied().filter(|item| lint.condition.reads(*item));
        if !values.may_have_new_values(&mut read_items) {
            continue;
        }

        let site =
            CheckSite { lint: lint.name, file: block.node.file, header: block.node.header() };
        let verdict = lint.condition.judge(lint.name, block, &header.labels, values, budget);
        report(site, verdict.map(|violation| violation_diagnostic(lint, block.node, violation)));
    }

    if !incomplete.is_empty() {
        let is_wanted =
            |name: &str| incomplete.iter().any(|candidate| candidate.matches_type(name));
        for inner in blocks_of_types(block.items.iter().copied(), block.schema, &is_wanted) {
            check_block(&inner, &incomplete, values, budget, report);
        }
    }
}

fn violation_diagnostic(
    lint: &CustomLint,
    block: Node<'_>,
    violation: Violation,
) -> UnitDiagnostic {
    let mut diagnostic = Diagnostic::new(lint.name, block.header(), &lint.message);
    diagnostic.help.clone_from(&lint.help);
    match violation {
        Violation::IsFalse(elements) => diagnostic = diagnostic.failing_at(elements),
        Violation::Fails(reason) => diagnostic.label = format!("the condition fails: {reason}"),
    }
    UnitDiagnostic::new(block.file, diagnostic)
}
