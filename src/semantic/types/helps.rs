//! Gives the problems of an operation or a traversal step a help, once inference has found them.

use super::infer::Inference;
use super::marks::Marks;
use super::remedies::{FailedOperation, Operand, code_of};
use super::scope::{StepAccess, TraversalStep};
use super::value::Type;
use crate::diagnostic::QuotedCode;
use crate::messages::invalid_index;
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::shorten;
use hcl_edit::expr::{Expression, FuncCall};
use std::fmt::Write as _;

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

const fn is_splat(access: StepAccess<'_>) -> bool {
    matches!(access, StepAccess::Splat | StepAccess::LegacySplat)
}

impl Inference<'_> {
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
        let Some(help) = self.remedy_for(operation, operands) else { return };
        for index in start..self.problems.len() {
            self.set_help(index, &help, whole);
        }
    }

    /// Like [`Self::add_remedy`], for the problem at `index` in a call with these `arguments`. A remedy also
    /// replaces the suggestion of a similar name, such as `pow` for `now`.
    pub(super) fn add_call_remedy(&mut self, index: usize, call: &FuncCall, arguments: &[Type]) {
        if self.problems.len() <= index || call.args.expand_final() {
            return;
        }

        let operands: Vec<_> = call.args.iter().zip(arguments).collect();
        let Some(help) = self.remedy_for(call.name.name.as_str(), &operands) else { return };

        let name_span = self.problems[index].diagnostic.span;
        let whole = call.args.iter().fold(name_span, |span, argument| span.to(self.span(argument)));
        self.problems[index].diagnostic.text_mut().fix = None;
        self.set_help(index, &help, whole);
    }

    fn remedy_for(&self, name: &str, operands: &[(&Expression, &Type)]) -> Option<String> {
        let operands: Vec<_> = operands
            .iter()
            .map(|(expr, value)| Operand { value, code: code_of(expr, self.text) })
            .collect();
        self.look_up_remedy(name, &operands)
    }

    fn look_up_remedy(&self, name: &str, operands: &[Operand<'_>]) -> Option<String> {
        let functions = self.scope.functions();
        FailedOperation { name, operands, functions, shows_literals: self.shows_literals() }
            .remedy()
    }

    /// Checks whether the diagnostics stay at their code, where it is known which literals are secret. Those of
    /// constants can move to a variable, and those of an answer can be printed without their file.
    fn shows_literals(&self) -> bool {
        self.scope.functions().is_some() && self.answering.is_none()
    }

    /// Gives the problem at `index` a help that quotes the code at `whole`, unless it has a fix.
    fn set_help(&mut self, index: usize, help: &str, whole: Span) {
        let shows_literals = self.shows_literals();
        let text = self.problems[index].diagnostic.text_mut();
        if text.fix.is_some() {
            return;
        }

        text.set_help(help);
        if shows_literals {
            text.set_quoted_code(QuotedCode::Within(whole));
        }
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

        let help = match step.access {
            StepAccess::Attribute(name) => {
                if let Some(help) = self.find_one_level_off(traversal, position, value) {
                    // An exact name one level off is more likely meant than a similar name.
                    self.problems[start].diagnostic.text_mut().fix = None;
                    Some(help)
                } else if is_in_splat {
                    None
                } else if value.marks().has(Marks::FROM_FILE) && value.fields().is_some() {
                    let has_help = self.problems[start].diagnostic.help.is_some();
                    let access = format!("{code}{}", self.written_steps(rest));
                    if has_help { None } else { self.explain_missing_entry(value, name, &access) }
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

        if let Some(help) = help {
            self.set_help(start, &help, traversal.span());
        }
    }

    /// Returns a help if the attribute in the step at `position` exists one level below or above.
    fn find_one_level_off(
        &self,
        traversal: &WrittenTraversal<'_, '_>,
        position: usize,
        value: &Type,
    ) -> Option<String> {
        let (before, rest) = traversal.steps.split_at(position);
        let StepAccess::Attribute(name) = rest[0].access else { return None };
        if !self.shows_literals() || value.marks().has(Marks::SECRET) {
            return None;
        }

        let start = traversal.start;
        let mut parents = value.fields()?.iter().filter(|field| field.value.field(name).is_some());
        let parent = parents.next();

        let corrected = match (before, rest) {
            // `var.servers[*].size`, where `servers` is a map
            ([map @ .., splat], _) if is_splat(splat.access) && parent.is_some() => {
                format!("values({start}{})[*]{}", self.written_steps(map), self.written_steps(rest))
            }
            // `ingress.port` for `ingress.value.port`
            _ if parent.is_some() && parents.next().is_none() && value.kind().is_none() => {
                let parent = hcl_edit::Ident::try_new(&*parent?.name).ok()?;
                let (before, rest) = (self.written_steps(before), self.written_steps(rest));
                format!("{start}{before}.{parent}{rest}")
            }
            // `var.servers.size`, which lacks the key
            _ if parent.is_some() => {
                let (before, rest) = (self.written_steps(before), self.written_steps(rest));
                format!("{start}{before}[\"KEY\"]{rest}")
            }
            // `server.value.size` for `server.size`
            (_, [_, next, ..]) if similar_name(name, &value.names()).is_none() => {
                let StepAccess::Attribute(next) = next.access else { return None };
                value.field(next)?;
                format!("{start}{}{}", self.written_steps(before), self.written_steps(&rest[1..]))
            }
            _ => return None,
        };
        Some(did_you_mean(&shorten(&corrected)))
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
        self.set_help(start, &help, traversal.span());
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
