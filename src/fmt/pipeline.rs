//! The steps that format a file in native syntax. Every language takes the same [`STEPS`], and its [`FormatPlan`] says
//! what each of them does.
//!
//! After a step changes the text, the pipeline checks the result and starts over. It ends when no step has anything left
//! to do, so formatting the result again changes nothing.

use super::canonical::order::{self, RootformOrder};
use super::canonical::{Rejection, blank, ending, general, length, rootform, terraform, verify};
use super::checks::{check_same_comments, check_same_lines, check_same_tokens};
use super::document::TokenDocument;
use super::full::{self, KeptContents};
use super::plan::{FormatPlan, ItemOrder};
use super::{MAX_CHANGES, apply_if_any, layout, skip};
use crate::config::BlankLines;
use crate::source::file_types::Form;
use crate::syntax::native::Reader;
use std::borrow::Cow;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Step {
    LineEndings,
    /// The order outside Rootform. This and the next two steps come before the values change, because they recognize
    /// a continued comment by its column.
    GeneralOrder,
    GroupSpacing,
    AttributesByName,
    /// The labels and values that the language itself has a form for.
    LanguageForm,
    /// The labels and values that `canonical` adds to that form.
    GeneralForm,
    RootformOrder,
    BlocksByName,
    BlankLines,
    Layout,
    /// This comes after the layout, because it measures lines.
    FullStyle,
}

const STEPS: [Step; 11] = [
    Step::LineEndings,
    Step::GeneralOrder,
    Step::GroupSpacing,
    Step::AttributesByName,
    Step::LanguageForm,
    Step::GeneralForm,
    Step::RootformOrder,
    Step::BlocksByName,
    Step::BlankLines,
    Step::Layout,
    Step::FullStyle,
];

/// Formats `text`. Returns `None` if that changes nothing.
///
/// `reader` must have read `text` last, without errors.
pub(super) fn format(
    text: &str,
    reader: &mut Reader,
    plan: FormatPlan,
    scratch: &mut layout::Scratch,
) -> Result<Option<String>, Rejection> {
    let mut pipeline = Pipeline { plan, scratch, sorted_blocks: Vec::new() };
    let doc = TokenDocument::new(text, reader);
    if plan.stops_at_first_change && !(plan.form == Form::Rootform && length::may_restore(&doc)) {
        return pipeline.any_change(&doc);
    }

    let mut formatted = pipeline.run(text, reader)?;

    if plan.form == Form::Rootform
        && let Cow::Owned(changed) = formatted
    {
        formatted = verify_rootform(text, changed, reader)?.into();
    }
    Ok(match formatted {
        Cow::Owned(changed) if changed != text => Some(changed),
        _ => None,
    })
}

/// The state of formatting one text.
struct Pipeline<'a> {
    plan: FormatPlan<'a>,
    scratch: &'a mut layout::Scratch,
    /// The top-level Rootform blocks in which an item has moved, by their indexes in the outline. No step changes these
    /// indexes.
    sorted_blocks: Vec<usize>,
}

impl Pipeline<'_> {
    /// Applies steps until none changes the text.
    fn run<'t>(mut self, text: &'t str, reader: &mut Reader) -> Result<Cow<'t, str>, Rejection> {
        let mut current = Cow::Borrowed(text);

        for _ in 0..=MAX_CHANGES {
            let doc = TokenDocument::new(&current, reader);
            let Some((step, next)) = self.first_change(STEPS, &doc)? else { return Ok(current) };

            if step == Step::Layout && !self.plan.continues_after_layout() {
                check_same_tokens(&doc, &next)?;
                return Ok(next.into());
            }
            self.read_and_check(step, &current, &next, reader)?;
            current = next.into();
        }
        Err(Rejection::Unstable)
    }

    /// Returns the unchecked result of any step that changes the text. The layout is the cheapest to ask.
    fn any_change(&mut self, doc: &TokenDocument) -> Result<Option<String>, Rejection> {
        let others = STEPS.into_iter().filter(|step| *step != Step::Layout);
        let change = self.first_change([Step::Layout].into_iter().chain(others), doc)?;
        Ok(change.map(|(_, text)| text))
    }

    /// Returns the first of the `steps` that changes the text, with its result.
    fn first_change(
        &mut self,
        steps: impl IntoIterator<Item = Step>,
        doc: &TokenDocument,
    ) -> Result<Option<(Step, String)>, Rejection> {
        for step in steps {
            if let Some(text) = self.apply(step, doc)? {
                return Ok(Some((step, text)));
            }
        }
        Ok(None)
    }

    /// Returns the text after one step, or `None` if the step has nothing to change.
    fn apply(&mut self, step: Step, doc: &TokenDocument) -> Result<Option<String>, Rejection> {
        let plan = &self.plan;
        Ok(match step {
            Step::LineEndings if plan.form == Form::Rootform => ending::normalize(doc),
            Step::GeneralOrder => {
                plan.general_order().and_then(|order| order::sort_file(doc, order))
            }
            Step::GroupSpacing if plan.spaces_groups => plan
                .general_order()
                .and_then(|order| apply_if_any(doc.text, &order::space_groups(doc, order))),
            Step::LineEndings | Step::GroupSpacing => None,
            Step::AttributesByName => order::sort_attributes(doc, plan.sort_attributes),
            Step::LanguageForm => match plan.form {
                Form::General => None,
                Form::Rootform => {
                    apply_if_any(doc.text, &rootform::edits(doc, plan.writes_literals))
                }
                Form::Terraform => {
                    apply_if_any(doc.text, &terraform::edits(doc, plan.wrappers.is_some()))
                }
            },
            Step::GeneralForm => plan.wrappers.and_then(|wrappers| {
                apply_if_any(doc.text, &general::edits(doc, wrappers, plan.writes_literals))
            }),
            Step::RootformOrder => self.sort_rootform(doc),
            Step::BlocksByName => order::sort_blocks(doc, plan.sort_blocks),
            Step::BlankLines => self.set_blank_lines(doc),
            Step::Layout => {
                let is_for_hcl1: &dyn Fn() -> bool = &|| plan.reader.is_for_hcl1(doc.text);
                let is_for_hcl1 = (plan.form == Form::General).then_some(is_for_hcl1);
                skip::lay_out_unskipped(doc, is_for_hcl1, self.scratch)?
            }
            Step::FullStyle => plan.full_style.and_then(|width| full::step(doc, width)),
        })
    }

    fn sort_rootform(&mut self, doc: &TokenDocument) -> Option<String> {
        let ItemOrder::Rootform = self.plan.order else { return None };
        let unsorted = RootformOrder::unsorted_blocks(doc, self.plan.blank_lines);
        if unsorted.is_empty() {
            return None;
        }

        self.sorted_blocks.extend(unsorted.iter().map(|block| block.index));
        Some(order::sort_bodies(doc, &unsorted))
    }

    fn set_blank_lines(&self, doc: &TokenDocument) -> Option<String> {
        let mut edits = Vec::new();
        match self.plan.blank_lines {
            BlankLines::Nowhere => {}
            BlankLines::InSortedBlocks => blank::edit_blocks(doc, &self.sorted_blocks, &mut edits),
            BlankLines::Everywhere => blank::edit_file(doc, &mut edits),
        }
        apply_if_any(doc.text, &edits)
    }

    /// Reads the text `after` a step, and checks that the step has only done its job. `reader` must have read the text
    /// `before` it last.
    fn read_and_check(
        &self,
        step: Step,
        before: &str,
        after: &str,
        reader: &mut Reader,
    ) -> Result<(), Rejection> {
        // A Rootform file is compared with the original as a whole, after the last step.
        if self.plan.form == Form::Rootform {
            return read_result(reader, after);
        }

        match step {
            Step::LineEndings | Step::LanguageForm | Step::BlankLines => read_result(reader, after),
            Step::GeneralForm => {
                read_result(reader, after)?;
                check_same_comments(before, &TokenDocument::new(after, reader))
            }
            Step::GeneralOrder
            | Step::GroupSpacing
            | Step::RootformOrder
            | Step::AttributesByName
            | Step::BlocksByName => {
                let item_count = reader.outline.len();
                read_result(reader, after)?;
                if reader.outline.len() != item_count {
                    return Err(Rejection::Meaning { item: String::new() });
                }
                check_same_lines(before, after)
            }
            Step::Layout => {
                check_same_tokens(&TokenDocument::new(before, reader), after)?;
                read_result(reader, after)
            }
            Step::FullStyle => {
                let contents = KeptContents::new(before, reader);
                read_result(reader, after)?;
                contents.check(&KeptContents::new(after, reader))
            }
        }
    }
}

/// Compares a `formatted` Rootform file with its `original`, and restores the expressions that have become too long.
///
/// `reader` must have read `formatted` last.
fn verify_rootform(
    original: &str,
    formatted: String,
    reader: &mut Reader,
) -> Result<String, Rejection> {
    let mut original_reader = Reader::default();
    original_reader.read(original);
    let before = TokenDocument::new(original, &original_reader);
    let after = TokenDocument::new(&formatted, reader);
    verify::check(&before, &after)?;

    let Some(restored) = length::restore_long_values(&before, &after) else { return Ok(formatted) };
    read_result(reader, &restored)?;
    verify::check(&before, &TokenDocument::new(&restored, reader))?;
    Ok(restored)
}

/// Reads the result of a step, and rejects it if it has syntax errors.
fn read_result(reader: &mut Reader, text: &str) -> Result<(), Rejection> {
    if reader.read(text).is_empty() { Ok(()) } else { Err(Rejection::Syntax) }
}
