//! The fix that gives a variable the type of its default.

use super::uses::{Primitive, Uses, Verdict};
use crate::edit::{Edit, Fix};
use crate::full_diagnostic::UnitDiagnostic;
use crate::source::text::{indent_at, line_break};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::syntax::literal::is_trivia;
use crate::terraform::evaluation::{KnownInputs, known_inputs};
use crate::terraform::model::Declaration;
use crate::terraform::pass::ModuleContext;
use crate::terraform::purpose::Examples;
use crate::terraform::variable_setters::VariableSetters;
use crate::types::Type;
use crate::version::Release;
use std::cell::LazyCell;

/// The first release with types that are not quoted.
const TYPE_EXPRESSIONS: Release = Release::new(0, 12);

pub(super) fn add_fixes(context: &ModuleContext<'_>, found: &mut [&mut UnitDiagnostic]) {
    let (module, typing) = (context.module, context.typing());
    if module.may_be_overridden() || !typing.is_complete() || typing.has_invalid_reference() {
        return;
    }

    // The first searches the module, and the others the repository.
    let uses = LazyCell::new(|| Uses::of(context));
    let inputs = LazyCell::new(|| known_inputs(typing, context.files()));
    let setters = LazyCell::new(|| VariableSetters::of(&module.directory, context.files()));
    let is_too_old = LazyCell::new(|| context.toolchain().is_before(TYPE_EXPRESSIONS));

    for UnitDiagnostic { file, diagnostic } in found.iter_mut().map(|found| &mut **found) {
        let Some(variable) = context.declaration_at(*file, diagnostic.span) else { continue };
        let Some(default) = typing.default_of(variable) else { continue };
        let Some(primitive) = Primitive::of(default) else { continue };
        if !variable.overrides.is_empty()
            || !variable.alternatives.is_empty()
            || module.may_hide(&[variable.symbol.name()])
        {
            continue;
        }

        let Some(verdict) = uses.as_ref().map(|uses| uses.verdict(variable.id, primitive)) else {
            return;
        };
        if verdict == Verdict::Against || *is_too_old {
            continue;
        }

        let Some(inputs) = &*inputs else { return };
        if !do_inputs_agree(variable, primitive, inputs, &setters) {
            continue;
        }

        let examples = context.files().get::<Examples>(&module.directory);
        if examples
            .types_of(variable.symbol.name())
            .any(|shown| Primitive::of(&shown) != Some(primitive))
        {
            continue;
        }

        // An empty string often stands for "not set", whatever the type is.
        let is_evidence = |value: &Type| value.as_str() != Some("");
        let has_evidence =
            verdict == Verdict::For || inputs.of(variable).iter().chain([default]).any(is_evidence);

        let line = format!("type = {}", primitive.keyword());
        if has_evidence
            && let Some(block) = context.sources().nodes(variable).next()
            && let Some(edits) = insert_before_default(block, &line)
        {
            diagnostic.text_mut().set_fix(Fix::risky(format!("add `{line}`"), edits));
        }
    }
}

/// Checks whether a type leaves all inputs that the repository gives to a variable as they are.
fn do_inputs_agree(
    variable: &Declaration,
    primitive: Primitive,
    inputs: &KnownInputs,
    setters: &VariableSetters<'_>,
) -> bool {
    let (name, values) = (variable.symbol.name(), inputs.of(variable));
    let has_unknown_input = if values.is_empty() {
        setters.may_set_in_code(name)
    } else {
        setters.may_set_outside(name, &inputs.paths)
    };

    // A type also changes `null`, which then converts the other arguments of `coalesce`. And text from a
    // script or from Terragrunt only stays a string without one.
    !has_unknown_input
        && values.iter().all(|value| !value.is_null() && Primitive::of(value) == Some(primitive))
        && (primitive == Primitive::String || !setters.may_set_as_text(name))
}

/// Returns the edits that add an attribute above the `default` of a block, and above the comments of that.
fn insert_before_default(block: Node<'_>, attribute: &str) -> Option<Vec<Edit>> {
    let Document::Native { text, tokens, .. } = block.document() else { return None };
    let default = block.attribute("default")?.extent();
    let line_break = line_break(text);

    let before = &tokens[..tokens.partition_point(|token| token.span.start < default.start)];
    let previous = before.iter().rposition(|token| !is_trivia(token.kind))?;
    if let Some(line_end) = before[previous..].iter().find(|token| token.kind.ends_line()) {
        let indent = indent_at(text, default.start);
        return Some(vec![Edit::insert(
            line_end.span.end as usize,
            format!("{indent}{attribute}{line_break}"),
        )]);
    }

    // A block in one line can only have one attribute.
    let opening = Span { start: before[previous].span.end, end: default.start };
    let closing = Span { start: default.end, end: block.extent().end - 1 };
    let has_comment = [opening, closing].iter().any(|gap| !text[gap.range()].trim().is_empty());
    let start = format!("{line_break}  {attribute}{line_break}  ");
    (!has_comment).then(|| vec![Edit::replace(opening, start), Edit::replace(closing, line_break)])
}
