//! Gives the problems of an operation or a traversal step a help, once inference has found them.

use super::Inference;
use crate::diagnostic::QuotedCode;
use crate::messages::invalid_index;
use crate::semantic::types::remedies::{FailedOperation, Operand, OperationRemedy, code_of};
use crate::semantic::types::scope::{StepAccess, TraversalStep};
use crate::semantic::types::value::Type;
use crate::semantic::types::value::marks::Marks;
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::{find_word, shorten};
use foldhash::HashMap;
use hcl_edit::expr::{Expression, FuncCall};
use std::fmt::Write as _;

/// The attributes that a language puts around the user's own, and that are easily forgotten or added by mistake.
const BUILT_IN_LEVELS: [&str; 3] = ["value", "locals", "outputs"];

/// A whole traversal, from which a help takes the code before and after a step.
pub(super) struct WrittenTraversal<'s, 'a> {
    /// The code before the first step.
    pub(super) start: &'s str,
    pub(super) start_span: Span,
    pub(super) steps: &'s [TraversalStep<'a>],
}

impl WrittenTraversal<'_, '_> {
    fn span(&self) -> Span {
        self.steps.iter().fold(self.start_span, |span, step| span.to(step.span))
    }

    /// Returns the position of the first splat.
    pub(super) fn splat(&self) -> Option<usize> {
        self.steps.iter().position(|step| is_splat(step.access))
    }
}

/// A reference like `var.pools.public`, where `public` is an attribute of each pool. It's valid, and selects the pool with
/// that key.
#[derive(Clone, Copy)]
pub(crate) struct SkippedElement<'a> {
    pub(super) map: Span,
    pub(super) name: &'a str,
    pub(super) step: Span,
}

const fn is_splat(access: StepAccess<'_>) -> bool {
    matches!(access, StepAccess::Splat | StepAccess::LegacySplat)
}

impl<'a> Inference<'a> {
    /// Gives the problems from index `start` on the remedy for an `operation`, unless they have a fix.
    pub(super) fn add_remedy(
        &mut self,
        start: usize,
        operation: &str,
        operands: &[(&Expression, &Type)],
    ) {
        if self.problems.len() <= start {
            return;
        }

        let spans = operands.iter().map(|(expr, _)| self.span(*expr));
        let whole = spans.reduce(Span::to).unwrap_or(self.problems[start].diagnostic.span);
        let Some(remedy) = self.remedy_for(operation, operands) else { return };
        let replaced = remedy.operand.map_or(whole, |index| self.span(operands[index].0));
        for index in start..self.problems.len() {
            self.set_remedy(index, &remedy, whole, Some(replaced));
        }
    }

    /// Like [`Self::add_remedy`], for the problem at `index` in a call with these `arguments`. A remedy also
    /// replaces the suggestion of a similar name, such as `pow` for `now`.
    pub(crate) fn add_call_remedy(&mut self, index: usize, call: &FuncCall, arguments: &[Type]) {
        if self.problems.len() <= index || call.args.expand_final() {
            return;
        }

        let operands: Vec<_> = call.args.iter().zip(arguments).collect();
        let Some(remedy) = self.remedy_for(call.name.name.as_str(), &operands) else { return };

        let name_span = self.problems[index].diagnostic.span;
        let whole = call.args.iter().fold(name_span, |span, argument| span.to(self.span(argument)));
        self.problems[index].diagnostic.fix = None;
        // `provider::text::unique(…)` is the provider's own function, not a borrowed name.
        let operation = call.name.namespace.is_empty().then(|| self.span(call));
        self.set_remedy(index, &remedy, whole, operation);
    }

    fn remedy_for(&self, name: &str, operands: &[(&Expression, &Type)]) -> Option<OperationRemedy> {
        let operands: Vec<_> = operands
            .iter()
            .map(|(expr, value)| Operand { value, code: code_of(expr, self.text) })
            .collect();
        self.look_up_remedy(name, &operands)
    }

    fn look_up_remedy(&self, name: &str, operands: &[Operand<'_>]) -> Option<OperationRemedy> {
        let functions = self.scope.functions();
        let is_too_new = &|function: &str| self.scope.is_function_too_new(function);
        let shows_literals = self.shows_literals();
        FailedOperation { name, operands, functions, is_too_new, shows_literals }.remedy()
    }

    /// Checks whether the diagnostics stay at their code, where it is known which literals are secret. Those of
    /// constants can move to a variable, and those of an answer can be printed without their file.
    fn shows_literals(&self) -> bool {
        self.scope.functions().is_some() && self.answering.is_none()
    }

    /// Gives the problem at `index` a remedy that quotes the code at `whole`, unless it has a fix. A fix in the
    /// remedy replaces the `operation`.
    fn set_remedy(
        &mut self,
        index: usize,
        remedy: &OperationRemedy,
        whole: Span,
        operation: Option<Span>,
    ) {
        let shows_literals = self.shows_literals();
        let replaceable =
            operation.and_then(|span| Some((span, self.replaceable_code(index, span)?)));

        let text = &mut self.problems[index].diagnostic;
        if text.fix.is_some() {
            return;
        }

        match replaceable {
            Some((span, code)) => remedy.add_to(text, span, code),
            None => text.set_help(&remedy.help),
        }
        if shows_literals {
            text.quoted_code = QuotedCode::Within(whole);
        }
    }

    /// Returns the code at `span`, if a fix for the problem at `index` may replace it.
    fn replaceable_code(&self, index: usize, span: Span) -> Option<&'a str> {
        // The tool accepts a failure in `try`.
        if self.is_guarded || !self.shows_literals() {
            return None;
        }

        // The other elements of a loop might have a type that needs the code as it is.
        let code = self.code_at(span)?;
        let depends_on_element = !self.problems[index].is_reported_in_try
            && self.loop_variables.iter().any(|(name, _)| find_word(code, name).is_some());
        if depends_on_element {
            return None;
        }
        Some(code)
    }

    /// Returns the code at a span in the file, unless the value is in JSON and has escapes.
    fn code_at(&self, span: Span) -> Option<&'a str> {
        let value = (self.span_in_file)(Span::new(0, self.text.len()));
        if value.len() != self.text.len() {
            return None;
        }

        let start = span.start.checked_sub(value.start)? as usize;
        self.text.get(start..start + span.len())
    }

    /// Returns the span of a traversal up to the last of its first `steps`, if it's written the way helps write it.
    fn span_if_plain(
        &self,
        traversal: &WrittenTraversal<'_, '_>,
        steps: &[TraversalStep<'_>],
    ) -> Option<Span> {
        let code = format!("{}{}", traversal.start, self.written_steps(steps));
        let span = Span::new(0, code.len()).shifted(traversal.start_span.start);
        (self.code_at(span)? == code).then_some(span)
    }

    /// Gives the problem at index `start` a help for the `step` that fails on `value`. `key` is the value of
    /// its index.
    #[cold]
    pub(super) fn explain_step(
        &mut self,
        start: usize,
        traversal: &WrittenTraversal<'_, '_>,
        step: &TraversalStep<'_>,
        (value, key): (&Type, &Type),
    ) {
        let Some(position) = traversal.steps.iter().position(|other| other.span == step.span)
        else {
            return;
        };
        let (before, rest) = traversal.steps.split_at(position);
        let code = format!("{}{}", traversal.start, self.written_steps(before));
        let operand = Operand { value, code: &code };
        let is_in_splat = before.iter().any(|step| is_splat(step.access));

        let remedy = match step.access {
            StepAccess::Attribute(name) => {
                if let Some(remedy) = self.find_one_level_off(traversal, position, value) {
                    // An exact name one level off is more likely meant than a similar name.
                    self.problems[start].diagnostic.fix = None;
                    let operation = self.span_if_plain(traversal, traversal.steps);
                    return self.set_remedy(start, &remedy, traversal.span(), operation);
                }

                // No function repairs a null value, whose type may well have the attribute.
                if is_in_splat || value.is_null() {
                    None
                } else if value.marks().intersects(Marks::FROM_FILE) && value.fields().is_some() {
                    let has_help = self.problems[start].diagnostic.help.is_some();
                    let access = format!("{code}{}", self.written_steps(rest));
                    if has_help {
                        None
                    } else {
                        self.explain_missing_entry(value, name, &access).map(Into::into)
                    }
                } else {
                    self.look_up_remedy(&format!(".{name}"), &[operand])
                }
            }
            _ if is_in_splat => return self.explain_index_in_splat(start, traversal),
            StepAccess::Index(index) => {
                let index = Operand { value: key, code: code_of(index, self.text) };
                self.look_up_remedy("[]", &[operand, index])
            }
            _ => None,
        };

        if let Some(remedy) = remedy {
            let operation = self.span_if_plain(traversal, &traversal.steps[..=position]);
            self.set_remedy(start, &remedy, traversal.span(), operation);
        }
    }

    /// Returns a remedy if the attribute in the step at `position` exists one level below or above.
    fn find_one_level_off(
        &self,
        traversal: &WrittenTraversal<'_, '_>,
        position: usize,
        value: &Type,
    ) -> Option<OperationRemedy> {
        let (before, rest) = traversal.steps.split_at(position);
        let StepAccess::Attribute(name) = rest[0].access else { return None };
        if !self.shows_literals() || value.marks().intersects(Marks::SECRET) {
            return None;
        }

        let start = traversal.start;
        let mut parents = value.fields()?.iter().filter(|field| field.value.field(name).is_some());
        let parent = parents.next();

        let (corrected, is_certain) = match (before, rest) {
            // `var.servers[*].size`, where `servers` is a map
            ([map @ .., splat], _) if is_splat(splat.access) && parent.is_some() => {
                let map = self.written_steps(map);
                let rest = self.written_steps(rest);
                (format!("values({start}{map})[*]{rest}"), value.kind().is_some())
            }
            // `ingress.port` for `ingress.value.port`
            _ if parent.is_some() && parents.next().is_none() && value.kind().is_none() => {
                let parent = hcl_edit::Ident::try_new(&*parent?.name).ok()?;
                let (before, rest) = (self.written_steps(before), self.written_steps(rest));
                (
                    format!("{start}{before}.{parent}{rest}"),
                    BUILT_IN_LEVELS.contains(&parent.as_str()),
                )
            }
            // `var.servers.size`, which lacks the key
            _ if parent.is_some() => {
                let (before, rest) = (self.written_steps(before), self.written_steps(rest));
                (format!("{start}{before}[\"KEY\"]{rest}"), false)
            }
            // `server.value.size` for `server.size`
            (_, [_, next, ..]) if similar_name(name, &value.names()).is_none() => {
                let StepAccess::Attribute(next) = next.access else { return None };
                value.field(next)?;
                let before = self.written_steps(before);
                let rest = self.written_steps(&rest[1..]);
                (format!("{start}{before}{rest}"), BUILT_IN_LEVELS.contains(&name))
            }
            _ => return None,
        };

        let has_rival = !is_certain || similar_name(name, &value.names()).is_some();
        Some(OperationRemedy {
            help: did_you_mean(&shorten(&corrected)),
            replacement: if has_rival { None } else { Some(corrected) },
            operand: None,
        })
    }

    /// Gives each problem with the whole value of a [`SkippedElement`] the help to select an element.
    pub(crate) fn explain_skipped_elements(&mut self) {
        if self.problems.is_empty() {
            return;
        }

        let by_span: HashMap<_, _> =
            self.skipped_elements.iter().map(|it| (it.map.to(it.step), *it)).collect();
        for index in 0..self.problems.len() {
            let skipped = by_span.get(&self.problems[index].diagnostic.span);
            let Some(&SkippedElement { map, name, .. }) = skipped else { continue };
            let Some(map) = self.code_at(map).map(shorten) else { continue };

            let diagnostic = &mut self.problems[index].diagnostic;
            diagnostic.fix = None;
            diagnostic.set_help(format!(
                "`{map}` is a map; select an element with `{map}[\"KEY\"].{name}`, or go through all of them with `for`"
            ));
        }
    }

    /// Returns the help for an attribute that an `entry` of a data file lacks. `access` is the code that reads it.
    fn explain_missing_entry(&self, entry: &Type, name: &str, access: &str) -> Option<String> {
        // `try` would hide a typo, or a missing level.
        let names = entry.names();
        let is_nested = entry.parts().any(|part| part.field(name).is_some());
        if is_nested || similar_name(name, &names).is_some() || !self.shows_literals() {
            return None;
        }

        let strings = names.iter().copied().chain(entry.parts().filter_map(Type::as_str));
        let has_entry = |text: &str| strings.clone().all(|string| text.contains(string));
        let file = self.scope.name_of_read_file(&has_entry);
        let file = file.map_or("the file".to_owned(), |file| format!("`{file}`"));

        let default = if name.ends_with('s') { "[]" } else { "null" };
        let guarded = format!("try({}, {default})", shorten(access));
        Some(format!("an entry in {file} has no `{name}`; if it is optional, write `{guarded}`"))
    }

    /// Shows `a[i].b` for `a[*].b[i]`, if the problem at index `start` is at such an index.
    #[cold]
    pub(super) fn explain_index_in_splat(
        &mut self,
        start: usize,
        traversal: &WrittenTraversal<'_, '_>,
    ) {
        let Some(splat) = traversal.splat() else { return };
        let (before, inside) = (&traversal.steps[..splat], &traversal.steps[splat + 1..]);

        let diagnostic = &self.problems[start].diagnostic;
        let Some(index) = inside.iter().position(|step| step.span == diagnostic.span) else {
            return;
        };
        if diagnostic.lint != invalid_index::NAME || !self.shows_literals() {
            return;
        }

        let steps = [before, &inside[index..=index], &inside[..index], &inside[index + 1..]];
        let corrected = format!("{}{}", traversal.start, self.written_steps(&steps.concat()));
        let help = format!("after `[*]`, an index applies to each element; write `{corrected}`");
        let operation = self.span_if_plain(traversal, traversal.steps);
        let remedy = OperationRemedy { help, replacement: Some(corrected), operand: None };
        self.set_remedy(start, &remedy, traversal.span(), operation);
    }

    fn written_steps(&self, steps: &[TraversalStep<'_>]) -> String {
        let mut code = String::new();
        for step in steps {
            // Writing to a string cannot fail.
            let _ = match step.access {
                StepAccess::Attribute(name) => write!(code, ".{name}"),
                StepAccess::Index(key) => write!(code, "[{}]", code_of(key, self.text)),
                StepAccess::LegacyIndex(index) => write!(code, "[{index}]"),
                StepAccess::Splat | StepAccess::LegacySplat => write!(code, "[*]"),
            };
        }
        code
    }
}
