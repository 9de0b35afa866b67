//! Inference of templates.
//!
//! The resulting text has a [gap](crate::semantic::types::value::partial), which is a placeholder for any text, for each unknown
//! interpolation or directive. For `"logs-${var.name}"`, it is `logs-` followed by a gap.

use super::Inference;
use super::conditional::BranchValues;
use super::iteration::IterationVariables;
use super::operators::with_operand_marks;
use super::problems::Reachability;
use crate::semantic::types::scope::Certainty;
use crate::semantic::types::value::Type;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::partial::Concatenation;
use crate::syntax::template_parts::{TemplatePart, heredoc_parts, quoted_parts};
use hcl_edit::expr::Expression;
use hcl_edit::template::{Element, ForDirective, HeredocTemplate, IfDirective, Strip, Template};

/// The text of a template so far, with the marks of the values in it.
#[derive(Default)]
struct RenderedText {
    text: Concatenation,
    marks: Marks,
}

impl RenderedText {
    fn push(&mut self, value: &Type) {
        self.marks |= value.marks();
        self.text.push(value);
    }

    fn finish(self) -> Type {
        with_operand_marks(self.text.finish(), self.marks)
    }
}

impl<'a> Inference<'a> {
    /// Infers a quoted template. A single interpolation, as in `"${var.zones}"`, keeps its type.
    pub(super) fn infer_quoted_template(&mut self, template: &'a Template) -> Type {
        if let Some(Element::Interpolation(part)) = template.as_single_element() {
            return self.infer_expression(&part.expr);
        }
        if !is_plain(template) {
            return self.render(&quoted_parts(template, self.text));
        }

        // Most templates are plain, and their literals need not be copied into parts.
        let mut rendered = RenderedText::default();
        for element in template {
            if let Element::Literal(literal) = element {
                rendered.text.push_str(literal.as_str());
            } else if let Element::Interpolation(part) = element {
                rendered.push(&self.infer_interpolation(&part.expr));
            }
        }
        rendered.finish()
    }

    pub(super) fn infer_heredoc(&mut self, heredoc: &'a HeredocTemplate) -> Type {
        self.render(&heredoc_parts(heredoc, self.text))
    }

    /// Infers the text of a template from its literals, interpolations and directives.
    pub(crate) fn render(&mut self, parts: &[TemplatePart<'a>]) -> Type {
        let mut rendered = RenderedText::default();
        for part in parts {
            match part {
                TemplatePart::Literal(literal) => rendered.text.push_str(literal),
                TemplatePart::Interpolation(expr) => rendered.push(&self.infer_interpolation(expr)),
                TemplatePart::If { directive, yes, no } => {
                    let no = no.as_deref().unwrap_or_default();
                    rendered.push(&self.infer_if_directive(directive, yes, no));
                }
                TemplatePart::For { directive, body } => {
                    rendered.push(&self.infer_for_directive(directive, body));
                }
            }
        }
        rendered.finish()
    }

    /// Infers `${expr}` as a string. If its text is unknown, the scope may still know its form.
    fn infer_interpolation(&mut self, expr: &'a Expression) -> Type {
        let value = self.infer_and_convert(
            expr,
            &Type::STRING,
            "${}",
            &"an interpolation",
            Certainty::Evaluated,
        );
        if value.text().is_none()
            && let Some(form) = self.scope.known_string_pattern(expr)
        {
            return Type::partial(form).marked(value.marks());
        }
        value
    }

    /// Infers `%{ if condition }…%{ else }…%{ endif }`.
    fn infer_if_directive(
        &mut self,
        directive: &'a IfDirective,
        true_parts: &[TemplatePart<'a>],
        false_parts: &[TemplatePart<'a>],
    ) -> Type {
        let condition = self.infer_or_choose_condition(&directive.if_expr.cond_expr);
        let if_true =
            self.with_reach(Reachability::if_true(&condition), |this| this.render(true_parts));
        let if_false =
            self.with_reach(Reachability::if_false(&condition), |this| this.render(false_parts));

        let branches = BranchValues { if_true: &if_true, if_false: &if_false };
        let marks = condition.marks() | if_true.marks() | if_false.marks();
        let marks = self.marks_in_release(marks, &condition, branches);

        let text = match condition.as_bool() {
            Some(true) => if_true,
            Some(false) => if_false,
            None => Type::STRING,
        };
        text.marked(marks)
    }

    /// Infers `%{ for x in xs }…%{ endfor }`.
    fn infer_for_directive(
        &mut self,
        directive: &'a ForDirective,
        body: &[TemplatePart<'a>],
    ) -> Type {
        let intro = &directive.for_expr;
        let variables = IterationVariables::new(intro.key_var.as_ref(), &intro.value_var);
        let iterations = self.iterate(variables, &intro.collection_expr, |this| this.render(body));
        let Some(iterations) = iterations else { return Type::STRING };

        // If the elements are unknown, so is the text. Only a scope that chooses branches gets two samples: the
        // body for one arbitrary element, and no element at all.
        if !iterations.is_exact {
            match self.scope.choose(2) {
                None => return Type::STRING,
                Some(0) => {}
                Some(_) => return Type::string("").marked(iterations.marks),
            }
        }

        let mut rendered = RenderedText { marks: iterations.marks, ..RenderedText::default() };
        for text in &iterations.results {
            rendered.push(text);
        }
        rendered.finish()
    }
}

/// Checks whether a template has neither directives nor strip markers (`~`). The literals in its tree can
/// then be used as they are.
fn is_plain(template: &Template) -> bool {
    template.iter().all(|element| match element {
        Element::Literal(_) => true,
        Element::Interpolation(part) => part.strip == Strip::None,
        Element::Directive(_) => false,
    })
}
