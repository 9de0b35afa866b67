//! Decoding of policies and their targets.
//!
//! ```hcl
//! policy "placed" {
//!   target {
//!     concept  = rf.concept.subnet
//!     dialects = ["aws"]
//!   }
//!
//!   assert  = exists(contexts(rf.context.network))
//!   message = "A subnet must be in a network."
//! }
//! ```

use super::bodies::{is_wrong_count_of, unchanged};
use super::decoder::{CheckedBody, DecodedPart, FileDecoder, LintCode};
use super::legacy::Conversion;
use super::{Field, Policy, Reference, Target};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::facts::RootQuestion;
use crate::languages::rootform::builtins;
use crate::languages::rootform::expression::ParsedExpr;
use crate::languages::rootform::typing::{Assertion, Position, Static, Symbol, Written, assertion};
use crate::languages::rootform::value::{MAX_ITEMS, MAX_NAME, MAX_TEXT, identifier_fault};
use crate::messages::limit_exceeded::{self, RootformLimit};
use crate::messages::{invalid_policy, invalid_value};
use crate::schema;
use crate::schema::match_body::Fault;
use crate::span::Span;
use crate::syntax::document::{Attribute, Block, ValueRef};
use crate::syntax::edit::element_removal;
use crate::text::to_identifier;
use std::collections::hash_map::{Entry, HashMap};

const INVALID_POLICY: LintCode = LintCode::new(invalid_policy::NAME, invalid_policy::CODE);

impl<'t> FileDecoder<'_, 't> {
    pub(super) fn decode_policy(
        &mut self,
        declared: &'static schema::Block,
        block: &Block<'t>,
    ) -> Policy<'t> {
        let name = self.decode_label(block);
        let body = self.check_policy_body(declared, block);

        // All `target` blocks are checked, and the first is kept.
        let mut first_target = None;
        for (declared, block) in &body.blocks {
            let target = self.decode_target(declared, block);
            first_target.get_or_insert(target);
        }

        Policy {
            header: block.header,
            span: block.span,
            name,
            target: first_target,
            assertion: self.decode_assertion(&body),
            message: self.decode_message(&body),
        }
    }

    /// Checks the body of a policy, and reports `target = concept.…` as legacy syntax.
    fn check_policy_body(
        &mut self,
        declared: &'static schema::Block,
        policy: &Block<'t>,
    ) -> CheckedBody<'t> {
        let mut target_attributes = Vec::new();
        let body = self.check_block(declared, policy, |fault, diagnostic| match fault {
            // `target` is the only block of a policy.
            Fault::NotAnAttribute(attribute, _) => {
                target_attributes.push((attribute.clone(), diagnostic));
                None
            }
            Fault::TooFewBlocks(_) if is_wrong_count_of(fault, "target") => {
                Some(INVALID_POLICY.assign(diagnostic))
            }
            _ => Some(diagnostic),
        });

        let is_only_target = target_attributes.len() == 1 && body.blocks.is_empty();
        let conversion = if is_only_target { Conversion::Automatic } else { Conversion::Manual };
        for (attribute, diagnostic) in target_attributes {
            if self.looks_like_concept(attribute.value) {
                self.push(self.legacy_attribute(&attribute, "concept", conversion));
            } else {
                self.push(diagnostic);
            }
        }
        body
    }

    fn decode_assertion(
        &mut self,
        body: &CheckedBody<'t>,
    ) -> Option<Field<(ParsedExpr<'t>, Assertion<'t>)>> {
        let attribute = body.attribute("assert")?;
        let parsed = self.parse(attribute.value);
        let checked = assertion(&parsed, &mut self.report());
        Some(Field::new(attribute, (parsed, checked)))
    }

    fn decode_message(&mut self, body: &CheckedBody<'t>) -> Option<Field<Static<'t>>> {
        let field = self.string_field(body, "message")?;
        self.check_message(&field.value);
        Some(field)
    }

    pub(super) fn check_message(&mut self, message: &Static<'t>) {
        if message.value.is_empty() {
            self.push(invalid_policy::empty_message(message.span));
        } else if message.value.len() > MAX_TEXT {
            self.push(invalid_policy::long_message(message.span, message.value.len(), MAX_TEXT));
        }
    }

    fn decode_target(&mut self, declared: &'static schema::Block, block: &Block<'t>) -> Target<'t> {
        let body = self.check_block(declared, block, unchanged);

        let first_diagnostic = self.diagnostics.len();
        let concept = self.reference_field(&body, "concept", Position::TargetConcept);
        if self.diagnostics.len() > first_diagnostic
            && let Some(fix) = self.select_rule(&body)
        {
            self.add_fix(first_diagnostic, fix);
        }

        let rules = self.decode_rules(&body);
        let has_invalid_rules = rules.is_none() && body.mentions("rules");

        let DecodedPart { value: dialects, is_invalid: has_invalid_dialects } =
            self.track_validity(|decoder| decoder.decode_dialects(&body));

        if !self.may_have_attribute(&body, "concept") && !self.may_have_attribute(&body, "rules") {
            self.push(invalid_policy::empty_target(block.header));
        }

        let unread = has_invalid_rules || has_invalid_dialects || !body.faults.is_empty();
        Target { concept, rules, dialects, unread }
    }

    /// Decodes `rules = [aws.rule.subnet]`. Duplicates are reported, but stay in the list.
    fn decode_rules(&mut self, body: &CheckedBody<'t>) -> Option<Field<Vec<Reference<'t>>>> {
        let attribute = body.attribute("rules")?;
        let elements = self.list_elements(attribute, INVALID_POLICY)?;
        self.check_item_count(attribute, elements.len());

        let mut rules = Vec::new();
        let mut first_spans = HashMap::new();
        for &element in &elements {
            let first_diagnostic = self.diagnostics.len();
            let rule = self.decode_reference(element, Position::TargetRule);

            // `"aws_s3_bucket"` is a resource type, and only the dialects know which rule matches it.
            let text = self.text();
            if text[element.span().range()].contains('_')
                && let [diagnostic] = &mut self.diagnostics[first_diagnostic..]
                && !diagnostic.is_pending()
            {
                let type_name = text[diagnostic.span.range()].trim_matches('"');
                diagnostic.set_pending(RootQuestion::TypeAsRule(type_name.to_owned()));
            }

            if let Some(symbol) = &rule.symbol {
                let owner = symbol.owner.as_ref().map(|owner| owner.text.clone());
                match first_spans.entry((owner, symbol.name.text.clone())) {
                    Entry::Occupied(first) => {
                        self.report_duplicate_rule(symbol, *first.get(), &elements);
                    }
                    Entry::Vacant(entry) => {
                        entry.insert(symbol.span);
                    }
                }
            }
            rules.push(rule);
        }
        Some(Field::new(attribute, rules))
    }

    /// Reports a `rule` that repeats the item at `first`, in a list with these `elements`.
    fn report_duplicate_rule(&mut self, rule: &Symbol<'t>, first: Span, elements: &[ValueRef<'t>]) {
        let removal = element_removal(elements, rule.span);
        let diagnostic = invalid_value::duplicate_item(rule.span, &rule.written(), first, removal)
            .code(invalid_value::CODE);
        self.report().push(INVALID_POLICY.assign(diagnostic));
    }

    /// Decodes `dialects = ["aws"]`. Invalid names are reported and left out.
    fn decode_dialects(&mut self, body: &CheckedBody<'t>) -> Option<Field<Vec<Static<'t>>>> {
        let mut field = self.string_list_field(body, "dialects", INVALID_POLICY)?;

        // Invalid items count towards the limit too.
        if let Some(attribute) = body.attribute("dialects")
            && let Some(elements) = attribute.value.elements(self.text())
        {
            self.check_item_count(attribute, elements.len());
        }

        field.value.retain(|name| {
            let Some(reason) = dialect_fault(&name.value) else { return true };
            self.push(invalid_dialect(name, &reason));
            false
        });
        Some(field)
    }

    fn check_item_count(&mut self, list: &Attribute<'t>, count: usize) {
        if count <= MAX_ITEMS {
            return;
        }

        let limit = RootformLimit {
            subject: &format!("`{}`", list.name.text),
            unit: "items",
            max: MAX_ITEMS,
        };
        let span = list.value.span();
        self.push(limit_exceeded::exceeded(span, &limit, Some(count), invalid_policy::CODE));
    }
}

/// Returns why `name` cannot be the name of a dialect.
fn dialect_fault(name: &str) -> Option<String> {
    if name == builtins::OWNER {
        return Some("it is reserved for built-in definitions".to_owned());
    }
    if name.len() > MAX_NAME {
        return Some(format!("it must have at most {MAX_NAME} bytes"));
    }
    identifier_fault(name).map(str::to_owned)
}

/// Returns the diagnostic for an invalid item of `dialects`, with a similar valid name if possible.
fn invalid_dialect(name: &Static<'_>, reason: &str) -> Diagnostic {
    // `hashicorp/aws` is a provider, and no dialect is called `hashicorp-aws`.
    let is_address = name.value.contains(['/', '.']);
    let Some(valid_name) =
        to_identifier(&name.value).filter(|valid| valid != builtins::OWNER && !is_address)
    else {
        return invalid_policy::dialect(name.span, &name.value, reason, "aws");
    };

    let diagnostic = invalid_policy::dialect(name.span, &name.value, reason, &valid_name);
    if name.written != Written::Quoted {
        return diagnostic;
    }
    diagnostic.fix_from_help(Some([Edit::replace(name.inner(), valid_name)]))
}
