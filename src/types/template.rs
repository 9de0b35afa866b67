//! Inference of templates. Nothing is known of their text if they have directives, strip markers
//! or unusual indentation.

use super::infer::{Inference, Reach};
use super::marks::Marks;
use super::operators::derived;
use super::partial::Concatenation;
use super::scope::Certainty;
use super::value::Type;
use hcl_edit::template::{Directive, Element, HeredocTemplate, Strip, Template};

impl<'a> Inference<'a> {
    pub(super) fn quoted(&mut self, template: &'a Template) -> Type {
        match template.as_single_element() {
            Some(Element::Interpolation(part)) => self.expression(&part.expr),
            _ => self.template(template, true),
        }
    }

    pub(super) fn heredoc(&mut self, heredoc: &'a HeredocTemplate) -> Type {
        let source = hcl_edit::Span::span(heredoc).and_then(|range| self.text.get(range));
        // hcl-edit only removes the indentation as HCL does if each line has some, of spaces, and blank lines have none.
        let is_plainly_indented = |line: &str| {
            line.is_empty()
                || (line.starts_with(' ')
                    && line
                        .trim_start_matches(' ')
                        .starts_with(|c: char| !c.is_whitespace() && c != '$'))
        };
        let has_plain_indentation = |source: &str| {
            let mut lines = source.lines();
            lines.next_back();
            lines.skip(1).all(is_plainly_indented)
        };
        let is_verbatim = source.is_some_and(|source| {
            !source.contains('\r') && (!source.starts_with("<<-") || has_plain_indentation(source))
        });
        self.template(&heredoc.template, is_verbatim)
    }

    fn template(&mut self, template: &'a Template, is_verbatim: bool) -> Type {
        let mut text = Concatenation::new();
        let mut marks = Marks::NONE;
        if !is_verbatim {
            text.give_up();
        }
        for element in template {
            match element {
                Element::Literal(literal) => text.push_str(literal.as_str()),
                Element::Interpolation(part) => {
                    let subject = &"an interpolation";
                    let value =
                        self.converted(&part.expr, &Type::STRING, subject, Certainty::Evaluated);
                    marks = marks | value.marks();
                    text.push(&value);
                    if part.strip != Strip::None {
                        text.give_up();
                    }
                }
                Element::Directive(directive) => {
                    marks = marks | self.directive(directive);
                    text.give_up();
                }
            }
        }
        derived(text.finish(), marks)
    }

    /// Checks a directive, and returns the marks of its text.
    fn directive(&mut self, directive: &'a Directive) -> Marks {
        match directive {
            Directive::If(directive) => {
                let condition = self.condition(&directive.if_expr.cond_expr);
                let otherwise =
                    directive.else_expr.as_ref().map(|branch| (&branch.template, false));
                let branches = [(&directive.if_expr.template, true)].into_iter().chain(otherwise);
                branches.fold(condition.marks(), |marks, (body, when)| {
                    let reach = Reach::under(&condition, when);
                    marks | self.within(reach, |this| this.template(body, false)).marks()
                })
            }
            Directive::For(directive) => {
                let intro = &directive.for_expr;
                let key = intro.key_var.as_ref().map(|name| name.as_str());
                let body = |this: &mut Self| this.template(&intro.template, false);
                self.iterate((key, intro.value_var.as_str()), &intro.collection_expr, body);
                Marks::NONE
            }
        }
    }
}
