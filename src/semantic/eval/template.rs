//! Evaluation of templates: literals with strip markers and heredoc indentation, interpolations,
//! and `if` and `for` directives.

use super::convert::string;
use super::evaluate::{ConstantEvaluator, span_of, text_of};
use super::failure::EvalResult;
use super::loops::LoopNames;
use super::value::{ConstantType, Value};
use crate::span::Span;
use crate::syntax::template_parts::{TemplatePart, heredoc_parts, quoted_parts};
use hcl_edit::template::{ForDirective, HeredocTemplate, StringTemplate};

impl ConstantEvaluator<'_> {
    pub(super) fn evaluate_quoted_template(
        &mut self,
        template: &StringTemplate,
        span: Option<Span>,
    ) -> EvalResult {
        self.template(&quoted_parts(template, self.text), span)
    }

    pub(super) fn evaluate_heredoc(&mut self, heredoc: &HeredocTemplate) -> EvalResult {
        self.template(&heredoc_parts(heredoc, self.text), span_of(heredoc))
    }

    /// Evaluates a template. If it consists of a single interpolation, the result is the value
    /// inside, otherwise a string.
    fn template(&mut self, parts: &[TemplatePart<'_>], span: Option<Span>) -> EvalResult {
        match parts {
            [TemplatePart::Interpolation(expr)] => self.evaluate(expr),
            _ => self.join_parts(parts, span),
        }
    }

    fn join_parts(&mut self, parts: &[TemplatePart<'_>], span: Option<Span>) -> EvalResult {
        let mut joined = String::new();
        let mut first_failure = None;
        for part in parts {
            match self.template_part(part, span) {
                Ok(text) => joined.push_str(&text_of(&text)),
                Err(failure) => first_failure = first_failure.or(Some(failure)),
            }
        }
        self.spend(joined.len(), span)?;

        match first_failure {
            Some(failure) => Err(failure.with_type(ConstantType::String)),
            None => Ok(string(&joined)),
        }
    }

    fn template_part(&mut self, part: &TemplatePart<'_>, span: Option<Span>) -> EvalResult {
        match part {
            TemplatePart::Literal(text) => {
                self.spend(1 + text.len(), span)?;
                Ok(Value::String(text.to_string()))
            }
            TemplatePart::Interpolation(expr) => {
                let text = self.evaluate_and_convert(expr, Value::into_string_value)?;
                self.spend(text.weight(), span_of(*expr))?;
                Ok(text)
            }
            TemplatePart::If { directive, yes, no } => {
                let condition = self.evaluate_condition(&directive.if_expr.cond_expr);
                let if_true = self.join_parts(yes, span);
                let if_false = match no {
                    Some(parts) => self.join_parts(parts, span),
                    None => Ok(Value::String(String::new())),
                };
                self.select_branch(condition, if_true, if_false, span)
            }
            TemplatePart::For { directive, body } => self.for_directive(directive, body, span),
        }
    }

    /// Evaluates `%{ for name in list }body%{ endfor }`.
    fn for_directive(
        &mut self,
        directive: &ForDirective,
        body: &[TemplatePart<'_>],
        span: Option<Span>,
    ) -> EvalResult {
        let intro = &directive.for_expr;
        let collection = self.evaluate_collection(&intro.collection_expr)?;
        let names = LoopNames {
            key: intro.key_var.as_ref().map(|name| name.as_str()),
            value: intro.value_var.as_str(),
        };

        let mut joined = String::new();
        let mut first_failure = collection.failure;
        for element in collection.elements {
            match self.with_element(names, element, |evaluator| evaluator.join_parts(body, span)) {
                Ok(text) => joined.push_str(&text_of(&text)),
                Err(failure) => first_failure = first_failure.or(Some(failure)),
            }
            self.spend(1, span)?;
        }

        match first_failure {
            Some(failure) => Err(failure),
            None => Ok(Value::String(joined)),
        }
    }
}
